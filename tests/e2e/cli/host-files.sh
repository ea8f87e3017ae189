# What a script may do to the files of the host, and what is said about files that are written.
. tests/e2e/cli/expect.inc
XDG_STATE_HOME=$work/state
export XDG_STATE_HOME
mkdir -p "$work/course/.git" "$work/course/week 1"
cp tests/fixtures/plain.db "$work/course/week 1"
cd "$work/course" || exit 1

typed() # lines
{
	printf '%s\n' "$@" | "$ETCDSCOPE" repl >"$work/out" 2>"$work/err"
	status=$?
}

sourced() # lines
{
	printf '%s\n' "$@" >lesson.scope
	typed 'source lesson.scope'
}

for file in .hidden.txt .git/notes.txt ../outside.txt ../linked.txt ../all-main.scope notes.txt; do
	echo mine >"$file"
done
ln -s ../outside.txt link.txt
ln -s .. up
ln ../linked.txt hard.txt
for file in .hidden.txt .git/notes.txt ../outside.txt link.txt up/outside.txt hard.txt; do
	for command in save record export; do
		sourced 'put a 1' "$command $file --force"
		has "$work/err" "lesson.scope:2: a script may not replace $file"
		is "$command $file" "$status $(cat "$file")" '2 mine'
	done
done
sourced 'put a 1' back 'put b 2' 'save ../all.scope --all --force'
has "$work/err" 'may not replace ../all-main.scope'
sourced 'save .profile'
has "$work/err" 'may not create .profile'

# Scripts that are run or loaded replace nothing.
echo 'save notes.txt --force' >lesson.scope
for mode in run --plain; do
	try $mode lesson.scope
	is "$mode" "$status $(cat notes.txt)" '2 mine'
done

echo 'snapshot save stepped.db --to-host' >lesson.scope
try --plain lesson.scope
has "$work/out" 'lesson.scope:1: stepping through a script writes no'

# Other uses of --force work: in the working directory, on our own files, and typed.
sourced 'save notes.txt --force'
has "$work/err" 'lesson.scope wrote notes.txt'
sourced 'put a 1' 'export ../ours.txt --force'
sourced 'put a 2' 'export ../ours.txt --force'
has ../ours.txt 'put a 2'
echo edited >>../ours.txt
sourced 'export ../ours.txt --force'
has ../ours.txt edited
typed 'put a 3' 'save .hidden.txt --force'
has .hidden.txt 'put a 3'

for command in 'save p.scope' 'export p.cast' 'record q.scope' share; do
	typed 'user add bob:secret' "$command"
	has "$work/err" 'a password in plain text'
done
typed 'record later.scope' 'get a --user bob:secret'
has "$work/err" 'later.scope contains a password'
typed 'user add bob:secret --no-password=false' 'save flag.scope'
has "$work/err" 'flag.scope contains a password'
typed 'put a locked' 'lock l -- get a --user=bob:secret' 'save lock.scope'
has "$work/out" locked
has "$work/err" 'lock.scope contains a password'
for command in 'lock l -- user add bob:secret' 'watch a -- user add bob:secret' \
	'lock l -- user add bob --new-user-password=secret' \
	'kubectl create secret docker-registry r --docker-username=u --docker-password=secret'; do
	typed 'kube on' "$command" 'save inner.scope --force'
	has "$work/err" 'inner.scope contains a password'
done
typed 'user add bob --no-password' 'save none.scope'
is 'without a password' "$(cat "$work/err")" ''

# A demo restarts a recording, and each part goes to a backup of its own.
echo mine >class-1.scope
typed 'record class.scope' 'put first 1' 'demo 1' 'put second 2' 'demo 2' 'record off'
is 'an existing file' "$(cat class-1.scope)" mine
has class-2.scope 'put first 1'
has class-3.scope 'put second 2'
is 'the files of a recording' "$(echo class*.scope)" 'class-1.scope class-2.scope class-3.scope class.scope'
has "$(sed -n 's/.*then `source \([^`]*\)`.*/\1/p' "$work/err" | head -n 1)" 'put first 1'
has class.scope 'Demo 2'
has "$work/err" 'the recording so far is in class-2.scope'

