# `select` under --plain prints what the panes would show, and changes nothing.
. tests/e2e/cli/expect.inc
printf '%s\n' 'watch a' 'lease grant 5' 'put a 1 --lease=1' 'watch b' 'wait 6' 'select entry 3' 'select key a' 'select lease 1' \
	'select watcher w2' 'select member S2' 'select key nope' 'select' 'get a -w json' | "$ETCDSCOPE" --plain >"$work/out"
for text in 'Step 3: put a 1 --lease=1' 'S1 row (2,0) a = 1' 'w1 got the event. The value was deleted at revision 3, when lease 1 expired.' \
	'Entry 4 deleted "a" at revision 3' 'It was never renewed. It expired at 5 s.' 'It has received 0 events' 'S2 is a follower in term 1' \
	'Error: The store has no such key.' 'Error: Expected entry 5' '"revision":3'; do
	has "$work/out" "$text"
done
finish
