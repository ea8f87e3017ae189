# `etcdscope open`: the logs of real members, alone, side by side and damaged.
. tests/e2e/cli/expect.inc

ask() # commands, paths
{
	commands=$1
	shift
	printf "$commands\n" | "$ETCDSCOPE" open "$@" >"$work/out" 2>"$work/err"
	status=$?
}

# Every record stands where the description says.
heads() { grep '^  @' | sed 's/ crc .*/ crc/; s/\( entry term=[0-9]* index=[0-9]*\).*/\1/' | sort; }
is records "$(for file in tests/fixtures/*.wal; do echo wal | "$ETCDSCOPE" open "$file"; done | heads)" "$(heads <tests/fixtures/logs.txt)"

wal=tests/fixtures/conflict-and-tail.wal
ask 'log\nget k --rev=5\nreplay 21\nget tail\nverify' $wal
is status $status 0
has "$work/out" '12     3  overwritten put k ghost1'
has "$work/out" '21     5  appended    put tail t2'
is 'the store of a log' "$(grep -x 'v.\|t.' "$work/out" | tr '\n' ' ')" 'v4 t2 '
has "$work/err" 'entries after 19 may never have been committed'
ask log tests/fixtures/membership-snap.wal
has "$work/out" 'member promote b6f68a2e3363f561'

# The same member before its tail was overwritten, and before it wrote that tail
head -c 1616 $wal >"$work/ghosts.wal"
head -c 1504 $wal >"$work/behind.wal"
ask 'compare\nstep' "$work/ghosts.wal" "$work/behind.wal" $wal
has "$work/out" 'The logs first differ at entry 12. One entry is committed'
has "$work/out" 'its log ends at entry 11'
has "$work/out" 'entry 13 of term 3: put g ghost2'
ask compare "$work/behind.wal" $wal
has "$work/out" 'entry 12, which not all members have'
has "$work/err" 'byte 1504: the last segment has no zero padding'
ask compare $wal $wal
has "$work/out" 'The logs agree'

# Damage
cat $wal >"$work/flipped.wal"
printf X | dd of="$work/flipped.wal" bs=1 seek=2030 conv=notrunc 2>/dev/null
ask 'verify\nlog 15 16' "$work/flipped.wal"
is 'status of damage' $status 1
has "$work/out" 'byte 2000: a record has a wrong checksum (walpb: crc mismatch); the log continues at byte 2056'
has "$work/out" 'put k v4'
ask 'get k' "$work/flipped.wal"
has "$work/err" 'the log lacks entry 15'
# No checksum covers the size of a frame's padding, which is in the last byte of its length.
ask log $wal
cp "$work/out" "$work/sound"
for padding in '\000' '\201' '\206'; do
	cat $wal >"$work/flipped.wal"
	printf $padding | dd of="$work/flipped.wal" bs=1 seek=2007 conv=notrunc 2>/dev/null
	ask log "$work/flipped.wal"
	is 'entries after a wrong padding' "$(grep -c put "$work/out")" "$(grep -c put "$work/sound")"
	has "$work/err" 'the log continues at byte 2056'
done
head -c 2570 $wal >"$work/torn.wal"
ask log "$work/torn.wal"
has "$work/err" 'byte 2544: the last record is torn'

# A picture runs `goto end` while its own line is still running.  The sanitizers notice if the two share a buffer.
tar -xzf tests/fixtures/recovery/promoted-learner.tar.gz -C "$work"
ask 'etcdctl version\nshow keys\nshow keys' "$work/member/wal"
is 'pictures after a line of etcdctl' "$(grep -c 'REVISION 4' "$work/out")" 2
finish