# So does the tail that a new branch drops.
typed 'record tail.scope' 'put a 1' 'put dropped 2' back 'put c 3' 'branch main' 'branch b' 'branch main' 'branch b'
has "$work/err" 'the recording so far is in tail-1.scope'
has tail-1.scope 'put dropped 2'
has tail.scope 'put c 3'
try run --verify tail*.scope
is 'a recording and its copies' "$(cat "$work/out")" '3 passed, 0 failed'
{
	printf '%s\n' 'put a 1' 'record live.scope' 'save ready.scope'
	until [ -e ready.scope ]; do sleep 0.1; done
	echo '# my narration' >>live.scope
	echo 'put b 2'
} | "$ETCDSCOPE" repl >"$work/out" 2>"$work/err"
has live-1.scope '# my narration'

typed 'record steps.scope' 'put k 1' back 'put k 2' back 'put k 3' back 'put k 4'
is 'backups after stepping back' "$(echo steps*.scope)" 'steps-1.scope steps.scope'

# A recording does not depend on the options of its session.
for start in new 'new --seed 2 # comment' 'new --members=1' 'new --store=kine' 'set store kine'; do
	printf '%s\n' 'record five.scope --force' "$start" 'member list' |
		"$ETCDSCOPE" repl --members=5 --seed=7 >"$work/out"
	try run --verify five.scope
	is "a recording of $start" "$(cat "$work/out")" '1 passed, 0 failed'
done

typed 'snapshot save missing/a.db --to-host && put a 1'
is 'a snapshot that cannot be written' "$status $(cat "$work/out")" '2 '
echo 'not a snapshot' >taken.db
typed 'record snapshots.scope' 'snapshot save missing/a.db --to-host' 'snapshot save taken.db --to-host' 'snapshot save free.db --to-host'
is 'the recorded snapshots' "$(grep -i snapshot snapshots.scope)" 'snapshot save free.db --to-host
| Snapshot saved at free.db'

echo 'etcdctl snapshot save quiet.db --to-host >/dev/null' >quiet.scope
try run quiet.scope
has "$work/err" 'wrote quiet.db'

echo 'put a 1' >protected.scope
chmod a-w protected.scope
try run --update protected.scope
is 'a read-only script' "$status $(cat protected.scope)" '2 put a 1'

# After a failed write, the numbers in the message are what can be brought back.
{
	echo 'record full.scope'
	seq 400 | sed 's/.*/put key& value/'
} >lines
(
	ulimit -f 2
	"$ETCDSCOPE" repl <lines 2>&1 >/dev/null
) | cat >"$work/full"
has "$work/full" "it holds $(grep -c '^put' full.scope) of 400 commands"
has "$work/full" 'cannot be written (File too large): a crash'
try run --verify full.scope
is 'the part that was kept' $status 0
try repl --restore
has "$work/full" "holds only the first $(sed -n 's/.*restored \([0-9]*\) .*/\1/p' "$work/err") commands"

# A restore continues a recording, unless the file has been edited since.
restore_recording_with() # the line that is added to the file after the crash
{
	printf '%s\n' 'put a 1' '| OK' "$1" >edited.scope
	printf '%s\n' 'etcdscope journal 1' '> put a 1' . '> record edited.scope' . >"$work/state/etcdscope/journal-1"
	echo 'put b 2' | "$ETCDSCOPE" repl --restore=journal-1 >"$work/out" 2>"$work/err"
}
restore_recording_with ''
has edited.scope 'put b 2'
restore_recording_with '# my narration'
has edited.scope '# my narration'
has "$work/err" 'is left as it is'

restore_journal() # its text, as a format of printf
{
	printf "$1" >"$work/state/etcdscope/journal-1"
	echo 'get a --print-value-only' | "$ETCDSCOPE" repl --restore=journal-1 >"$work/out" 2>"$work/err"
}
restore_journal 'etcdscope journal 1\r\n> put a 1\r\n.\r\n'
is 'a journal with CR LF' "$(cat "$work/out")" 1
restore_journal 'etcdscope journal 2\n> put a 1\n.\n'
has "$work/err" 'journal-1: unknown format'

printf '# Demo 1: a\033[31mb - c\n#? \033[31m\n# \033[31m\nput a 1\n#= \033[31m\n' >title.scope
try --plain title.scope
has "$work/out" 'Step 1 of 1'
is 'escape characters' "$(grep -c "$(printf '\033')" "$work/out")" 0

printf 'new --from=plain.db\nget key02\n' >'week 1/from.scope'
for mode in run 'run --transcript' --plain; do
	try $mode 'week 1/from.scope'
	has "$work/out" value-
done
typed 'source "week 1/from.scope"'
has "$work/out" value-
finish
