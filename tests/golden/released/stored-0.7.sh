#!/bin/sh
# The format that release add98d7f added: the journal's `v 3`.  That release wrote the files in the directory add98d7f during one
# session.  Only the path in the journal was edited.
set -eu
mkdir -p "$XDG_STATE_HOME/etcdscope"
cp tests/golden/released/add98d7f/journal-1 "$XDG_STATE_HOME/etcdscope"
cp tests/golden/released/add98d7f/saved.scope "$TMPDIR"
cd "$TMPDIR"

"$ETCDSCOPE" run --verify saved.scope
echo 'save restored.scope' | "$ETCDSCOPE" --restore repl
grep -v '# recorded by' saved.scope >expected
grep -v -e '# recorded by' -e '^set etcd 3.4$' restored.scope | diff expected -
