# The README's picture is current, its script verifies, its first steps have the results that they promise, and its links exist.
set -u
dir=${TMPDIR:-/tmp}
status=0

fail()
{
	echo "$*"
	status=1
}

first_step() # TASK EXPECTED: the commands in the row of TASK print text that matches EXPECTED, with spaces for newlines
{
	output=$(grep "^| $1" README.md | grep -o '`[^`]*`' | tr -d '`' | "$ETCDSCOPE" run -) || fail "$1: a command failed"
	printf '%s' "$output" | tr '\n' ' ' | grep -q "$2" || fail "$1: expected '$2' in: $output"
}

src/tools/generate/readme-picture.sh "$ETCDSCOPE" | cmp - man/screen.svg || fail 'the picture is stale: run make update'
grep -q '<animate' man/screen.svg || fail 'the picture does not move'
grep -q 'candidate' man/screen.svg || fail 'the picture does not show an election'
[ "$(wc -c <man/screen.svg)" -lt 400000 ] || fail 'the picture has 400 kB or more'

awk '/^```/ { n++; next } n == 1' README.md >"$dir/example.scope"
grep -q '^|' "$dir/example.scope" || fail 'no script was found'
"$ETCDSCOPE" run --verify=all "$dir/example.scope" || status=1

grep '^| follow a write' README.md | grep -o '`[^`]*`' | tr -d '`' >"$dir/stepping.scope"
[ -z "$("$ETCDSCOPE" run "$dir/stepping.scope")" ] || fail 'follow a write: the put did not pause'
{ cat "$dir/stepping.scope" && echo 'step command'; } | "$ETCDSCOPE" run - | grep -q 'OK$' || fail 'follow a write: the put did not finish'
first_step 'find out why' '^S2 is the leader in term 2'
first_step 'read an old value' 'OK k a$'
first_step 'disconnect and resume' 'w1: PUT k a'
first_step 'let a lease expire' 'OK$'
first_step 'freeze the holder' 'A: Error: session expired$'
first_step "read the members' metrics" 'etcd_server_is_leader  *-  *1  *0 '
first_step "read the members' logs" 'S2 elected leader S2 at term 2'
first_step 'end an outage' 'OK$'
first_step 'lose one Raft' 'MsgApp'
first_step 'lose the response' 'Unavailable.* k a$'
{ grep '^| crash the leader' README.md | grep -o '`[^`]*`' | tr -d '`' && printf 'wait 3\nleader\n'; } | "$ETCDSCOPE" run - | grep -q S2 ||
	fail 'crash the leader: S2 was not elected'

# The first session prints what it shows, and its recording verifies.
sed -n '/^    \$ etcdscope repl$/,/^$/s/^    //p' README.md | sed 1d >"$dir/session"
sed -n 's/^S1> //p' "$dir/session" | (cd "$dir" && "$ETCDSCOPE" repl) >"$dir/printed"
grep -v '^S1> ' "$dir/session" | diff -u - "$dir/printed" || status=1
"$ETCDSCOPE" run --verify=all "$dir/stale.scope" || status=1

# Each topic in the table of demos opens its demo.
sed -n '/^| start here/,/^| operations/p' README.md | cut -d '|' -f 3 | tr ',' '\n' >"$dir/topics"
[ "$(wc -l <"$dir/topics")" -ge 20 ] || fail 'no topics were found'
while read -r number topic; do
	# shellcheck disable=SC2086
	"$ETCDSCOPE" demo $topic </dev/null | head -n 1 | grep -q "^Demo $number " || fail "demo $topic does not open Demo $number"
done <"$dir/topics"

for file in $(grep -oE '(man|src|tests)/[A-Za-z/-]*\.(md|svg|[157])' README.md); do
	[ -e "$file" ] || fail "the README names $file, which does not exist"
done
for page in man/*.[1-9]; do
	grep -q "$page" README.md || fail "the README does not list $page"
done
exit $status
