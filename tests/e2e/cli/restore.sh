# No way of calling --restore loses the session, and the exit status says whether it came back.
. tests/e2e/cli/expect.inc
XDG_STATE_HOME=$work
export XDG_STATE_HOME
state=$work/etcdscope

journal() # its lines
{
	rm -rf "$state"
	mkdir "$state"
	printf '%s\n' 'etcdscope journal 1' "$@" >"$state/journal-1"
}

journal '> put a 1' .
try --restore journal-1
is 'a name without =' "$status $(ls "$state")" '2 journal-1'
has "$work/err" '--restore=journal-1'
for arguments in "$work/missing.scope" 'demo 999'; do
	# shellcheck disable=SC2086
	try --restore $arguments
	is "status of --restore $arguments" $status 2
	is "journal after --restore $arguments" "$(grep -h '^>' "$state"/journal-*)" '> put a 1'
done

for mode in repl --plain; do
	journal '> put a 1' .
	chmod a-w "$state/journal-1"
	try --restore $mode
	is "status of $mode" $status 0
	has "$work/err" "$state/work-1.scope"
	has "$state/work-1.scope" 'put a 1'
	try --restore $mode
	is "status of $mode without a journal" $status 2
	journal '> put a 1' . '> nonsense' .
	try --restore $mode
	is "status of $mode after a partial restore" $status 2
done

# Releases up to 0.2.0 left out the last empty line of a command.
journal '> user add u --interactive=false' .
echo "save $work/u.scope" | "$ETCDSCOPE" --restore repl >"$work/out" 2>"$work/err"
try run --verify "$work/u.scope"
is 'a script with a restored empty password' $status 0

restores_as() # what, the lines of the saved script without output and version, joined by semicolons
{
	printf '%s\n' "save --force $work/restored.scope" | "$ETCDSCOPE" --restore repl >"$work/out" 2>"$work/err"
	status=$?
	is "$1" "$(grep -vE '^(\||# recorded|set etcd)' "$work/restored.scope" | paste -sd ';' -)" "$2"
}

keeps_journal() # the first error
{
	is "status and journal after $1" "$status $(cd "$state" && echo journal-*)" '2 journal-1'
	has "$work/err" "$1"
}

# A missing position, branch or step becomes the end of the branch.
for move in '@ main 9 0' '@ c 1 0' '> goto 9' '> goto 1.9999' '> branch c' '^ main 9 5'; do
	journal '> put a 1' . '> put b 1' . "$move" . '> put c 1' .
	restores_as "after $move" 'put a 1;put b 1;put c 1'
	keeps_journal 'whose journal is kept'
done
journal '> put a 1' . '@ main 0 0' '@ main 9 0' '> put b 1' .
restores_as 'a missing position after a step back' 'put a 1;put b 1'
keeps_journal 'position 9 does not exist in branch main'

# A command that cannot run becomes a comment.
journal '> put a 1' . '> nonsense' . '> put b 1 --gone' . '> txn --gone' '+ ' '+ put t 1' '+ end' . '> put c 1' .
restores_as 'rejected commands' 'put a 1;# not run: nonsense;# not run: put b 1 --gone;# not run: txn --gone;# not run: ;# not run: put t 1;# not run: end;put c 1'
keeps_journal "first of 3 errors: cannot run \`nonsense\`"
journal '> put a 1' . '> user add eve:secret --gone' .
restores_as 'a rejected command with a password' 'put a 1;# not run: user add ...'
keeps_journal 'unknown flag: --gone'

# What is saved must open again, so bytes that have no escape are rejected.
byte=$(printf '\344')
journal '> put a 1' . '> user add eve --interactive=false' "+ p$byte" . "> put b $byte" .
restores_as 'a password that is not UTF-8' 'put a 1;# not run: user add ...;put b "\xe4"'
keeps_journal 'expected UTF-8'

# A damaged line is reported, and the lines that continue it change no other command.
for damage in '\0\0put b 2' '\0\0\n+ x\n!' '.\0\0put b 2' 'put b 2'; do
	journal '> put a 1' .
	printf '%b\n' "$damage" '> put c 1' . >>"$state/journal-1"
	restores_as "after $damage" 'put a 1;put c 1'
	keeps_journal 'line 4 of the journal is damaged'
done

# Only the last command can have been running.  Only wait and step can come from a key.
journal '> put a 1' '> put b 1' '> put c 1' . '> user add eve:secret'
restores_as 'commands without their end marks' 'put a 1;put b 1;put c 1'
has "$work/err" "stopped before \`user add ...\`"
journal '> put a 1' . '> put b 1' . '> back' '~' . '> put c 1' .
restores_as 'a move that is marked as made by a key' 'put a 1;put c 1'

# The commands that were typed on a cluster which cannot be restored become comments.
for load in '< /missing.scope' '> new --from=missing.db'; do
	journal '> put a 1' . "$load" . '@ main 0 0' '> del a' . '> new' . '> put b 1' .
	restores_as "after $load" "put a 1;# not run: $(echo "$load" | sed 's/^> //; s/^</demo/');# not run: del a;new --etcd=3.4;put b 1"
	keeps_journal missing
done

# A typing error is journaled as one, so it is no error of the restore.
journal '> put a 1' .
mkfifo "$work/input"
"$ETCDSCOPE" --restore repl <"$work/input" >"$work/out" 2>&1 &
exec 3>"$work/input"
printf '%s\n' 'put b' 'put b 1 --gone' 'show nonsense' 'put c 1' "save $work/typed.scope" >&3
until [ -e "$work/typed.scope" ]; do sleep 0.05; done
kill -KILL $! && wait
exec 3>&-
has "$state"/journal-* "w $("$ETCDSCOPE" --version | cut -d ' ' -f 2)"
restores_as 'typing errors' 'put a 1;put c 1'
is 'status after typing errors' $status 0

# The name of the session's script has a newline.
odd="$work/two
lines.scope"
echo 'put a 1' >"$odd"
rm -rf "$state"
"$ETCDSCOPE" repl "$odd" <"$work/input" >"$work/out" 2>&1 &
exec 3>"$work/input"
printf '%s\n' 'goto end' 'put b 1' "save $work/odd.scope" >&3
until [ -e "$work/odd.scope" ]; do sleep 0.05; done
kill -KILL $! && wait
exec 3>&-
restores_as 'a script whose name has a newline' 'put a 1;put b 1'

# The script of the session was edited after the crash.
echo 'put a 2' >"$work/s.scope"
journal "< $work/s.scope" '| put a 1' .
echo "save $work/s.scope" | "$ETCDSCOPE" --restore repl >"$work/out" 2>"$work/err"
is 'an edited script' "$(cat "$work/s.scope")" 'put a 2'
finish
