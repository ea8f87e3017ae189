# At a terminal, `repl` says that a demo has opened, and how to see its steps, and why a command pauses in it.  A pipe is not told.
. tests/e2e/cli/expect.inc
export XDG_STATE_HOME="$work/state" XDG_DATA_HOME="$work/data" TERM=dumb

typed() # LINE...
{
	printf '%s\n' "$@" quit | tests/e2e/cli/on-terminal "$ETCDSCOPE" repl >"$work/out"
}

typed 'put a 1' 'demo 1' next 'show screen'
has "$work/out" 'Your 1 command is kept'
has "$work/out" 'Opened Demo 1 Write path. `next` runs a step, and `show screen` prints it.'
has "$work/out" 'step 1 of 10'
is 'introductions of one demo' "$(grep -ac Opened "$work/out")" 1

echo 'put a 1' >"$work/own.scope"
typed "demo $work/own.scope" 'demo i1; goto x'
has "$work/out" 'Opened own.scope.'
has "$work/out" 'Opened Incident 1 '

typed "demo $work/own.scope" reload reload
is 'introductions with reloads' "$(grep -ac Opened "$work/out")" 1

typed 'demo e1' new "source $work/own.scope" 'demo nonesuch'
is 'introductions without a demo' "$(grep -ac Opened "$work/out")" 0
is 'a demo in a pipe' "$(printf 'demo 1\nnext\n' | "$ETCDSCOPE" repl 2>&1)" ''

# These demos have stepping on until they end.
hint='Stepping is on. Type `step command` to continue this command, and then `stepping off` to'
for demo in 1 8; do
	typed "demo $demo" 'goto 1' next 'goto end' back 'put a hello' 'step command' 'stepping off' 'get a' 'get none'
	is "hints in demo $demo" "$(grep -acF "$hint" "$work/out")" 1
	has "$work/out" ': OK'
	is "a hint in a pipe" "$(printf '%s\n' "demo $demo" 'goto end' back 'put a 1' | "$ETCDSCOPE" repl 2>&1)" ''
done
typed 'stepping on' 'etcdctl get a' 'as A put a 1 &' txn '' 'put a 2' '' '' step 'kill S3' version put
is 'hints for three silent requests' "$(grep -acF "$hint" "$work/out")" 3

# The advice, in its order, lets the paused wait elect a leader.
typed 'demo 1' 'goto 9' 'kill S1' 'wait 3' 'show counters' 'step command' 'stepping off' 'show counters'
is 'hints for a wait' "$(grep -acF "$hint" "$work/out")" 1
has "$work/out" 't 3.000 term 2 leader S2'
is 'a wait in a pipe' "$(printf '%s\n' 'demo 1' 'goto 9' 'wait 3' | "$ETCDSCOPE" repl 2>&1)" ''

hints_for() # LINE: counts the hints after it, and after commands that look at it and continue it
{
	typed 'new --etcd=3.6' 'kube on' 'stepping on' "$1" 'show counters' step 'step command' 'stepping off' 'wait 1'
	grep -acF "$hint" "$work/out"
}
for line in 'wait 1' 'sleep 1' 'kill S1; wait leader' 'wait 1; show counters' 'informer /a' 'informer /a &' \
	'kubectl get pods' 'watch a &' 'put a two words'; do
	is "hints for $line" "$(hints_for "$line")" 1
done
for line in 'wait 1 &' 'kubectl get pods &' 'version | grep nothing' 'put a 1; step command'; do
	is "hints for $line" "$(hints_for "$line")" 0
done
typed 'kube on' 'stepping on' 'kubectl get pods' 'step command' 'informer /a' 'step command' 'informer /b &' 'step command'
has "$work/out" 'No resources found'
is 'continued informers' "$(grep -ac 'listed 0 keys' "$work/out")" 2
finish
