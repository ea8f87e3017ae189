# The exports of a user's demo have the picture of free play, and a handout has each command's result.
. tests/e2e/cli/expect.inc
cd "$work" || exit 1

printf '%s\n' 'set etcd 3.6' '#?' 'watch k' 'put k a' 'kill S1' '#? Who wins?' 'wait 3' >crash.scope
for target in crash.txt crash.ans crash.svg crash.cast 'crash.html --answer-key'; do
	printf '%s\n' 'demo crash.scope' 'goto 2' "export $target" | "$ETCDSCOPE" repl >log
	cp "${target% *}" out
	has out ELECTION
done

printf '%s\n' 'set etcd 3.6' '#? Is the key gone?' 'lease grant 5' 'put a 1 --lease=1' 'lease timetolive 1' 'wait 6' 'get a' \
	'#? Why?' 'lease list' >lease.scope
for form in answer-key worksheet; do
	printf '%s\n' 'demo lease.scope' "export $form.html --$form" | "$ETCDSCOPE" repl >log
	cp "$form.html" out
	has out 'remaining(4s)'
done
finish
