# The error for a number that is out of range names the range, however large the number is.
set -u
status=0
huge=99999999999999999999
int64=9223372036854775807

say() { printf '%s\n' "$@" | "$ETCDSCOPE" repl 2>&1; }

# rejects LINE RANGE
rejects()
{
	got=$(say "$1")
	case $got in *"$2"*) return ;; esac
	echo "$1: expected '$2' in: $got"
	status=1
}

# limit SETTING LARGEST TOO-LARGE: the limit that the error names is the real one.
limit()
{
	rejects "set $1 $3" " to $2"
	got=$(say "set $1 $2")
	[ -z "$got" ] || { echo "set $1 $2: $got" && status=1; }
}

limit max-txn-ops 1000000 1000001
limit patience 1000000000 1000000001
limit snapshot-count $int64 9223372036854775808
limit auto-compaction-retention 999999999 1000000000
limit corrupt-check-time 2555555h 2555556h
limit next-lease 7fffffffffffffff 8000000000000000
rejects 'set max-request-bytes 0' "1 to $int64 bytes"
rejects 'new --seed=-1' "0 to $int64"

for skew in -1x 9999999999999x ${huge}x -$huge% 10.000001x "1$(printf %0400d 0).$(printf %06d 0)x"; do
	rejects "clock S1 --skew=$skew" '0.1x to 10x'
done
rejects 'clock S1 --skew=+-5%' 'expected a percentage'
for skew in 1.0000001x -0.0000001%; do
	rejects "clock S1 --skew=$skew" 'at most 6 decimal places'
done

for n in 4294967297 $huge; do
	rejects "kube on --nodes=$n" '0 to 100'
	rejects "kube on --apiservers=$n" '1 to 3'
	rejects "kube on --event-ttl=${n}s" '1s to 8760h'
	rejects "disk S1 --cut-tail=$n" 'less than 2 GiB'
	rejects "step $n" '1 to 4294967295'
	rejects "wait $n" '0s to 878400h'
done
rejects "history --since=$int64" '1 to 1'
rejects "watcher /a --rev=$huge" 'to 2^63-1'

events=$(say 'set history on' 'put a 1' 'goto 2.999' | sed -n 's/.*no event 999: it has //p')
rejects "set history on; put a 1; goto 2.$events; goto 2.$((events + 1))" "no event $((events + 1)):"

rejects 'step -1' '1 to 4294967295'
rejects 'wait -1' '0s or more'
rejects 'wait -0.5s' '0s or more'
rejects 'diff 1 -1' '1 or more'
rejects 'set max-txn-ops -1' '1 to 1000000'
rejects 'set backend-batch-interval -5ms' 'from 0s to'
for line in 'heal -1' 'stepping -1' 'trace -1' 'set -1' 'set fold -1' 'set patience 1 -1'; do
	rejects "$line" '": expected '
done
for n in -1 $huge; do
	rejects "set history on; back $n" '1 to 2^64-1'
	rejects "set history on; goto $n" '0 to 2^64-1'
	rejects "set history on; goto 1.$n" '0 to 2^64-1'
done

# These are within the range, so the error names the syntax.
rejects 'kube on --event-ttl=30' 'a duration with a unit'
rejects 'kube on --nodes=1.5' 'an integer'
rejects 'disk S1 --cut-tail=1m' 'an integer'
rejects 'set patience 5s' 'a number of seconds'

say() { printf '%s\n' "$@" | "$ETCDSCOPE" open tests/fixtures/plain.db 2>&1; }
rejects 'step -1' '": expected '
rejects 'goto -1' '": expected '
rejects "back $huge" '0 to 2^62-2'
exit $status
