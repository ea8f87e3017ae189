# `etcdscope open`: the commands that write snapshots, scripts and manifests say what they leave out.
. tests/e2e/cli/expect.inc
skip_without_libarchive
files=tests/fixtures/recovery

make_snapshot() # name; the commands are on standard input
{
	(cat && echo "snapshot save $work/$1 --to-host") | "$ETCDSCOPE" run - >/dev/null
}

replace_bytes() # file, old, new
{
	python3 -c 'import sys; f, a, b = sys.argv[1:]; d = open(f, "rb").read(); open(f, "wb").write(d.replace(a.encode(), b.encode()))' "$@"
}

restored() # arguments of open
{
	try open "$@"
	sed -n 's/^put -- "\([^"]*\)".*/\1/p' "$work/out" | tr '\n' ' '
}

try open $files/monday.db snapshot save
has "$work/err" 'for example: snapshot save rescued.db'

# which source and revision are saved
try open $files/monday.db $files/tuesday.db snapshot save "$work/first.db"
has "$work/err" "only the data of $files/monday.db"
has "$work/err" 'other paths may have writes that it lacks'
# The backup has the higher revision, but the member's WAL has later writes.
try open $files/lost-db.tar.gz $files/lost-db-backup.db snapshot save "$work/survivor.db"
is 'saving a member beside its backup' $status 0
is 'warnings that prefer the backup' "$(grep -c 'WARNING.*lost-db-backup' "$work/err")" 0
try open $files/lost-db-backup.db $files/lost-db.tar.gz snapshot save "$work/backup.db"
has "$work/err" 'other paths may have writes that it lacks'
printf 'goto 3\nsnapshot save %s\n' "$work/goto.db" | "$ETCDSCOPE" open $files/monday.db >"$work/out" 2>&1
is 'status of a snapshot after goto' "$? $(find "$work" -name goto.db)" '2 '
has "$work/out" 'revision 3 is selected'
printf 'goto 3\ngoto end\nsnapshot save %s\n' "$work/goto.db" | "$ETCDSCOPE" open $files/monday.db >"$work/out" 2>&1
has "$work/out" 'Snapshot saved'

# where nothing is written
for line in 'snapshot save ' 'undelete -n shop -o yaml --out=' 'status > '; do
	printf 'use nope\n%s%s\n' "$line" "$work/never" | "$ETCDSCOPE" open $files/monday.db >"$work/out" 2>&1
	has "$work/out" 'an earlier command was rejected'
	[ ! -e "$work/never" ] || complain "$line wrote after a rejected command"
done
mkdir "$work/member" && tar xzf $files/denied.tar.gz -C "$work/member"
try open "$work/member" snapshot save "$work/member/member/snap/new.db"
has "$work/err" 'outside the data directory'
try open "$work/member" snapshot save "$work/member.db"
is 'beside the data directory' $status 0
try open $files/monday.db snapshot save -
has "$work/err" 'invalid file name'
is '--out=-' "$(restored "$work/member" undelete k --out=-)" 'k '

# hints
try open $files/monday.db undelete -n shop -o yaml --out="$work/a b.yaml"
has "$work/err" "kubectl create -f '$work/a b.yaml'"
try open "$work/member" undelete k --out="$work/a b.sh"
has "$work/err" "sh '$work/a b.sh' --endpoints"
has "$work/a b.sh" '--user=NAME:PASSWORD'
try open $files/monday.db undelete /registry/ --rev=end
has "$work/err" '--prefix selects'
try open $files/monday.db verfy
has "$work/err" 'not a command either'
echo 'put k 1' | make_snapshot one.db
echo 'put k 2' | make_snapshot two.db
try open "$work/one.db" "$work/two.db" compare
has "$work/out" 'lists the keys that differ'

# default exclusions
printf 'put %s v\n' /app/events/1 /registry/events/shop/e /registry/masterleases/10.0.0.9 | make_snapshot events.db
for flag in --prefix --exclude=pods; do
	is "undelete $flag" "$(restored "$work/events.db" "$work/one.db" undelete --missing-in=one.db $flag)" '/app/events/1 '
	has "$work/err" 'would never expire: 2'
done
is 'no exclusion' "$(restored "$work/events.db" "$work/one.db" undelete --missing-in=one.db --exclude=)" '/app/events/1 '
has "$work/err" 'names but does not write: 2'

# A script that makes a leased key permanent says so, and one that keeps the lease does not.
printf 'lease grant 60\nput lock a --lease=1\nput lock b --lease=1\ndel lock\n' | make_snapshot lock.db
try open "$work/lock.db" diff end 3 lock --script
has "$work/err" 'will now never expire: 1'
try open "$work/lock.db" undelete lock --exclude= --out="$work/lock.sh"
has "$work/err" 'will now never expire: 1'
try open "$work/lock.db" undelete lock --exclude= --out="$work/lock.sh"
has "$work/err" 'exists and is left alone'
is 'notes on a script that was not written' "$(grep -c 'never expire' "$work/err")" 0
try open "$work/lock.db" diff 3 2 lock --script
has "$work/out" ignore-lease
is 'notes on a key that keeps its lease' "$(cat "$work/err")" ''

# compacted values
printf 'set etcd 3.5\nput lost text\nput kept text\ndel lost\ncompact 4\ndel kept\n' | make_snapshot compacted.db
is 'a search in compacted values' "$(restored "$work/compacted.db" undelete --contains=text)" 'kept '
has "$work/err" 'their last value is compacted: 1'

# a corrupt snapshot of over 16 MiB
(echo 'put k original' && seq 17 | sed 's/.*/put big& @repeat(1000000,x)/') | make_snapshot large.db
replace_bytes "$work/large.db" original modified
for line in 'get k' 'watch k --rev=1' 'kubectl get pods'; do
	# shellcheck disable=SC2086
	try open "$work/large.db" $line
	is "status and output of $line" "$status $(cat "$work/out")" '2 '
	has "$work/err" 'any value of this snapshot may be wrong'
done
for line in 'history k' 'lease list' 'snapshot status' 'show keys' verify; do
	# shellcheck disable=SC2086
	try open "$work/large.db" $line
	is "status and warnings of $line" "$status $(cat "$work/out" "$work/err" | grep -c 'SHA-256 mismatch')" '1 1'
done
try open "$work/large.db" status
is 'status of status' "$status $(grep -c '^SHA-256 *wrong' "$work/out")" '0 1'
try open "$work/large.db" snapshot save "$work/repaired.db"
is 'status of a rescue' $status 0
printf 'status\nhelp\nquit\n' | "$ETCDSCOPE" open "$work/large.db" >/dev/null 2>&1
is 'status of commands that give no data' $? 0
try open "$work/large.db" undelete k
has "$work/out" 'Made from a DAMAGED file'
try open "$work/one.db" "$work/large.db" diff --script
is 'diff --script' $status 2

# a corrupt password hash
try open "$work/member" snapshot save "$work/users.db"
replace_bytes "$work/users.db" '$2a$' '#2a$'
try open "$work/users.db" snapshot save "$work/hashes.db"
has "$work/err" 'has an invalid hash: after the restore you are locked out'
finish
