# `show metrics`.  The expected values are those of three real members of etcd 3.4.23 and 3.5.16.
. tests/e2e/cli/expect.inc

play() # lines; leaves $status, $work/out, $work/err
{
	printf '%s\n' "$@" >"$work/f.scope"
	try run "$work/f.scope"
}

values() # metric; prints its values in each table or page of $work/out, separated by commas
{
	awk -v name="$1" '$1 == name { $1 = ""; printf "%s%s", n++ ? "," : "", substr($0, 2) }' "$work/out"
}

for version in 3.4 3.5 3.6 3.7; do
	new="new --etcd=$version"

	# Every member reads a compare, but none after the first that is false.
	play "$new" 'put a 1' "txn if 'value(\"a\") = \"1\"' 'version(\"a\") = \"1\"' then 'put b 1'" 'show metrics' \
		"txn if 'value(\"a\") = \"2\"' 'version(\"a\") = \"1\"' then 'put b 2'" 'show metrics'
	is "$version: compares" "$(values etcd_mvcc_range_total)" '2 2 2,3 3 3'

	play "$new" 'lease grant 5' 'wait 6' 'show metrics'
	is "$version: an expiry" "$(values etcd_debugging_server_lease_expired_total)" '1 0 0'
	is "$version: its proposal" "$(values etcd_server_proposals_pending)" '0 0 0'

	# The leader proposes the revoke before it notices that it has lost its quorum.
	play "$new" 'lease grant 5' 'wait 4.6' 'kill S2 S3' 'wait 2' 'show metrics S1' 'wait 7' 'show metrics S1'
	is "$version: an expiry without a quorum" "$(values etcd_debugging_server_lease_expired_total)" 0,0
	is "$version: its pending proposal" "$(values etcd_server_proposals_pending)" 1,0
	is "$version: its failed proposal" "$(values etcd_server_proposals_failed_total)" 0,1
done

play 'new --etcd=3.5' 'put a 1' 'kill S1 S2 S3' 'restart S1' 'wait 3' 'show metrics S1' 'restart S2' 'wait 5' 'show metrics S1'
is 'a restart without a leader' "$(values etcd_server_proposals_committed_total)" 0,3

play 'set backend-batch-interval 100ms' 'disk S1 --delay=100ms' 'put a 1' 'wait 1' 'show metrics S1' 'show metrics'
is 'an fsync' "$(values etcd_disk_wal_fsync_duration_seconds_sum)" '0.100,0.100 0.000 0.000'
is 'backend commits' "$(grep -c backend_commit "$work/out")" 0

play 'kill S2' 'pause S3' 'show metrics'
is 'the row up' "$(values up)" '1 0 0'
is 'members that do not respond' "$(values etcd_server_is_leader)" '1 - -'
is 'labelled series in the table' "$(grep -c '{' "$work/out")" 0

joins() # lines
{
	play 'new --etcd=3.5 --members=1' 'member add S2 --peer-urls=http://127.0.0.1:22380' 'start S2' "$@"
}

joins 'wait 3' 'show metrics' 'wait 9' 'show metrics'
is 'a member that joins late' "$(values up)" '1 0,1 1'
joins 'show metrics S2'
has "$work/out" 'S2 is still joining, so it serves no metrics'

play 'new --members=7' 'show metrics'
is 'blocks' "$(values metric)" 'S1 S2 S3,S4 S5 S6,S7'
is 'lines beyond 80 columns' "$(awk 'length > 80' "$work/out")" ''

play 'set history on' 'put a 1' 'back command' 'show metrics leader | grep ^etcd_server_is_leader' 'show metrics S2 | grep ^etcd_mvcc_put'
is 'a filter, and the past' "$(cat "$work/out")" 'OK
etcd_server_is_leader 1
etcd_mvcc_put_total 0'

rejects() # error, lines
{
	error=$1
	shift
	play "$@"
	cat "$work/err" >>"$work/out"
	has "$work/out" "$error"
}

rejects 'S2 is down, so it serves no metrics' 'kill S2' 'show metrics S2'
rejects 'S2 is paused, so it serves no metrics' 'pause S2' 'show metrics S2'
rejects 'unknown member "S7"' 'show metrics S7'
rejects 'kine has neither' 'new --store=kine' 'show metrics'
finish
