# `etcdscope why`: an error from the command line or from a log, and its exit statuses.
. tests/e2e/cli/expect.inc

try why 'Error: etcdserver: mvcc: database space exceeded'
is 'status of a known error' $status 0
is 'the text that was recognised' "$(head -n 1 "$work/out")" 'etcdserver: mvcc: database space exceeded'
has "$work/out" 'etcdscope demo 10'

# Without quotes, and with a text that looks like an option
try why etcdserver: no leader
is 'words without quotes' "$(head -n 1 "$work/out")" 'etcdserver: no leader'
try why --initial-cluster has a=http://x:2380 but missing from --initial-advertise-peer-urls=http://y:2380
is 'status of a text with a dash' $status 0
try why -- -h
is 'status of -- -h' $status 1
try why --bogus
is 'status of an unknown option' $status 2
has "$work/err" 'unknown option --bogus'
try why -w json 'etcdserver: no leader'
is 'status of a known text after an option' $status 0

try why 'nothing of the kind'
is 'status of an unknown text' $status 1
has "$work/out" 'not known: nothing of the kind'

# A log on standard input: each error once, with its lines
i=0
while [ $i -lt 500 ]; do
	echo "2026-05-11 02:40:00.000001 I | mvcc: finished scheduled compaction at $i (took 2.1ms)"
	echo "2026-05-11 02:40:01.000001 W | wal: sync duration of 1.${i}s, expected less than 1s"
	i=$((i + 1))
done >"$work/log"
"$ETCDSCOPE" why <"$work/log" >"$work/out" 2>"$work/err"
is 'status of a log' $? 0
has "$work/out" 'Matched: "sync duration of 1.0s, expected less than'
has "$work/out" 'WARNING: slow fdatasync (500 lines from line 2)'
has "$work/out" '2026-05-11 02:40:01 (line 1000)'
"$ETCDSCOPE" why "$work/log" | cmp - "$work/out" || complain 'a file is explained differently'
[ "$(grep -c '^  Fix' "$work/out")" = 1 ] || complain "an error of a log is explained more than once"
"$ETCDSCOPE" why - </dev/null >"$work/out"
is 'status of an empty log' $? 1
"$ETCDSCOPE" why <"$work" >"$work/out" 2>"$work/err"
is 'status of a log that cannot be read' $? 2
has "$work/err" 'standard input cannot be read'

# Rotated logs, and those that PowerShell writes.  The log is longer than one read.
"$ETCDSCOPE" why "$work/log" >"$work/plain"
for encoding in UTF-16LE UTF-16BE; do
	{ printf '\357\273\277' && awk '{ print $0 "\r" }' "$work/log"; } | iconv -f UTF-8 -t $encoding | "$ETCDSCOPE" why |
		cmp - "$work/plain" || complain "a log in $encoding is explained differently"
done
tr '\n' '\r' <"$work/log" | "$ETCDSCOPE" why | cmp - "$work/plain" || complain 'CR does not end a line'
printf '\0' | cat - "$work/log" | "$ETCDSCOPE" why | cmp - "$work/plain" || complain 'a leading NUL hides the log'
gzip -c "$work/log" >"$work/log.gz"
try why "$work/log.gz"
if grep -q 'install libarchive' "$work/err"; then
	echo 'skip: libarchive is not installed'
else
	cmp "$work/out" "$work/plain" || complain 'a compressed log is explained differently'
	tar -C "$work" -czf - log | "$ETCDSCOPE" why >"$work/out"
	has "$work/out" '==> log <=='
	has "$work/out" 'slow fdatasync (500 lines'
	gzip </dev/null | "$ETCDSCOPE" why >"$work/out"
	is 'status of an empty compressed log' $? 1
	head -c 1000 "$work/log.gz" >"$work/truncated.gz"
	try why "$work/truncated.gz"
	is 'status of a truncated log' $status 2
fi
printf 'LPKSHHRH\0 etcdserver: no leader' | "$ETCDSCOPE" why >"$work/out"
has "$work/out" 'journalctl --file'
echo 'accept4: too many open files' | "$ETCDSCOPE" why >"$work/out"
is 'status of a general error' $? 1
has "$work/out" 'does not mention etcd'
printf 'starting nginx\ntoo many open files\n' | "$ETCDSCOPE" why >"$work/out"
is "status of another program's log" $? 1
has "$work/out" 'nothing in 2 lines points to etcd'
printf 'starting etcd\ntoo many open files\n' | "$ETCDSCOPE" why >"$work/out"
is "status of a general error in etcd's log" $? 0

# Real logs of the first of three members, which started six seconds apart
for log in tests/fixtures/explain/healthy-start-*.log; do
	try why "$log"
	has "$work/out" 'lines: no known problem'
	sed '/became active/,$d' "$log" | "$ETCDSCOPE" why >"$work/out"
	has "$work/out" 'ERROR: a peer refuses connections'
done

