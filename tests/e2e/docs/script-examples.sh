#!/bin/sh
# The examples of etcdscope-script(5) and etcdscope-exercises(7) work as they are rendered, with their indentation.
set -eu
command -v mandoc >/dev/null || { echo 'mandoc is not installed' && exit 77; }
pages=$PWD/man
cd "$TMPDIR"

example() # the page, and the first line of a paragraph
{
	mandoc -T ascii "$pages/$1" | sed "s/.$(printf '\b')//g" |
		awk -v first="$2" '{ text = $0; sub(/^ */, "", text) } text == first { on = 1 } on && !NF { exit } on'
}

for first in '# Nobody renews the lease.' "#? S3 is down. Does S1's write succeed?"; do
	example etcdscope-script.5 "$first" >recording.scope
	grep -q '^  *| OK$' recording.scope
	"$ETCDSCOPE" run --verify=all recording.scope
done

example etcdscope-script.5 '$ etcdctl put a 1' | "$ETCDSCOPE" run - 2>note
grep -q skipped note
example etcdscope-script.5 "$(cat note)" | grep .

example etcdscope-exercises.7 'exercise counter' | "$ETCDSCOPE" repl | grep '^note: Solved'
example etcdscope-exercises.7 'S1> exercise lease-expiry' | sed 's/^ *//' >session
sed -n 's/^S1> //p' session | "$ETCDSCOPE" repl >printed
test -z "$(grep -v '^S1> ' session | grep -vxF -f printed)"
"$ETCDSCOPE" run --grade solutions.scope | grep 'pass lease-expiry'
