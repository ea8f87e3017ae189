#!/bin/sh
# A stalled watcher and a paused waiter behave like etcdctl under SIGSTOP, and an informer lists until it succeeds.
# shellcheck source=tests/e2e/cli/expect.inc
. tests/e2e/cli/expect.inc

# Prints the output of the commands after the last `mark`, without the numbers of events.
after_mark() # version, commands separated by ;
{
	printf 'new --etcd=%s;%s\n' "$1" "$2" | tr ';' '\n' | sed 's/^ *mark$/put mark MARK\
get mark --print-value-only/' >"$work/script.scope"
	"$ETCDSCOPE" run "$work/script.scope" 2>&1 | sed '1,/^MARK$/d; /^OK$/d; s/ (create .*//; s/ (compact_revision .*//'
}

watch='as W watch k --endpoints=S3'
waiter='as A lock m --ttl=600 &; as B lock m --ttl=600 --endpoints=S3 &; pause B'
restart='kill S3; restart S3; wait 5'
outage='kill S1 S2; wait 7; restart S1 S2; wait 5'
compacted='etcdserver: mvcc: required revision has been compacted'

for v in 3.4 3.6; do
	for words in 'pause W:resume W' 'stall w1:stall --off w1'; do
		stop=${words%:*} resume=${words#*:}
		is "$v, $stop: a compaction after the connection was lost" \
			"$(after_mark $v "$watch; $stop; $restart; put k 1; put k 2; compact 3; mark; $resume")" "w1: canceled: $compacted"
		is "$v, $stop: no compaction" \
			"$(after_mark $v "$watch; $stop; $restart; put k 1; mark; $resume; put k 2")" "w1: PUT k 1
w1: PUT k 2"
		is "$v, $stop: before the end of the pause" "$(after_mark $v "$watch; $stop; mark; put k 1; $outage; put k 2")" ''
		is "$v, $stop: the events come before the error" \
			"$(after_mark $v "$watch; $stop; put k 1; $outage; put k 2; mark; $resume")" "w1: PUT k 1
w1: canceled: etcdserver: no leader"
	done
	is "$v: an event that was in flight" \
		"$(after_mark $v "$watch; net client S3 --delay=200ms; put k 0; pause W; put k 1; $outage; mark; resume W; wait 1")" "w1: PUT k 0
w1: PUT k 1
w1: canceled: etcdserver: no leader"
	is "$v: a frozen client does not give up a silent connection" \
		"$(after_mark $v "$watch; pause W; cut client S3; wait 60; heal; put k 1; put k 2; compact 3; mark; resume W")" "w1: PUT k 1
w1: PUT k 2"
	is "$v: a proxy restarts" \
		"$(after_mark $v "grpc-proxy start; watch k --endpoints=P1; pause w1; put k 1; kill P1; restart P1; wait 5; put k 2; put k 3
			compact 4; mark; resume w1; wait 1")" "w1: PUT k 1
w1: canceled: $compacted"
	is "$v: a waiter after a compaction" \
		"$(after_mark $v "$waiter; $restart; put a 1; put a 2; compact 5; mark; resume B")" "B: Error: $compacted"
	is "$v: a waiter without one" "$(after_mark $v "$waiter; $restart; interrupt A; mark; resume B" | head -n 1)" 'B: m/2'

	# The list's last attempt begins at about 699 s.
	for seconds in 703 900 5000; do
		is "$v: an informer after an outage of $seconds s" \
			"$(after_mark $v "informer k --endpoints=S1,S2,S3; kill S2 S3; wait $seconds; restart S2 S3; wait 20; mark; put k 1")" 'w1: PUT k 1'
	done
	is "$v: an informer that starts in the outage" \
		"$(after_mark $v 'kill S2 S3; informer k &; wait 900; restart S2 S3; wait 20; mark; put k 1')" 'w1: PUT k 1'
done

after_mark 3.6 "$watch; pause W; $restart; mark; why w1" >"$work/out"
has "$work/out" 'w1 has lost its stream'
after_mark 3.6 'informer k --endpoints=S1,S2,S3; mark; kill S2 S3; wait 900; why' >"$work/out"
has "$work/out" 'w1 got an error instead of its list, so it lists again.'
finish
