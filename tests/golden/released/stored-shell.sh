#!/bin/sh
# Lines that a shell runs differently, which release 40329507 accepted.  It recorded them with --update, and was killed
# in a lesson and in an exercise that have them.
# shellcheck source=tests/golden/released/restore.inc
. tests/golden/released/restore.inc
stored=tests/golden/released/40329507/shell
probe='get "" --prefix --keys-only'

keys() { grep -x '[a-k]' "$work/out" | tr -d '\n'; }

try run --verify $stored/recorded.scope
is '--verify' "$(cat "$work/out")" '1 passed, 0 failed'
try run $stored/recorded.scope
is 'run' "$status $(cat "$work/out")" "0 $(sed -n 's/^| //p' $stored/recorded.scope)"
for open in demo source; do
	printf '%s\n' "$open $stored/recorded.scope" 'goto end' "$probe" "save $work/$open.scope" | "$ETCDSCOPE" repl >"$work/out" 2>&1
	is "$open" "$(keys)" abcdefghi
done

restore 40329507/shell/lesson "$probe" "save $work/restored.scope"
is 'the journal of the lesson' "$(keys)" abcdefghijk
try run --verify "$work/demo.scope" "$work/source.scope" "$work/restored.scope"
is '--verify of what was saved again' "$(cat "$work/out")" '3 passed, 0 failed'

export XDG_DATA_HOME="$work/data"
restore 40329507/shell/exercise "$probe"
is 'the journal of the exercise' "$(keys)" ac

# --update would name this release.
cp $stored/recorded.scope "$work/f.scope"
try run --update "$work/f.scope"
is '--update' "$status $(grep -c 'f.scope:1: only a single command' "$work/err")" '2 1'

# The migration of an older release still repairs such a line.
printf '%s\n' 'put a|b 1' '| OK' 'get a|b && put c 1 &' '| a|b' '| 1' '| r3: OK' '# recorded by etcdscope 1.0.23' >"$work/f.scope"
try run --verify "$work/f.scope"
is 'a recording of 1.0.23' "$(cat "$work/out")" '1 passed, 0 failed'

for case in '1.0.24 1 passed' '1.0.25 0 passed'; do
	printf '%s\n' '# Solutions of exercises, for `etcdscope run --grade`' "# recorded by etcdscope ${case%% *}" 'exercise swap' \
		"exec etcdctl txn then 'put /primary db2' 'put /standby db1'" >"$work/hand-in.scope"
	try run --grade "$work/hand-in.scope"
	has "$work/out" "${case#* }"
done
finish
