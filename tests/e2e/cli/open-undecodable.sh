# `etcdscope open`: WAL entries whose request cannot be decoded.  The fixtures' README has the facts.
. tests/e2e/cli/expect.inc
skip_without_libarchive
member=tests/fixtures/recovery/undecodable.tar.gz

warns() # entries that each warning names, commands, paths
{
	entries=$1 commands=$2
	shift 2
	printf "$commands\n" | "$ETCDSCOPE" open "$@" >"$work/out" 2>"$work/err"
	status=$?
	is "warnings of $commands on $*" "$(sed -n 's/.*incomplete, because WAL \(.*\) cannot be decoded.*/\1/p' "$work/err" | paste -sd'|' -)" "$entries"
}

for command in history deleted 'log --for=applied' verify 'undelete gone'; do
	warns 'entries 8, 12' "$command" $member
	is "status of $command" $status 0
done
has "$work/out" 'WAL entries 8, 12 cannot be decoded' # the script of undelete
warns 'entries 8, 12' 'undelete unapplied' $member
is 'status of a key that was not found' $status 2
warns 'entries 8, 12|entries 8, 12' 'history\ndeleted' $member
warns "entries 8, 12 of $member" 'undelete --missing-in=undecodable.tar.gz' tests/fixtures/plain.db $member

# Only the entries that a result depends on count.
warns '' 'get applied\nstatus\nlog\nreplay 11\nget plain' $member
has "$work/out" 'cannot decode 38 bytes: Compare.target'
has "$work/out" 'the log has 3 requests that the database lacks'
warns 'entry 8' 'log 8 11 --for=applied' $member
warns 'entry 12' "snapshot save $work/saved.db" $member
warns 'entry 12|entry 12|entry 12|entry 12' 'replay 12\nreplay\nget unapplied\ncompare' $member
mkdir "$work/data" && tar xzf $member -C "$work/data"
warns 'entries 8, 12' 'get applied' "$work/data/member/wal"
warns "entries 8, 12 of $work/data/member/wal" diff tests/fixtures/plain.db "$work/data/member/wal"
dd if=/dev/zero of="$work/data/member/snap/db" bs=4096 seek=2 count=3 conv=notrunc 2>/dev/null
warns 'entries 8, 12' "snapshot save $work/rebuilt.db" "$work/data"

# Empty entries, membership changes and the requests of API v2 are not undecodable.
for path in tests/fixtures/*.wal tests/fixtures/recovery/*.tar.gz; do
	[ "$path" = $member ] || warns '' 'verify\nlog --for=k\nhistory\nreplay' "$path"
done
finish
