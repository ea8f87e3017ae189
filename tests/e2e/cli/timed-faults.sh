# A fault with --after in scripts, pipes, recordings and exercises.
. tests/e2e/cli/expect.inc

printf '%s\n' 'kill leader --after=1s' 'put a 1' >"$work/early.scope"
try run "$work/early.scope"
is 'the status of a script whose fault never struck' $status 0
has "$work/err" 'early.scope: warning: `kill leader` never took effect: it was due at 1 s'
"$ETCDSCOPE" repl <"$work/early.scope" >"$work/out" 2>"$work/err"
has "$work/err" '`kill leader` never took effect'

printf '%s\n' 'kill leader --after=1s' 'wait 1' >"$work/late.scope"
try run "$work/late.scope"
is 'the warnings of a script whose fault struck' "$(cat "$work/err")" ''

# A saved session replays the fault, and going back makes it pending again.
printf '%s\n' 'kill S1 --after=1s' 'wait 3' 'leader --keep' "save $work/saved.scope" back back jobs | "$ETCDSCOPE" repl >"$work/out" 2>"$work/err"
has "$work/out" 'r1    pending   kill S1 --after=1s'
has "$work/saved.scope" '| S2'
try run --verify "$work/saved.scope"
is 'the status of the replay' $status 0
finish
