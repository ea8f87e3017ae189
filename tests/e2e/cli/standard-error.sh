#!/bin/sh
# Standard error bypasses filters, and no filter is ignored.  Which text goes to standard error is as in etcdctl
# 3.4.23 and 3.5.16, and kubectl 1.34.  filters.sh compares the filters themselves with the system's.
. tests/e2e/cli/expect.inc
cd "$work" || exit 1
future='Error: etcdserver: mvcc: required revision is a future revision'

feed() # MODE LINE...
{
	mode=$1
	shift
	# shellcheck disable=SC2086
	printf '%s\n' 'set etcd 3.6' "$@" | "$ETCDSCOPE" $mode >out 2>err
	status=$?
}

prints() # EXPECTED LINE...: typed, in a script, and in the saved session
{
	expected=$(printf '%b' "$1")
	shift
	feed 'run -' "$@"
	is "run: $*" "$(cat out)" "$expected"
	feed repl "$@" 'save --force saved.scope >/dev/null'
	is "repl: $*" "$(cat out err)" "$expected"
	try run saved.scope
	is "saved: $*" "$(cat out)" "$expected"
}

rejects() # MESSAGE LINE
{
	for mode in 'run -' repl; do
		feed "$mode" "$2"
		is "$mode: the status and output of $2" "$status $(cat out)" '2 '
		has err "$1"
	done
}

