# `select` under --plain prints what the panes would show, and changes nothing.  A pipe starts without a watcher, as a terminal does.
. tests/e2e/cli/expect.inc
printf '%s\n' 'watch a' 'lease grant 5' 'put a 1 --lease=1' 'watch b' 'wait 6' 'select entry 3' 'select key a' 'select lease 1' \
	'select watcher w2' 'select member S2' 'select key nope' 'select' 'get a -w json' | "$ETCDSCOPE" --plain >"$work/out" 2>"$work/err"
is 'the status after an invalid selection' $? 2
has "$work/err" 'The store has no such key.'
has "$work/err" 'Expected entry 5'
for text in 'Step 3: put a 1 --lease=1' 'S1 row (2,0) a = 1' 'w1 got the event. The value was deleted at revision 3, when lease 1 expired.' \
	'Entry 4 deleted "a" at revision 3' 'It was never renewed. It expired at 5 s.' 'It has received 0 events' 'S2 is a follower in term 1' \
	'"revision":3'; do
	has "$work/out" "$text"
done

answers() # TEXT COMMAND...
{
	text=$1
	shift
	printf '%s\n' "$@" | "$ETCDSCOPE" --plain >"$work/out" 2>&1
	has "$work/out" "$text"
}

answers 'There is no such member' 'select member 99'
for wrong in 'member 18446744073709551615' 'entry 2x' 'lease z' 'key'; do
	answers 'Expected entry 5' "select $wrong"
done
answers 'S3 was removed' 'member remove S3' 'wait 2' 'select member S3'
answers 'Entry 3 of term 1 (put) is on S1, and can never be committed' 'put a 1' 'partition S1' 'put lost 1 &' 'wait 3' 'select entry 3'
has "$work/out" 'Step 3: put lost 1 &'
answers 'deleted its keys at revision 4' 'lease grant 5' 'put a 1 --lease=1' 'put b 1 --lease=1' 'lease revoke 1' 'compact 4' 'select lease 1'

set -- 'lease grant 600' 'wait 1' 'lease keep-alive --once 1'
while [ $# -lt 43 ]; do
	set -- "$@" 'move-leader S2' 'move-leader S1 --endpoints=S2'
done
answers 'granted it at 0 s' "$@" 'select lease 1'
is 'claims of no renewal' "$(grep -c 'never renewed' "$work/out")" 0

answers 'created "a" on lease 1 at revision 2' 'lease grant 100' 'put a 1 --lease=1' 'snapshot save b.db' 'kill S1 S2 S3 --power' 'disk S1 S2 S3 --wipe' \
	'etcdutl snapshot restore b.db --name=S1 --initial-cluster=S1=http://127.0.0.1:12380 --initial-advertise-peer-urls=http://127.0.0.1:12380' \
	'start S1' 'wait 2' 'select key a' 'select lease 1'
has "$work/out" 'Lease 1 has a TTL of 100 s.'
is 'commands named as the writer' "$(grep -c -E '^Step .*: (start S1|wait 2)' "$work/out")" 0
finish
