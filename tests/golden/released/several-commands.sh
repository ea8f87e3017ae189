#!/bin/sh
# Release 1379629d recorded help, which has changed since, in lines of several commands.  Only the results beside it must agree.
set -eu
recording=tests/golden/released/1379629d/several-commands.scope

differs() {
	status=0
	"$ETCDSCOPE" run "$@" || status=$?
	[ "$status" = 1 ]
}

"$ETCDSCOPE" run --verify "$recording"
differs --verify=all "$recording"
for change in 's/^put a 1/put a 2/' 's/^get a;/get b;/' 's/; get a;/; get b;/' 's/; get a$/; get b/' 's/&& help/|| help/'; do
	sed "$change" "$recording" >"$TMPDIR/changed.scope"
	differs --verify "$TMPDIR/changed.scope"
done

# Release 3de5cebe recorded views that now name the API server.  Without Kubernetes, they must still agree.
"$ETCDSCOPE" run --verify tests/golden/released/3de5cebe/views.scope

# Release d68e29ba recorded `disk` without its note, which `show screen` now has too.  A result beside them must still agree.
# Its slow leader sent entries only after their fsync.
recording=$TMPDIR/notes.scope
sed 's/^new$/new --leader-send=after-fsync/' tests/golden/released/d68e29ba/notes.scope >"$recording"
"$ETCDSCOPE" run --verify "$recording"
sed 's/^put a 1;/del a;/' "$recording" >"$TMPDIR/changed.scope"
differs --verify "$TMPDIR/changed.scope"

# The screen ends with a blank line, and has others.  A result after it must still agree, even a blank one.
recording=tests/golden/released/d68e29ba/screen-then-result.scope
"$ETCDSCOPE" run --verify "$recording"
for change in 's/; get a;/; get b;/' 's/; put b 2$/; del b/' 's/; get empty /; get absent /'; do
	sed "$change" "$recording" >"$TMPDIR/changed.scope"
	differs --verify "$TMPDIR/changed.scope"
done
