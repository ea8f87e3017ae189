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
journal '> user add bob' '+ ' . '> put a \ # c' . '> put a 1' .
try --restore repl
has "$work/err" 'restored 3 commands'
journal '> user add u --interactive=false' .
echo "save $work/u.scope" | "$ETCDSCOPE" --restore repl >"$work/out" 2>"$work/err"
try run --verify "$work/u.scope"
is 'a script with a restored empty password' $status 0

# Release 0.5.0 began a branch for a refused edit, here in the middle of a put.  SPACE then stepped in that branch.
journal 'v 2' '* branches' '> put a 1' . '@ main 0 3' '> edit 1 get a' ! '> step' '~' .
try --restore repl
is 'status after a refused edit' $status 0
has "$work/err" 'restored 2 commands'

# The script of the session was edited after the crash.
echo 'put a 2' >"$work/s.scope"
journal "< $work/s.scope" '| put a 1' .
echo "save $work/s.scope" | "$ETCDSCOPE" --restore repl >"$work/out" 2>"$work/err"
is 'an edited script' "$(cat "$work/s.scope")" 'put a 2'
finish
