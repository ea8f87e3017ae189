# `etcdscope open`: the database of a real member, read with etcdctl's own commands.
. tests/e2e/cli/expect.inc

ask() # file, commands: a line each
{
	printf "$2" | "$ETCDSCOPE" --plain open "$1" >"$work/out" 2>"$work/err"
	status=$?
}

ask tests/fixtures/history.db 'get "" --prefix --keys-only\nget b --rev=12 --print-value-only\n'
is 'status' $status 0
is 'keys, and a value of the past' "$(tr '\n' ' ' <"$work/out")" 'a  b  d  t1  t2  2 '
is 'messages' "$(cat "$work/err")" ''

ask tests/fixtures/history.db 'watch e1 --rev=10 --prev-kv\nget a --rev=8\n'
has "$work/out" 'w1: DELETE e1 (mod 15 prev 1)'
has "$work/out" 'required revision has been compacted'

# A txn that changes a key twice has the events that real etcd sent.
for order in delete-then-put put-then-delete; do
	recording=tests/conformance/etcdctl/3.4/watch-prev-kv-$order.scope
	{ cat $recording && echo "snapshot save $work/$order.db --to-host"; } | "$ETCDSCOPE" run - >/dev/null
	ask "$work/$order.db" 'watch c --prev-kv --rev=3\n'
	is "previous values of $order" "$(sed -n 's/^w1: //p' "$work/out")" "$(sed -n 's/^| w2: //p' $recording)"
done

ask tests/fixtures/leases.db 'lease timetolive 6a6ca227e3336407 --keys\n'
has "$work/out" 'granted with TTL(3600s), remaining(3600s), attached keys([l/2 l/3])'

# A member's data directory
mkdir -p "$work/S1.etcd/member/snap"
cp tests/fixtures/plain.db "$work/S1.etcd/member/snap/db"
ask "$work/S1.etcd" 'get key01\n'
has "$work/out" 'value-1'

ask tests/fixtures/plain.db 'snapshot status -w json\n'
is 'the status in JSON' "$(cat "$work/out")" '{"hash":3838194247,"revision":13,"totalKey":18,"totalSize":32768}'

# Nothing is written
for line in 'put a 1' 'del a' 'new' 'compact 12' 'get a; put a 1'; do
	ask tests/fixtures/history.db "$line\n"
	is "status of $line" $status 2
	has "$work/err" 'open files are read-only'
done

# A cluster that begins with a file; the line that is kept means this file alone
cp tests/fixtures/history.db "$work/h.db"
(cd "$work" && printf 'new --from=h.db\nput b 4\nsave s.scope\n' | HOME=$work "$ETCDSCOPE" repl) >"$work/out" 2>"$work/err"
has "$work/s.scope" "new --etcd=3.6 --from=h.db --sha256=$({ sha256sum 2>/dev/null || shasum -a 256; } <"$work/h.db" | cut -c1-64)"
(cd "$work" && "$ETCDSCOPE" run s.scope) >"$work/out" 2>"$work/err"
is 'the session again' "$(cat "$work/out")" 'OK'
cp tests/fixtures/plain.db "$work/h.db"
(cd "$work" && "$ETCDSCOPE" run s.scope) >"$work/out" 2>"$work/err"
is 'status with another file' $? 2
has "$work/err" 'h.db: its SHA-256 is'

(cd "$work" && printf 'new --from=h.db # my backup\nsave t.scope\n' | HOME=$work "$ETCDSCOPE" repl) >"$work/out" 2>"$work/err"
is 'the digest beside a comment' "$(grep -c '^new[^#]* --sha256=' "$work/t.scope")" 1

# etcdctl fails for each of these
for line in 'get a --rev=1' 'get a --rev=999' 'get a --rev=1 -w json' 'watch a --rev=1' 'user get nobody' 'get a --rev=1\nget a'; do
	ask tests/fixtures/history.db "$line\n"
	is "status of $line" $status 1
done

# Damage: a page that is no page, a file that ends early
cp tests/fixtures/kubernetes.db "$work/k.db"
dd if=/dev/zero of="$work/k.db" bs=4096 seek=9 count=1 conv=notrunc 2>/dev/null
ask "$work/k.db" 'get a\n'
is 'status of a damaged snapshot' $status 2
has "$work/err" 'page 9 is corrupt'
dd if="$work/k.db" of="$work/db" bs=4096 count=15 2>/dev/null # without its SHA-256, as in a data directory
for line in 'get a' 'history' 'lease list'; do
	ask "$work/db" "$line\n"
	is "status of $line in a damaged database" $status 1
	has "$work/err" 'page 9 is corrupt'
done
ask "$work/k.db" 'undelete compact_rev_key\ndiff end start --script\n'
has "$work/out" 'Made from a DAMAGED file'
has "$work/err" 'the script would delete keys'
ask tests/fixtures/plain.db 'diff start end --script -w json\n'
has "$work/err" '--script prints a shell script, not JSON'
head -c 300 tests/fixtures/plain.db >"$work/short.db"
ask "$work/short.db" 'get a\n'
has "$work/err" 'the file is truncated'
echo Defaulted | cat - tests/fixtures/plain.db >"$work/piped.db"
try open "$work/piped.db"
has "$work/err" 'one begins at byte 10'
try open
is 'status without a file' $status 2
try open "$work/none"
is 'status of no file' $status 2
has "$work/err" 'No such file'
finish
