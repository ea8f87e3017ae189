#!/bin/sh
# A session that release 05fb6727 was killed in.  There a run of whatif took the empty branch of `undo`, so the next branch was c.
# shellcheck source=tests/golden/released/restore.inc
. tests/golden/released/restore.inc

restore 05fb6727/run-after-undo "save $work/saved.scope"
has "$work/out" 'restored 9 commands'
is 'the saved puts' "$(grep '^put' "$work/saved.scope" | tr '\n' ,)" 'put a 1,put after 1,put last 1,'

# The restored session is killed too, after a run that has a branch of its own.
cp tests/golden/released/05fb6727/run-after-undo.journal "$XDG_STATE_HOME/etcdscope/journal-1"
mkfifo "$work/input"
"$ETCDSCOPE" --restore repl <"$work/input" >"$work/out" 2>&1 &
exec 3>"$work/input"
printf '%s\n' 'put undone 1' undo 'whatif --open=1,1' 'branch d' 'put newest 1' branch "save $work/before.scope" >&3
until [ -e "$work/before.scope" ]; do sleep 0.05; done
kill -KILL $! && wait
exec 3>&-
printf '%s\n' branch "save $work/after.scope" | "$ETCDSCOPE" --restore repl >"$work/again" 2>&1
is 'status of the second --restore' $? 0
is 'the puts after it' "$(grep '^put' "$work/after.scope" | tr '\n' ,)" 'put a 1,put after 1,put last 1,put newest 1,'
is 'the branches after it' "$(grep ': step ' "$work/again")" "$(grep ': step ' "$work/out")"
finish
