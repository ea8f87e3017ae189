# A tip appears for its mistake, and not where it would be false.  The expectations are model-labelled.
. tests/e2e/cli/expect.inc

grade() # commands of an attempt at $exercise, which must be allowed and must not solve it
{
	printf '%s\n' "exercise $exercise" "$1" >"$work/attempt.scope"
	try run --grade "$work/attempt.scope"
	has "$work/out" " fail $exercise: "
}

shows() # text, attempt...
{
	text=$1 && shift
	for attempt; do
		grade "$attempt"
		grep -qF "$text" "$work/out" || complain "$attempt: expected \"$text\" in $(cat "$work/out")"
	done
}

omits() # text, attempt...
{
	text=$1 && shift
	for attempt; do
		grade "$attempt"
		! grep -qF "$text" "$work/out" || complain "$attempt: unexpected \"$text\""
	done
}

exercise=canceled-watch
shows 'checks for a gap' 'drop w1; compact 2'
omits 'gap' 'drop w1; compact 2; resume w1' 'drop w1; resume w1; put /config v2; compact 3'
shows 'caught up' 'drop w1; put /config v2; compact 3; resume w1'
omits 'caught up' 'drop w1; put /config v2; compact 3; resume w1; drop w1'

exercise=missed-delete
shows 'still disconnected' 'drop w1; del /pod; compact 3'
omits 'still disconnected' 'drop w1; del /pdo; resume w1' 'drop w1; del /pod; compact 3; stepping on; resume w1; step; step'

exercise=endless-lease
shows 'a quorum, and a member that responds' 'kill S2 S3' 'cut client S1'
shows 'Undo the faults' 'cut client S1'
omits 'Undo the faults' 'cut client S1; heal'

exercise=two-holders
shows "two-holders: A's lease expires only when the leader counts 5 s without a keep-alive." 'wait 6' 'wait 6; cut client S3'

exercise=stale-read
put='put /color blue'
for member in S1 S2 S3; do
	get="get /color --endpoints=$member"
	shows 'is linearizable' "partition $member; $get"
	omits 'is linearizable' "kill $member; $put; $get --consistency=s" "$get; kill $member; $get"
	dead_read="kill $member; $get --consistency=s"
	shows 'A serializable read' "$dead_read"
	omits 'A serializable read' "$dead_read; restart $member; wait 3"
	shows 'is linearizable' "$dead_read; restart $member; wait 3; partition $member; $get"
done
omits 'is linearizable' 'pause-member S1 S2; get /color'
shows 'A serializable read' "kill S3; $put; get /color --endpoints=S3 --consistency=s"
omits 'A serializable read' "kill S3; $put; get /color --endpoints=S3"
shows 'Read after the put' "get /color; partition S3; $put"
omits 'Read after the put' "get /color; partition S3; $put; get /color" "get /color; kill S3; $put; get /color --endpoints=S3"

exercise=two-leaders
shows 'had no quorum' 'partition S1; wait 3'
omits 'no quorum' 'timeout S2; timeout S3'

exercise=lost-write
shows 'keeps the entry' 'partition S1; put /x new' 'partition S1; wait 1; put /x new --endpoints=S1' 'kill S1 --at=send; put /x new --endpoints=S2'
omits 'keeps the entry' 'kill S1 --at=send; put /x new; restart S1; wait 3' 'kill S1 --at=fsync; put /x new --endpoints=S2' \
	'cut client S1; put /x new --endpoints=S1; heal; partition S1; put /x new --endpoints=S1 & wait 2; heal; wait 1'
shows 'no entry to discard' 'partition S3; put /x new --endpoints=S3'
shows 'No leader has appended the put' 'kill S1 --at=append; put /x new --endpoints=S2'
shows 'not a timeout' 'kill S1 --at=append; put /x new'
omits 'not a timeout' 'partition S1; put /x new --command-timeout=20s'

exercise=replace-leader
early='member add S4 --learner --peer-urls=http://127.0.0.1:42380; start S4; member promote S4'
shows 'try again' "$early"
omits 'try again' "$early; wait 6; member promote S4" "$early; member remove S4" "${early%S4}S2"

exercise=lost-quorum
shows 'is a write' 'member remove S1' 'member add S6 --peer-urls=http://127.0.0.1:62380' 'member update S4 --peer-urls=http://127.0.0.1:62380'
omits 'is a write' 'member list' 'member list --endpoints=S1'

exercise=lost-update
for order in AB BA; do
	one="as ${order%?}" other="as ${order#?}"
	first="$one get /n; $one put /n 6"
	shows "the other's write" "$first; $other get /n"
	omits "the other's write" "$other get /n; $first; $one get /n" "$first; $other put /n 6; $other get /n"
	shows 'another order' "$first; $other get /n; $other put /n 7"
	shows 'read last, plus 1' "$other get /n; $first; $other put /n 7"
done

exercise=detached-key
omits 'Nobody renews the new lease' 'lease grant 5; put /services/web 10.0.0.2 --lease=0'

exercise=lease-expiry
shows "lease-expiry: That put's lease did not exist, or had expired." 'put /services/web up --lease=1' 'put /services/web up --lease=1; lease grant 5'
finish
