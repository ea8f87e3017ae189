#!/bin/sh
# The command that `lock` runs, and what is said of a client that has lost its lock.
. tests/e2e/cli/expect.inc

run() # lines
{
	printf '%s\n' "$@" >"$work/f.scope"
	try run "$work/f.scope"
}

run 'as A lock m --ttl=2 sleep 5 &' 'as B lock m put k B &' 'wait 4.9' 'get k' 'put time 4.9' 'wait 0.2' 'get k'
is 'the lock is held for 5 s, beyond its TTL' "$status $(tr '\n' ' ' <"$work/out")" '0 OK B: OK k B '
run 'lease grant 4' 'lock m sleep 5' 'lease timetolive 1' 'get m --prefix'
is 'in the foreground' "$status $(sed 1d "$work/out")" '0 lease 0000000000000001 already expired'
run 'as A lock m sleep 5 &' 'interrupt A' 'get m --prefix' 'jobs'
is 'an interrupt releases the lock' "$status $(cat "$work/out")" '0 no background commands or watchers'
run 'as A lock m --ttl=2 sleep 8 &' 'pause A' 'wait 4' 'resume A' 'why A'
has "$work/out" 'acts as the holder, but its key "m/1" is gone'

run 'lock m echo hi' 'lock m ./job.sh' 'lock m -- sh -c date' 'lock m ptu a 1' 'watch k -- sleep 1' 'put k 1'
for text in 'cannot run echo here' 'cannot run ./job.sh here' 'cannot run sh here' 'did you mean put?' 'cannot run sleep here'; do
	has "$work/out" "$text"
done
run 'set etcd 3.4' 'etcdutl snapshot foo'
has "$work/out" 'expected save, status, restore'

# etcd issue 11456: etcdctl 3.4 runs the command of a waiter whose session has expired.
hand_over() # version, seconds for which B is paused
{
	run "set etcd $1" 'as A lock m &' 'as B lock m --ttl=3 -- etcdctl put r B &' 'pause B' "wait $2" 'resume B' 'as C lock m &' \
		'interrupt A' 'show story' why
	grep -c 'B (r2) ran its command without the lock' "$work/out"
}
is 'STORY and why on 3.4' "$(hand_over 3.4 5)" 2
has "$work/out" 'Lease 2 expired at 3 s'
is 'a session that has not expired' "$(hand_over 3.4 1)" 0
is 'etcdctl 3.6' "$(hand_over 3.6 5)" 0

run 'as A lock m --ttl=3 &' 'pause A' 'wait 5' 'resume A' 'why A' 'put k 1' 'why A'
is 'why A' "$(grep -c '^A is not running' "$work/out") $(grep -c 'Lease 1 expired at 3 s' "$work/out")" '2 2'
run 'as A lock m &' 'as B get k --rev=9' 'interrupt A' 'why A' 'why Z'
is "another client's error" "$(grep -c '^A is not running' "$work/out") $(grep -c 'failed:' "$work/out")" '1 0'
has "$work/out" 'not known: Z'
run 'put k 1' 'put k 2' 'compaction 3' 'as W watch k --rev=1' 'why W'
is 'a canceled watcher' "$(grep -c '^W is not running' "$work/out") $(grep -c '^w1 was canceled' "$work/out")" '1 1'

# An exercise allows the sleep if it allows `wait`.
mkdir "$work/exercises"
for case in 'lock, wait:0' 'lock:2'; do
	printf '%s\n' '# T' '#! exercise t make' '#? Q' "#! allow ${case%:*}" '#! goal G' '#!   probe get a -> a 1' >"$work/exercises/t.scope"
	printf '%s\n' 'exercise t' 'lock m sleep 1' >"$work/f.scope"
	try run --exercises="$work/exercises" "$work/f.scope"
	is "allow ${case%:*}" "$status" "${case#*:}"
done
finish
