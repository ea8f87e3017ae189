# The formats that release 50bf0d9f added: indented recordings, `set grpc-retry` in a recording of `serve`, and the gradebook's IDs.
# That release wrote or updated every file in the directory 50bf0d9f.  unit/released_lesson opens its submitted.json.
set -eu
. tests/golden/released/labels.inc
cp -R tests/golden/released/50bf0d9f/* "$TMPDIR"
cd "$TMPDIR"

for recording in indented.scope indented-transcript.scope; do
	"$ETCDSCOPE" run --verify $recording
	sed 's/ *$//' $recording >trimmed.scope
	"$ETCDSCOPE" run --verify trimmed.scope

	# --update finds the recorded lines, and keeps their indentation.
	sed 's/| OK/| stale/' $recording >updated.scope
	"$ETCDSCOPE" run --update updated.scope
	grep -v '# recorded by' $recording >expected
	grep -v -e '# recorded by' -e 'set etcd 3.4$' updated.scope | diff expected -
done

# A client wrote without a quorum.  If the setting were ignored, that write would be sent again, and succeed.
verify_except_labels serve.scope || exit 1

# The errors for invalid numbers.
"$ETCDSCOPE" run --verify numbers.scope

# That release read commands as passwords.  --update runs them.
"$ETCDSCOPE" run --update passwords.scope
[ "$(grep -cx '| OK' passwords.scope)" = 5 ]
"$ETCDSCOPE" run --verify passwords.scope

# Likewise in a journal's transcript, so step 3 is now `put a 1`.  Only its path was edited.
state=$XDG_STATE_HOME/etcdscope
mkdir -p "$state"
has_keys()
{
	keys=$(echo 'get "" --prefix --keys-only' | "$ETCDSCOPE" --restore repl | xargs)
	[ "$keys" = "$1" ] || { echo "expected the keys $1, and not: $keys" && exit 1; }
}
cp journal-1 "$state"
has_keys 'a typed'

# This journal has views of `show` after a stepped command has ended, and then a put.
cp journal-with-show "$state/journal-1"
has_keys 'a b'

for download in canvas moodle; do
	"$ETCDSCOPE" run --grade=gradebook --ids $download | diff $download.csv -
done
