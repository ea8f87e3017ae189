# Files that releases 4b10b4f, 1f623311 and 3568e753 wrote still open, whole.  tests/live/serve/test_released.py covers the password
# file and the control socket.
set -u
released=$PWD/tests/golden/released
cp tests/golden/released/4b10b4f/* "$TMPDIR" && cd "$TMPDIR" || exit 1
mkdir -p "$XDG_STATE_HOME/etcdscope" && mv journal-1 "$XDG_STATE_HOME/etcdscope"

# That release filtered errors too.  The upgrade step is to add 2>&1.
# Its recordings name no release, so they need the step that keeps etcd 3.4 too.
keep_3_4() { echo 'set etcd 3.4' && sed 's/^new/& --etcd=3.4/'; }
sed 's/^net --delay=x |/net --delay=x 2>\&1 |/' errors.scope | keep_3_4 >upgraded.scope
keep_3_4 <kubernetes.scope >upgraded-kubernetes.scope
"$ETCDSCOPE" run --verify upgraded-kubernetes.scope upgraded.scope || exit 1
{
	printf '%s\n' 'branch' 'show counters' 'get a -w json' 'lease timetolive 1' 'branch main' 'continue' 'get a' | "$ETCDSCOPE" --restore repl
	{ cat serve.scope && printf '%s\n' 'show counters' 'show store'; } | "$ETCDSCOPE" run -
	printf '%s\n' 'get / --prefix --rev=4 -w json' 'lease list' 'snapshot status' | "$ETCDSCOPE" open host.db
	printf '%s\n' 'new --etcd=3.4 --from=host.db' 'endpoint hashkv' 'lease timetolive 1 --keys' | "$ETCDSCOPE" run -
} | sed -e '/^note: /d' -e 's/^c[0-9]-grpc-go: //' >actual.txt
# expected.txt is what that release printed.  It labelled a named client's output with rN.
sed 's/^r[0-9]: //' expected.txt | diff - actual.txt || exit 1

# This journal has the records for a setting, a shell variable and a wait that a key made.
rm "$XDG_STATE_HOME"/etcdscope/* && cp "$released/1f623311/journal-1" "$XDG_STATE_HOME/etcdscope" || exit 1
"$ETCDSCOPE" run --verify "$released/1f623311/saved.scope" || exit 1
printf '%s\n' 'put $K 3' 'get b -w json' 'show counters' 'lease timetolive 1' 'show watch' | "$ETCDSCOPE" --restore repl |
	grep -v '^note: ' | diff "$released/1f623311/expected.txt" - || exit 1

# This one has narration, a question and the version of etcd at the start.
rm "$XDG_STATE_HOME"/etcdscope/* && cp -R "$released"/3568e753/* . && mv journal-1 "$XDG_STATE_HOME/etcdscope" || exit 1
"$ETCDSCOPE" run --verify saved.scope || exit 1
printf '%s\n' 'put $K 4' 'get c -w json' 'show counters' 'branch' 'branch main' 'continue' 'get a' | "$ETCDSCOPE" --restore repl |
	grep -v '^note: ' | diff expected.txt - || exit 1

# The solutions that it kept get the grades of its reports.  Messages may be reworded, and fields may be added at the end.
for format in csv json; do
	"$ETCDSCOPE" run --grade=$format --exercises=exercises solutions | cut -d , -f 1-7 >grades
	cut -d , -f 1-7 report.$format | diff - grades || exit 1
done
"$ETCDSCOPE" run --grade=json --exercises=exercises solutions >grades
grep -o '"[a-z_]*":' report.json | sort -u | while read -r field; do
	grep -q "$field" grades || { echo "the report lacks $field" && exit 1; }
done || exit 1
printf '%s\n' 'demo solutions/counter.scope' 'demo exercises/mine.scope' 'demo solutions/colours.scope' | "$ETCDSCOPE" repl >/dev/null