for program in '' etcdctl; do
	failing="$program get a --rev=99"
	failing=${failing# }
	prints "$future\n0" "$failing | wc -l"
	prints 1 "$failing 2>&1 | wc -l"
	prints 0 "$failing 2>/dev/null | wc -l"
	prints "$future" "$failing >/dev/null"
	prints "$future" "$failing 2>&1 >/dev/null"
	prints "$future" "$failing | base64 -d"
	prints '' "$failing >/dev/null 2>&1" "$failing &>/dev/null" "$failing 2>/dev/null" "$failing -o yaml 2>/dev/null"
done
prints '2>&1\na\nb' "etcdctl put k '2>&1' >/dev/null" "etcdctl put l \$'a\\nb' 2>/dev/null | head -0" 'get k --print-value-only' 'get l --print-value-only'
prints 'No resources found in default namespace.\n0' 'kube on >/dev/null' 'kubectl get pods | wc -l'
prints 0 'kube on >/dev/null' 'kubectl get pods 2>/dev/null | wc -l'
prints 2 'kill S3' 'endpoint health --endpoints=S1,S2,S3 2>/dev/null | grep -c healthy'
prints 0 'new --etcd=3.4' 'endpoint health 2>/dev/null | grep -c healthy'
prints 2 'kill S3' 'endpoint status --endpoints=S1,S2,S3 2>/dev/null | wc -l'
prints 2 'kill S3' 'defrag --endpoints=S1,S2,S3 2>/dev/null | wc -l'
prints 1 'del a b 2>/dev/null | wc -l'
prints 'base64: invalid input\n0' 'put a ! | base64 -d | wc -l'
rejects 'nothing to filter' 'get a >/dev/null | wc -l'
rejects 'nothing to filter' 'etcdctl get a >&2 | wc -l'

# --- grep

prints '/registry/pods/a' 'put /registry/pods/a 1 >/dev/null' 'get / --prefix | grep registry.pods'
prints '2\na\nb' 'put a b >/dev/null' 'get a | grep -c .' "get a | grep 'a\\|b'"
prints 'é\né' 'put ab é >/dev/null' "get ab | grep -E '^.\$'" 'get ab | grep -i É'
prints 'OK\n"value":"/2ExAC0teA=="\na1\n--x' 'put k -- "\xffa1\x00--x"' "get k -w json | grep -o '\"value\":[^}]*'" \
	"get k | grep -o 'a[0-9]\\|--.'"
prints 0 'put a 1 >/dev/null' "get a | grep -vc ''"
prints '1\n2' "put 'a)' b >/dev/null" "get 'a)' | grep -cE 'a.*)'" "get 'a)' | grep -cE 'a.*)|b'"
prints '1\n3\n2\n4\n5' 'put k 12-345 >/dev/null' "get k | grep -oE '\\b[0-9]'" "get k | grep -oE '\\B[0-9]'"
# In quadratic time, each search of this line would take an hour.
prints '0\n0\n1' 'put a @repeat(1000000,x) >/dev/null' "get a | grep -c 'x.*z'" "get a | grep -cE 'y|x.+z'" "get a | grep -c '^a.*'"
for pattern in "'['" "'[:alpha:]'" "'\\d'" "'\\(a\\)\\1'" "-E 'a{256}'" '"a\nb"'; do
	rejects 'grep: ' "get a | grep $pattern"
done
# Release 1.0.20 took these patterns literally.
printf '%s\n' "put a 'x[-y\\d'" "get a | grep '['" "etcdctl get a | grep -c '\\d' | head -1" 'get a | grep -y' \
	'# recorded by etcdscope 1.0.20' >old.scope
try run old.scope
is 'patterns of 1.0.20' "$status $(tr '\n' ' ' <out)" '0 OK x[-y\d 1 x[-y\d '
rejects 'usage of the built-in grep' 'get a | grep -c'
rejects '-E and -F conflict' 'get a | grep -EF a'

# --- streams

prints 'PUT\nPUT' "etcdctl watch a | grep '^PUT'" 'put a 1 >/dev/null' 'del a >/dev/null' 'put a 2 >/dev/null'
prints '"mod_revision":2' "watch a -w json | grep -o '\"mod_revision\":[0-9]*'" 'put a 1 >/dev/null'
for flag in '-w json' '-w fields' --hex; do
	feed repl 'set watch-output etcdctl' "watch a $flag" 'put a 1'
	mv out expected
	feed repl "watch a $flag" 'put a 1'
	is "a watch with $flag" "$(cat out)" "$(cat expected)"
done
for lines in 'watch a -w table' "$(printf 'watch -i -w table\nwatch a\nend')"; do
	feed repl "$lines" 'put a 1'
	is "$lines" "$(cat out err | sort)" "$(printf 'Error: table not supported as output format\nOK')"
done
prints '{"Header":{},"Events":null,"CompactRevision":0,"Canceled":true,"Created":false}' 'watch b a -w json 2>/dev/null'
prints OK 'watch a >/dev/null' 'watcher a >/dev/null' 'watch a -- get a >/dev/null' 'put a 1'
prints 'w1: DELETE a (mod 3)' 'informer a | grep DELETE' 'put a 1 >/dev/null' 'del a >/dev/null'
prints 'PUT\na\n1\nPUT' 'watch -i | head -4' 'watch a' 'watch b' end 'put a 1 >/dev/null' 'put b 1 >/dev/null'
prints 'watch was canceled (etcdserver: mvcc: required revision has been compacted)\nError: watch is canceled by the server' \
	'put a 1 >/dev/null' 'compact 2 >/dev/null' 'watch a --rev=1 | grep x'
prints 'r2: lease 0000000000000001 keepalived with TTL(9)' '#? Renew' 'lease grant 9 >/dev/null' 'lease keep-alive 1 | head -1 &' 'wait 20'
prints 1 'lease grant 9 >/dev/null' 'lease keep-alive 1 --once | wc -l'
prints 'r1: 5' '#? Count' 'kube on >/dev/null' 'kubectl get namespaces | wc -l &' 'wait 1'
for line in 'watch k | wc -l' 'watch k | grep x | tail -1' 'watcher k | grep -c x' 'lease keep-alive 1 | tail -1 &'; do
	rejects 'waits for the end' "$line"
done
feed repl 'watch --help | tail -1'
is 'the help of a stream' "$status $(wc -l <out)" '0 1'

# With etcdctl 3.5.16 in bash, the first line that head does not read ends the command.
leaves() # WATCHERS LINE...
{
	expected=$1
	shift
	feed repl "$@" jobs
	is "the watchers after: $*" "$(grep -c '^w[12] ' out)" "$expected"
}
leaves 0 'watch a | head -1' 'watch a | head -1 | cat' 'put a 1'
leaves 1 'watch a | grep PUT | head -1' 'put a 1' 'del a'
leaves 0 'watch a | grep PUT | head -1' 'put a 1' 'del a' 'put a 2'
leaves 1 'watch a | head -1' 'put a 1' back
leaves 0 'watch -i | head -1' 'watch a' 'watch b' end 'put b 1'
leaves 1 'watch a >/dev/null' 'put a 1'
for end in '' '&'; do
	feed repl 'lease grant 9' "lease keep-alive 1 | head -1 $end" 'wait 20' 'lease timetolive 1'
	is "a keep-alive into head $end" "$(tail -n +3 out)" 'lease 0000000000000001 already expired'
done
# Release 1.0.20 ignored the filter.
printf '%s\n' 'lease grant 9' 'lease keep-alive 1 | head -1 &' 'watch a | head -1' 'put a 1' 'wait 20' 'unwatch w1' 'lease timetolive 1' \
	'# recorded by etcdscope 1.0.20' >old.scope
try run old.scope
is 'streams of 1.0.20 into head' "$status $(grep -c remaining out)" '0 1'

# Going back restores a filter's state.
feed repl 'watch a | head -4' 'put a 1' 'put a 2' 'back >/dev/null' 'put a 3' 'put a 4'
is 'head after going back' "$(tr '\n' ' ' <out)" 'OK PUT a 1 OK PUT OK PUT OK '

# --- commands of the session

printf 'put a 1\nget a\n' >two.scope
for command in 'demo list' history exercise branch 'source two.scope'; do
	feed repl 'put x 1 >/dev/null' "$command"
	grep a out >expected
	[ -s expected ] || complain "$command prints no a"
	feed repl 'put x 1 >/dev/null' "$command | grep a"
	cmp -s expected out || complain "$command | grep a: $(diff expected out)"
done

# With --plain, the narration is the output of a command that moves in time, loads or selects.
narrate() { printf '%s\n' "$@" | "$ETCDSCOPE" --plain >out 2>&1; }
narrate 'demo 1' next next
before=$(wc -l <out)
for command in next back 'goto 4' 'demo 2' 'select member S1' branch; do
	narrate 'demo 1' next next "$command"
	tail -n +$((before + 1)) out >narration
	[ -s narration ] || complain "$command prints nothing"
	for filter in 'grep S1' 'wc -l' 'head -1'; do
		narrate 'demo 1' next next "$command | $filter"
		is "--plain: $command | $filter" "$(tail -n +$((before + 1)) out)" "$($filter <narration | sed 's/^ *//')"
	done
done
for line in 'kill S2 | grep zz' 'put a 1 >/dev/null' 'wait 1; kill S2 | grep zz' 'exercise 1 | grep zz'; do
	narrate "$line"
	is "--plain: $line" "$(cat out)" ''
done
narrate 'kill S2 | grep -o went.down' 'put a 1 | wc -l'
is 'filtered narration of cluster commands' "$(xargs <out)" 'went down 1'
for text in '"etcdserver: request timed out"' '2020-01-02 03:04:05.000000 E | etcdserver: request timed out'; do
	feed repl "why $text | grep -c Fix"
	is "a filter after why $text" "$(cat out)" 1
done
for text in 'sh -c "etcdctl get a | jq ." failed: etcdserver: request timed out' \
	'{"cmd":"ps | grep etcd","error":"etcdserver: request timed out"}' '{"c":"a | jq \"b\"","e":"etcdserver: request timed out"}' \
	'etcdserver: request timed out in \"ps | grep etcd\"' "ps | grep it\\'s down: etcdserver: request timed out" \
	"ps | grep it's down: etcdserver: request timed out"; do
	feed repl "why $text"
	is "a quoted pipeline in why $text" "$status $(grep -c Fix out)" '0 1'
done
rejects 'cannot pipe' 'why request timed out | less'
printf '%s\n' 'why request timed out | less' '# recorded by etcdscope 1.0.20' >old.scope
try run old.scope
is 'a bar in the text of why in 1.0.20' $status 0
rejects 'unclosed [' "get a | grep '['"
narrate 'demo 1 >/dev/null' 'next >/dev/null'
is '--plain with >/dev/null' "$? $(cat out)" '0 '
finish
