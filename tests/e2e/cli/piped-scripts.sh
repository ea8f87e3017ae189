#!/bin/sh
# A script that is opened, or piped into the prompt, has the result that it has under `run`.
. tests/e2e/cli/expect.inc
cd "$work" || exit
export XDG_STATE_HOME="$work"

# Pipes the lines into the program, whose arguments are the words of $1.  Leaves $status, and all output in `out`.
piped()
{
	arguments=$1
	shift
	# shellcheck disable=SC2086
	printf '%s\n' "$@" | "$ETCDSCOPE" $arguments >out 2>&1
	status=$?
}

# An `exit` after a filter.
for exit in '; exit' '
exit $?'; do
	echo "get a | grep a$exit" >f.scope
	for mode in repl demo; do
		piped "$mode f.scope" 'save saved.scope'
		is "$mode of $(cat f.scope)" "$status $(grep -c 'f.scope:[12]: a filter such as grep sets no exit status' out)" '2 1'
	done
done

for release in 1.0.20 1.0.23; do
	printf '%s\n' "# recorded by etcdscope $release" 'put a exit' '| OK' 'get a | grep exit; exit # done' '| exit' >stored.scope
	piped 'repl stored.scope'
	is "a file of $release" "$status" 0
	piped 'run --update stored.scope'
	has stored.scope 'get a | grep exit; quit # done'
done

# The numbers of requests after a set-up.
for mode in repl --plain; do
	piped "$mode" 'lock L &' '#? q' 'lock M &' 'interrupt r1' 'del L --prefix'
	is "$mode: a number of the set-up" "$status $(grep -c 'r1 means another request' out)" '2 1'
	grep -qx 1 out || complain "$mode has released the set-up's lock: $(cat out)"
done
for command in 'kill r2' 'terminate r2' 'why r2'; do
	piped repl 'put a 1' '#? q' 'lock L &' 'lock L &' "$command"
	is "$command after a set-up" "$status $(grep -c 'r2 means another request' out)" '2 1'
done
piped repl 'put a 1' '#? q' 'lock L &' 'interrupt r2' 'del L --prefix'
is 'the number that the pipe has just printed' "$status $(grep -c -e '^r2: L/' -e '^0$' out)" '0 2'
piped repl 'lock L &' 'lock L &' 'interrupt r1' '#? q' 'put a 1'
is 'a number before the first question' "$status" 0
piped repl '#?' 'put a 1' '#? q' 'lock L &' 'lock L &' 'interrupt r2'
is 'a number in a demo without a set-up' "$status" 0
piped repl 'put a 1' '#? q' new 'lock L &' 'lock L &' 'interrupt r1'
is 'a number in a new cluster' "$status" 0

# A large store postpones the invariants that apply at rest.  `check` and the end of a pipe apply them at once.
lost_event()
{
	printf '%s\n' "$@"
	seq -f 'put k%g v' 400
	printf '%s\n' 'set snapshot-count 2' 'set snapshot-catchup-entries 0' 'watch a --endpoints=S3' 'partition S3'
	seq -f 'put a %g' 4
	printf '%s\n' heal 'wait 500ms'
}
broken='Watches Are Reliable is broken'
lost_event 'bug watch-after-snapshot' >lost.scope
for mode in 'run -' repl --plain; do
	piped "$mode" "$(cat lost.scope)" version
	is "$mode after a lost event" "$status $(sed -n '/etcdctl version/,$p' out | grep -c "$broken")" '1 1'
done
piped repl "$(cat lost.scope)" check check 'put b 1' new
is 'check after a lost event' "$(grep -c "^$broken" out) $(grep -c 'all rules hold' out) $(tail -n 1 out)" '2 0 OK'
piped repl "$(lost_event)" check
is 'check without the bug' "$status $(grep -c 'all rules hold' out)" '0 1'

finish
