# `open` on files of etcd 3.7, which starts without .snap files.  The fixtures' README says what etcd does with them.
. tests/e2e/cli/expect.inc
tar xzf tests/fixtures/recovery/cluster-37.tar.gz -C "$work"

verdict() # what, path, exit status, text of the JSON
{
	try open "$work/$2" verify -w json
	is "$1" $status "$3"
	has "$work/out" "$4"
}

try open "$work/backup.db" snapshot status
is 'snapshot status' "$(cat "$work/out" "$work/err")" '593b98d9, 107, 23, 37 kB, 3.7.0'
verdict 'a backup' backup.db 0 '"restores":"yes"'
cp "$work/m1/member/snap/db" "$work/copied.db"
verdict 'a copied database' copied.db 0 '"restores":"only with --skip-hash-check'
verdict 'a whole WAL' m1 0 '"starts":"yes'
verdict 'a WAL with a gap' m2 0 '"starts":"yes'

for snap in "$work"/m2/member/snap/*.snap; do
	echo corrupt >"$snap"
done
verdict 'corrupt .snap files' m2 0 '"starts":"yes'
rm "$work"/m2/member/snap/*.snap
verdict 'no .snap files' m2 0 '"starts":"yes'

rm -r "$work/m1/member/snap"
verdict 'no member/snap' m1 1 'before the Raft snapshot at entry 105 (failed to recover v3 backend from snapshot)'

mkdir "$work/txn"
tar xzf tests/fixtures/recovery/rejected-txn-37.tar.gz -C "$work/txn"
ask() { printf '%s\n' "$@" | "$ETCDSCOPE" open "$work/txn/backup.db" --wal-dir="$work/txn/wal" >"$work/out" 2>"$work/err"; }
ask replay 'get /a' 'endpoint hashkv' 'watch --rev=5 -w json' 'snapshot status -w table'
is 'a key that only a rejected txn changes' "$(sed -n 2,3p "$work/out" | tr '\n' ' ')" '/a 1 '
has "$work/out" ', 1207801240, 4'
has "$work/out" '"Events":null,"CompactRevision":0,"Canceled":false,"Created":false,"CancelReason":""}'
has "$work/out" '│ TOTAL KEYS │'
ask 'history /a'
is 'its history' "$(tr -s ' ' <"$work/out")" ' 2 put /a 1'
finish
