# `etcdscope open` reports data that it loses, and states from which etcd does not start.  The fixtures' README has the facts.
. tests/e2e/cli/expect.inc
files=tests/fixtures/recovery
backup=$files/lost-db-backup.db

for name in v2-keys removed cut-snap-db lost-db; do
	tar xzf $files/$name.tar.gz -C "$work"
done

# keys that no snapshot holds
try open "$work/v2-keys" status
has "$work/out" 'about 31 keys of API v2'
try open "$work/v2-keys" snapshot save "$work/v2.db"
has "$work/err" 'WARNING: about 31 keys of API v2'
has "$work/err" '1 key, revision 2'

# a snapshot that has passed through a terminal
perl -pe 's/\n/\r\n/' $backup >"$work/mangled.db"
try open "$work/mangled.db" snapshot save "$work/empty.db"
is 'a rescue of no keys' $status 2
[ ! -e "$work/empty.db" ] || complain 'an empty snapshot was written'
try open "$work/mangled.db" verify
has "$work/out" 'every LF in the file has become CR LF'
advice=$(sed -n 's/^ *`\(.*perl.*\)`$/\1/p' "$work/out")
(cd "$work" && mv mangled.db FILE && sh -c "$advice")
(cd "$work" && : >FILE && sh -c "$advice" 2>/dev/null) && complain 'the advice overwrote NEW.db'
try open "$work/NEW.db" verify
has "$work/out" 'its SHA-256 is right'
has "$work/out" '40 keys, revision 41'
printf 'put k v\ndel k\nsnapshot save %s --to-host\n' "$work/no-keys.db" | "$ETCDSCOPE" run - >/dev/null
try open "$work/no-keys.db" snapshot save "$work/empty.db"
is 'a copy of an empty store' $status 0
has "$work/err" '0 keys, revision 3'

