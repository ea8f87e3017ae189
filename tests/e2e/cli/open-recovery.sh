# `etcdscope open`: verify, rescue, undelete and Kubernetes' objects.  The fixtures' README has the facts.
. tests/e2e/cli/expect.inc
files=tests/fixtures/recovery

ask() # arguments of open
{
	try open "$@"
	cat "$work/out"
}

restored_keys() # arguments of open
{
	ask "$@" -o yaml | sed -n 's|^# "/registry/\([^"]*\)".*|\1|p' | tr '\n' ' '
}

is_damaged() # path, reason
{
	try open "$1" verify
	is "verify $1" $status 1
	has "$work/out" "$2"
	[ -d "$1" ] && topic=rescue-data || topic=restore-snapshot
	has "$work/out" "etcdscope why $topic"
}

for archive in $files/*.tar.gz; do
	name=$(basename "$archive" .tar.gz)
	mkdir "$work/$name" && tar xzf "$archive" -C "$work/$name"
done

# verify
is_damaged "$work/old-db" 'failed to recover v3 backend from snapshot'
is_damaged $files/branch-key.db 'keys are out of order'
for sound in $files/freelist.db $files/history-36.db "$work/promoted-35"; do
	try open "$sound" verify
	is "verify $sound" $status 0
done
for change in '8 invalid freelist page' '10 unreachable unfreed' '16 already freed'; do
	cp $files/freelist.db "$work/free.db"
	printf '\0' | dd of="$work/free.db" bs=1 seek=$((2 * 4096 + ${change%% *})) conv=notrunc 2>/dev/null
	is_damaged "$work/free.db" "${change#* }"
done
python3 -c 'import sys; sys.stdout.buffer.write(sys.stdin.buffer.read()[:-32].replace(b"confState", b"zonfState"))' \
	<$files/monday.db >"$work/order.db"
is_damaged "$work/order.db" 'keys are out of order'
head -c 65536 $files/monday.db >"$work/no-hash.db"
try open "$work/no-hash.db" verify
has "$work/out" 'only with --skip-hash-check'
head -c 40960 $files/monday.db >"$work/cut.db"
is_damaged "$work/cut.db" 'cut off at 40960 of 65536 bytes'
(cat $files/monday.db && echo) >"$work/newline.db"
head -c 65550 $files/monday.db >"$work/cut-hash.db"
for name in cut cut-hash newline; do
	try open "$work/$name.db" get a
	is "status of get in $name.db" $status 1
done
try open "$work/no-hash.db" get a
is 'status of get in a copy of a database' $status 0

# A lock whose grant is in a purged WAL file is named, and can be asked for.
try open "$work/lost-lease/patroni" snapshot save "$work/no-lock.db"
has "$work/err" 'never expire: 1 (/service/pg/leader)'
is 'keys after a rescue' "$(ask "$work/no-lock.db" get /service/ --prefix --keys-only)" /service/pg/config
try open "$work/no-lock.db" undelete /service/pg/leader
has "$work/out" 'put -- "/service/pg/leader" "pg1"'

# compare advises the replacement once, and only for members of one cluster.
cp -R "$work/undecodable" "$work/diverged"
python3 -c 'import sys; sys.stdout.buffer.write(sys.stdin.buffer.read().replace(b"gone", b"done"))' \
	<"$work/undecodable/member/snap/db" >"$work/diverged/member/snap/db"
is 'advice for a diverged member' "$(ask "$work/undecodable" "$work/undecodable" "$work/diverged" compare | grep -c 'why reconcile-members')" 1
ask "$work/undecodable" "$work/diverged" "$work/zero-page" compare >/dev/null
has "$work/out" 'No majority of these members agrees'
is 'advice for databases' "$(ask "$work/undecodable/member/snap/db" "$work/diverged/member/snap/db" compare | grep -c 'why reconcile-members')" 0

# Release 4b10b4f recorded this note in other words.
printf 'new --from=%s\n| page 4 is broken: it bears the number of another page\n' "$work/zero-page" >"$work/old.scope"
try run --verify "$work/old.scope"
is 'an old recording of a corrupt file' $status 0

# rescue
for name in old-db zero-page; do
	try open "$work/$name" snapshot save "$work/$name.db"
	is "keys of $name" "$(ask "$work/$name.db" get '' --prefix --keys-only | grep -c .)" 90
done
printf 'replay 50\nsnapshot save %s\n' "$work/part.db" | "$ETCDSCOPE" open "$work/old-db" >"$work/out" 2>&1
has "$work/out" 'To keep them: `replay 96`'
cp -R "$work/old-db" "$work/wrong-hash"
head -c 32 /dev/zero >>"$work/wrong-hash/member/snap/db"
printf 'replay\nget "" --prefix\n' | "$ETCDSCOPE" open "$work/wrong-hash" >"$work/out" 2>"$work/err"
has "$work/err" 'any value of this snapshot may be wrong'
is 'the end of a lagging database' "$(ask "$work/old-db" undelete '' --prefix --rev=end | grep -c ^put)" 90
is 'and what a backup lacks of it' "$(ask "$work/old-db" $files/tuesday.db undelete --missing-in=tuesday.db | grep -c ^put)" 90
rm "$work"/old-db/member/wal/*
is_damaged "$work/old-db" 'the directory has no WAL'
has "$work/out" INCOMPLETE
has "$work/out" 'Do not start it'
has "$work/out" 'Only if files are really lost'
try open "$work/old-db" snapshot save "$work/no-wal.db"
has "$work/err" 'WARNING: no WAL was read'

# a separate WAL directory
member=$work/promoted-learner
try open "$member" status
replay=$(sed -n 's/.*(0 known to be committed).* and `\(.*\)` applies them$/\1/p' "$work/out")
# shellcheck disable=SC2086
is 'the advice for an uncommitted request' "$(ask "$member" $replay)" 'applied up to entry 15: revision 4'
mv "$member/member/wal" "$work/wal"
try open "$member" verify -w json
is 'verify without the WAL' $status 1
has "$work/out" '"damaged":false'
has "$work/out" '"result":"incomplete"'
has "$work/out" 'the same --wal-dir=DIRECTORY'
printf 'reload\nverify\n' | "$ETCDSCOPE" open --wal-dir "$work/wal" "$member" >"$work/out"
is 'verify with --wal-dir' $? 0
has "$work/out" 'starts     no obstacle'
try open "$member" verify --wal-dir="$work/old-db/member/wal"
is 'an empty WAL directory' $status 1
try open "$member" verify --wal-dir="$work/denied/member/wal"
has "$work/err" 'does not list'
try open "$member" verify --wal-dir
has "$work/err" '--wal-dir requires a value'
try open "$member" "$work/denied" --wal-dir="$work/wal" verify
has "$work/err" 'one --wal-dir for each path'
mv "$work/wal" "$member/member/wal"

# members and 3.6, as the real programs printed them
is members "$(ask "$work/promoted-35" member list)" '5fd630a77239579a, started, S2, http://127.0.0.1:21303, http://127.0.0.1:21302, false
81b9cb35b606900f, started, S3, http://127.0.0.1:21305, http://127.0.0.1:21304, false
db501dd3c62b9482, started, S1, http://127.0.0.1:21301, http://127.0.0.1:21300, false'
has "$work/err" 'a voter in the log but a learner in the database'
is 'voters without a .snap file' "$(ask "$work/promoted-learner" member list | grep -c ' started.*false')" 3
is 'status of 3.6' "$(ask $files/history-36.db snapshot status)" '8a0cf5bc, 16, 5, 20 kB, 3.6.0'
try open $files/history-36.db snapshot save "$work/36.db"
is 'a rewritten 3.6 file' "$(ask "$work/36.db" snapshot status | cut -d, -f1)" 8a0cf5bc
is 'ETCDCTL_API for 3.6' "$(ask $files/history-36.db undelete c | grep -c ETCDCTL_API)" 0

# undelete
is 'denied under earlier permissions' "$(ask "$work/auth-changed" undelete '' --prefix | grep ^put)" 'put -- "anon" "good"
put -- "k" "good"
put -- "own" "allowed"'
is 'a denied deletion' "$(ask "$work/auth-changed" deleted stays)" ''
rm "$work/auth-changed/member/snap/db"
try open "$work/auth-changed" verify
has "$work/out" 'member/snap/db is missing'
is 'a denied write' "$(ask "$work/denied" undelete '' --prefix | grep ^put)" 'put -- "k" "good"
put -- "own" "allowed"'
try open $files/monday.db undelete /registry/namespaces/shop -o yaml
has "$work/out" 'the value of revision 2'
is 'the namespace comes first' "$(restored_keys "$work/compacted" undelete -n shop)" 'namespaces/shop ingress/shop/i '
has "$work/out" 'from WAL entry 19'
is 'a value from the WAL' "$(ask "$work/compacted" undelete --kind=ing --since=1 -o yaml | grep -v '^#')" \
	"$(ask $files/monday.db undelete /registry/ingress/shop/i -o yaml | grep -v '^#')"
has "$work/err" '/registry/namespaces/shop: restored objects need it'
is 'entries of a key' "$(ask "$work/compacted" log --for=/registry/ingress/shop/i | awk 'NR > 1 { printf "%s ", $1 }')" '19 24 '
is 'two backups' "$(ask $files/monday.db $files/tuesday.db diff $files/monday.db $files/tuesday.db | cut -d'#' -f1)" 'added    put /new 2
deleted  del /registry/ingress/shop/i  '
is 'backups by file name' "$(ask $files/monday.db $files/tuesday.db diff monday.db tuesday.db | head -1)" 'added    put /new 2'
is 'diff without arguments' "$(ask $files/monday.db $files/tuesday.db diff | head -1)" 'added    put /new 2'
try open $files/monday.db diff
has "$work/err" 'usage: diff'
try open $files/tuesday.db $files/monday.db diff --script -n ''
is 'an empty namespace' "$status $(cat "$work/out")" '2 '
try open $files/monday.db undelete -n shop --kind=
has "$work/err" 'kind is empty'
cp $files/tuesday.db "$work/monday.db"
try open $files/monday.db "$work/monday.db" diff end monday.db
is 'an ambiguous file name' $status 2
try open $files/tuesday.db undelete -n shop
has "$work/err" "up to revision 23 are compacted: try a member's data directory"
is 'what the later one lacks' "$(restored_keys $files/monday.db $files/tuesday.db undelete --missing-in=$files/tuesday.db)" 'ingress/shop/i '
try open $files/monday.db undelete --kind=crd --rev=end -o yaml
is 'the served version' "$(grep '^apiVersion' "$work/out" | sort -u)" 'apiVersion: apiextensions.k8s.io/v1'
is 'assigned fields' "$(grep -c '^status:\|^  uid:\|^  validation:' "$work/out")" 0

# kubectl and selections
try open $files/monday.db kubectl get widget/early ing/i -n shop -o name
is kubectl "$(cat "$work/out" "$work/err")" 'widget.shop.example/early
ingress.networking.k8s.io/i'
try open $files/monday.db kubectl delete ing i -n shop
is 'kubectl delete' "$status $(cat "$work/out")" '2 '
is 'get by kind' "$(ask $files/monday.db get -n shop --kind ing --keys-only)" /registry/ingress/shop/i
is 'unknown kinds and fields' "$(ask $files/monday.db get /registry/ --prefix -o yaml | grep -c '^#.*by number')" 0
try open $files/tuesday.db get /new -o yaml
is 'a value that is not an object' "$status $(cat "$work/out")" '2 '

for command in get history deleted undelete 'diff start' 'show numbers'; do
	for flag in --kind=widget,secrts --exclude=secrts; do
		try open $files/monday.db $command -n shop $flag
		is "$command $flag" "$status $(cat "$work/out")" '2 '
		has "$work/err" 'unknown kind "secrts"'
	done
done
try open $files/monday.db get --kind=cronjobs
is 'a kind without objects' $status 0

# search in values
is 'get by value' "$(ask tests/fixtures/history.db get --contains=gai --keys-only)" a
is 'undelete by value' "$(ask "$work/denied" undelete --contains=allow | grep ^put)" 'put -- "own" "allowed"'
is 'history by value' "$(ask "$work/denied" history --contains=good | awk '{ printf "%s %s, ", $2, $3 }')" 'put k, del k, '
is 'diff by value' "$(ask $files/monday.db $files/tuesday.db diff --contains=Ingress | cut -d' ' -f1)" deleted

# The simulator's store gives the same output.  The file is of etcd 3.4.
for line in 'history b --patch' 'history "" --prefix -w json' deleted 'deleted -w json' 'diff start end' 'diff 12 10 --script'; do
	is "$line" "$(printf 'new --etcd=3.4 --from=tests/fixtures/history.db\nversion\n%s\n' "$line" | "$ETCDSCOPE" run - | sed '1,/^API version/d')" \
		"$(echo "$line" | "$ETCDSCOPE" open tests/fixtures/history.db)"
done
finish
