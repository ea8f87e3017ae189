#!/bin/sh
# Release 40329507 saved a typed lesson, and was killed.  Its journal has looks, which its `back` did not count.
# shellcheck source=tests/golden/released/restore.inc
. tests/golden/released/restore.inc

steps() { grep -v -e '^set etcd ' -e '^# recorded by ' "$1"; }
saved=$(steps tests/golden/released/40329507/looks.scope)

restore 40329507/looks "save $work/restored.scope"
is 'the journal' "$(steps "$work/restored.scope")" "$saved"

# The restored session gets a look by the rules of this release, and is killed too.
cp tests/golden/released/40329507/looks.journal "$XDG_STATE_HOME/etcdscope/journal-1"
mkfifo "$work/input"
"$ETCDSCOPE" --restore repl <"$work/input" >"$work/out" 2>&1 &
exec 3>"$work/input"
printf '%s\n' leader "save $work/before.scope" >&3
while [ ! -e "$work/before.scope" ] && kill -0 $!; do sleep 0.05; done
kill -KILL $! && wait
exec 3>&-
echo "save $work/after.scope" | "$ETCDSCOPE" --restore repl >"$work/out" 2>&1
is 'the second journal' "$? $(steps "$work/after.scope")" "0 $saved
leader
| S1 is the leader in term 1"
finish