# states that etcd rejects
try open "$work/removed" verify
is 'a removed member' $status 1
has "$work/out" 'permanently removed'
try open "$work/cut-snap-db" verify
is 'a truncated .snap.db' $status 1
has "$work/out" '.snap.db is corrupt'
cp "$work/cut-snap-db/member/snap/db" "$work"/cut-snap-db/member/snap/*.snap.db
try open "$work/cut-snap-db" verify
is 'a .snap.db that is older than its name' $status 1
has "$work/out" 'does not match with snapshot'

# the values that scripts compare
try open "$work/v2-keys" verify -w json
has "$work/out" '"starts":"yes; flags, file permissions and peers were not checked"'
try open "$work/lost-db" verify -w json
has "$work/out" '"restores":"from the file that'

# a later etcd
perl -0777 -pe 's/3\.6\.0/3.8.0/g; substr($_, -32) = ""' $files/history-36.db >"$work/38.db"
try open "$work/38.db" snapshot status
has "$work/out" ', 3.8.0'
has "$work/err" 'a later etcd than 3.7'
try open "$work/38.db" verify -w json
has "$work/out" '"restores":"unknown'

# an object that does not decode
printf 'new --from=%s\nput /registry/secrets/shop/bad "k8s\\x00\\xff"\nsnapshot save %s --to-host\n' $files/monday.db "$work/bad.db" | "$ETCDSCOPE" run - >/dev/null
try open "$work/bad.db" verify
has "$work/out" 'cannot decode: 1: /registry/secrets/shop/bad;'

perl -e 'print "new --members=1\n";
	print qq(put /registry/a.b/widgets/$_ \x27{"apiVersion":"a.b/v1","kind":"W","a":"), "a" x 2**20, qq("}\x27\n) for 1..32;
	print "put /registry/a.b/widgets/last cut\nsnapshot save $ARGV[0] --to-host\n"' "$work/large.db" | "$ETCDSCOPE" run - >/dev/null
try open "$work/large.db" verify
has "$work/out" '1 of 33 Kubernetes objects were not decoded'
try open "$work/large.db" verify --all-objects
has "$work/out" 'cannot decode: 1: /registry/a.b/widgets/last;'

# a lost database, with and without a backup
for directory in "$work/lost-db" "$work/lost-db/member/wal"; do
	rm -f "$work/forward.db"
	try open $backup --wal-dir="$directory" snapshot save "$work/forward.db"
	has "$work/err" '69 keys'
	is 'warnings of an exact replay' "$(grep -c WARNING "$work/err")" 0
done
try open $backup --wal-dir="$work/removed" status
has "$work/err" 'no member in common'
try open "$work/forward.db" --wal-dir="$work/v2-keys/member/snap" status
has "$work/err" 'invalid --wal-dir'
mkdir "$work/undecodable" && tar xzf $files/undecodable.tar.gz -C "$work/undecodable"
try open "$work/undecodable/member/snap/db" --wal-dir="$work/undecodable" status
is 'a backup whose last put is in an undecodable entry' $status 0
for state in empty missing; do
	try open "$work/lost-db" snapshot save "$work/$state-db.db"
	is "a rescue with a database that is $state" $status 0
	has "$work/err" 'etcdscope open BACKUP --wal-dir=DATA_DIR snapshot save'
	rm -f "$work/lost-db/member/snap/db"
done
cp $backup "$work/lost-db/member/snap/db"
try open "$work/lost-db" snapshot save "$work/copied.db"
has "$work/err" '69 keys'
is 'warnings with an old database' "$(grep -c WARNING "$work/err")" 0

# a changed key name or value, which no checksum of the database covers
change() { perl -0777 -pe "$1; substr(\$_, -32) = '' if length() % 512" "$2" >"$3"; }
mkdir "$work/whole-wal" && tar xzf $files/old-db.tar.gz -C "$work/whole-wal"
mv "$work/whole-wal/member/snap/db" "$work/intact.db"
for edit in 's,/a/03,/a/zz,g' 's,(/a/03.{20})v,${1}w,gs'; do
	change "$edit" "$work/intact.db" "$work/whole-wal/member/snap/db"
	rm -f "$work/rebuilt.db"
	try open "$work/whole-wal" snapshot save "$work/rebuilt.db"
	has "$work/err" 'no WAL entry has its put at revision 5'
	has "$work/err" '90 keys'
	try open "$work/rebuilt.db" get /a/03 --print-value-only
	is "the value after $edit" "$(tr -d v <"$work/out")$(wc -c <"$work/out" | tr -d ' ')" 301
done
change 's,k0035,z0035,g' $backup "$work/lost-db/member/snap/db"
try open "$work/lost-db" verify
is 'a name that a partial WAL contradicts' $status 1
try open "$work/lost-db" snapshot save "$work/patched.db"
has "$work/err" 'key /app/z0035: no WAL entry has its put'
try open "$work/patched.db" get /app/k0035
has "$work/out" v35-
change 's,\x0a\x02e1\x10,\x0a\x02x1\x10,g' tests/fixtures/history-35.db "$work/renamed.db"
try open "$work/renamed.db" snapshot save "$work/unchained.db"
has "$work/err" 'key e1: its change at revision 15 does not follow its previous version'
has "$work/err" WARNING
try open "$work/unchained.db" verify
is 'the rescue of a renamed version' $status 0
try open $backup snapshot save "$work/unchecked.db"
has "$work/err" 'not checked: the names and values of 40 keys'

# files that etcd ignores, and other formats
mkdir "$work/sound" "$work/many" && tar xzf $files/denied.tar.gz -C "$work/sound"
cp "$work"/sound/member/wal/*.wal "$work/sound/member/wal/backup.wal"
try open "$work/sound" verify
is 'a copy beside the WAL' $status 0
has "$work/out" 'backup.wal is skipped'
perl -0777 -pe 's/\xed\xda\x0c\xed/\xed\x0c\xda\xed/g; $_ = substr($_, 0, 8192)' $backup >"$work/s390x.db"
try open "$work/s390x.db"
has "$work/err" big-endian
iconv -f ISO-8859-1 -t UTF-16 $backup >"$work/utf16.db"
try open "$work/utf16.db"
has "$work/err" UTF-16

# A bad .snap file passes only if an interrupted snapshot explains it.  The other statuses are golden: etcd may start all the same.
mkdir -p "$work/only-snap/member/snap" && : >"$work/only-snap/member/snap/2-5.snap"
try open "$work/only-snap" verify
has "$work/err" '2-5.snap'
for case in 2-fff:0 my-backup:1 2-fff-copy:1 2--1:1; do
	: >"$work/sound/member/snap/${case%:*}.snap"
	try open "$work/sound" verify
	is "an empty ${case%:*}.snap" $status "${case#*:}"
	rm "$work/sound/member/snap/${case%:*}.snap"
done

# archives
tar cf "$work/twice.tar" -C "$work/sound" member && tar rf "$work/twice.tar" -C "$work/sound" member
try open "$work/twice.tar" verify
grep -q 'install libarchive' "$work/err" && echo 'skip: libarchive is not installed' && finish
is 'names that occur twice' $status 0
tar cf "$work/two.tar" -C "$work" only-snap sound
try open "$work/two.tar" verify
is 'a second member that has only a bad .snap file' $status 1
has "$work/out" '2-5.snap'
mv "$work/sound/member/wal" "$work/sound/disk2" && ln -s ../disk2 "$work/sound/member/wal"
tar cf "$work/link.tar" -C "$work/sound" member disk2
try open "$work/link.tar" verify
has "$work/out" 'member/wal is a link to ../disk2'
for n in 0 1 2 3 4 5 6 7 8 9; do
	cp $backup "$work/many/$n.db"
done
ln -s 0.db "$work/many/latest.db"
tar cf "$work/latest.tar" -C "$work/many" 0.db latest.db
try open "$work/latest.tar" verify
is 'a link to a snapshot' $status 0
tar cf "$work/many.tar" -C "$work" many
try open "$work/many.tar" verify
has "$work/err" "$work/many.tar:many/9.db"
try open "$work/many.tar:many/9.db" verify
is 'one of ten snapshots' $status 0
try open "$work/many.tar:many/10.db" verify
has "$work/err" 'is not in the archive'
if command -v zstd >/dev/null; then
	(printf 'P*M\030\004\0\0\0skip' && zstd -c $backup) >"$work/skippable.zst"
	try open "$work/skippable.zst" verify
	is 'zstd with a skippable frame' $status 0
fi
finish