# As in a rolling restart of etcd 3.5: some complaints come after the peer is back.
probe='{"level":"warn","msg":"prober detected unhealthy status","remote-peer-id":"d8de33a3144e238e","rtt":"0s","error":"dial tcp 127.0.0.1:22656: connect: connection refused"}'
back='{"level":"info","msg":"peer became active","peer-id":"d8de33a3144e238e"}'
gone='{"level":"warn","msg":"peer became inactive (message send to peer failed)","peer-id":"d8de33a3144e238e"}'
printf '%s\n' "$gone" "$back" "$probe" "$probe" | "$ETCDSCOPE" why >"$work/out"
has "$work/out" 'no known problem'
printf '%s\n' "$gone" "${probe%refused*}reset by peer\"}" "$back" \
	'{"level":"warn","msg":"failed to find remote peer in cluster"}' \
	'{"level":"info","msg":"a [logterm: 4, index: 15, vote: a] ignored MsgPreVote from d [logterm: 4, index: 15] at term 4: lease is not expired (remaining ticks: 7)"}' |
	"$ETCDSCOPE" why >"$work/out"
has "$work/out" 'no known problem'
for third in "$probe" "$gone"; do
	printf '%s\n' "$gone" "$back" "$third" "$probe" "$probe" | "$ETCDSCOPE" why >"$work/out"
	has "$work/out" 'ERROR: a peer refuses connections'
done

# Several logs, as from *.log
echo 'etcdserver: no leader' >"$work/second.log"
try why tests/fixtures/explain/healthy-start-3.5.log "$work/second.log"
is 'status of two logs' $status 0
has "$work/out" 'lines: no known problem'
has "$work/out" "==> $work/second.log <=="
has "$work/out" 'etcdserver: no leader'
try why missing.log "$work/second.log"
is 'status of a missing log beside another' $status 2

for missing in missing.log "$work/missing" ./missing-log missing.log.1; do
	try why "$missing"
	is "status of $missing" $status 2
	has "$work/err" 'cannot be read'
done
mkdir -p "$work/data/member"
try why "$work/data"
is 'status of a data directory' $status 2
has "$work/err" "etcdscope open $work/data verify"

try why 'probe failed: Error: context deadline exceeded'
is "status of etcdctl's timeout" $status 0

# The borders of etcdctl 3.7's tables are not words, and a quotation is cut between characters.
try why '| 127.0.0.1:2379 | false | 1ms | Active Alarm(s): NOSPACE |'
mv "$work/out" "$work/ascii"
try why '│ 127.0.0.1:2379 │ false │ 1ms │ Active Alarm(s): NOSPACE │'
is 'a row of a table of 3.7' "$(cat "$work/out")" "$(cat "$work/ascii")"
accents=$(printf '%040d' 0 | sed 's/0/é/g')
try why "x$accents alarm:NOSPACE ${accents}x"
has "$work/out" 'Not explained: "xéé'
is 'broken characters in a quotation' "$(grep -c '\\x' "$work/out")" 0

# etcdctl 3.7.1 logs some timeouts as a reset stream.
reset='rpc error: code = DeadlineExceeded desc = stream terminated by RST_STREAM with error code: CANCEL'
for line in '{"level":"warn","msg":"retrying of unary invoker failed","error":"'"$reset"'"}' "Error: $reset"; do
	try why "$line"
	has "$work/out" "No response arrived before the client's timeout"
	has "$work/out" 'Fix'
	is 'mentions of a proxy' "$(grep -c proxy "$work/out")" 0
done

# Upgrades
explain_line() # line; leaves the explanation on one line in $work/text
{
	printf '%s\n' "$1" | "$ETCDSCOPE" why | tr -s ' \n' ' ' >"$work/text"
}

explain_line '{"level":"info","msg":"Detected member only in v3store but missing in v2store","member":"{ID:8e9e05c52164694d}"}'
has "$work/text" 'normal at a start of 3.6'
has "$work/text" 'DATA_DIR verify'
has "$work/text" 'Only for a former member'

for space in ' ' "$(printf '\302\240')"; do
	for ending in '' ' [recovered]' ' [recovered, repanicked]'; do
		explain_line "panic: unmarshal should never fail (proto:${space}cannot parse invalid wire-format data)$ending"
		has "$work/text" 'entries that 3.5 has written'
		has "$work/text" 'Fix Keep a copy of the data directory. After an upgrade to 3.7, run 3.6 with --snapshot-count=1 until'
	done
done
for line in 'failed to unmarshal lease proto item' 'unmarshal should never fail (proto: Request: illegal tag 0)'; do
	explain_line "panic: $line"
	has "$work/text" 'corrupted on disk'
	is "mentions of 3.7 for $line" "$(grep -cF 3.7 "$work/text")" 0
done

try why 'detected disallowed custom content in v2store for stage --v2-deprecation=write-only'
has "$work/out" 'Start 3.5 again'

try why NOSPACE
is 'status of the name of an alarm' $status 0
has "$work/out" 'alarm'

try why --help
is 'status of why --help' $status 0
has "$work/out" 'Exit status: 0'
try --plain why x
is 'status of why behind an option' $status 2

# At the prompt quotes and bars of the text mean nothing
printf 'why error "etcdserver: request is too large | x\n' >"$work/script"
try run "$work/script"
is 'why TEXT in a script' "$(head -n 1 "$work/out")" 'etcdserver: request is too large'
finish
