# Files that release 4b10b4f wrote still open, whole.  tests/live/serve/test_released.py covers its password file.
set -u
cp tests/golden/released/4b10b4f/* "$TMPDIR" && cd "$TMPDIR" || exit 1
mkdir -p "$XDG_STATE_HOME/etcdscope" && mv journal-1 "$XDG_STATE_HOME/etcdscope"

"$ETCDSCOPE" run --verify kubernetes.scope errors.scope || exit 1
{
	printf '%s\n' 'branch' 'show counters' 'get a -w json' 'lease timetolive 1' 'branch main' 'continue' 'get a' | "$ETCDSCOPE" --restore repl
	{ cat serve.scope && printf '%s\n' 'show counters' 'show store'; } | "$ETCDSCOPE" run -
	printf '%s\n' 'get / --prefix --rev=4 -w json' 'lease list' 'snapshot status' | "$ETCDSCOPE" open host.db
	printf '%s\n' 'new --from=host.db' 'endpoint hashkv' 'lease timetolive 1 --keys' | "$ETCDSCOPE" run -
} | grep -v '^note: ' >actual.txt
# expected.txt is what that release printed.
diff expected.txt actual.txt
