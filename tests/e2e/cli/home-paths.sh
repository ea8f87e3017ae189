# A leading ~/ names the home directory, and gives a script no further rights.
. tests/e2e/cli/expect.inc
solution=$(cat demos/exercises/solutions/*swap.scope)
cd "$work" && mkdir home cwd && cd cwd || exit 1
HOME=$work/home XDG_STATE_HOME=$work/state
export HOME XDG_STATE_HOME

typed() # LINE...
{
	printf '%s\n' "$@" | "$ETCDSCOPE" repl >"$work/out" 2>&1
	status=$?
}

typed 'record ~/r.scope' 'put a 1' 'put a 2' back 'put a 3' 'save ~/s.scope --all' 'export ~/e.txt'
is 'the files' "$(cd "$HOME" && echo *)" 'e.txt r-1.scope r.scope s-main.scope s.scope'
for lines in 'source ~/s.scope' 'demo ~/s.scope; goto end'; do
	typed "$lines" 'get a --print-value-only'
	is "$lines" "$status $(tail -n 1 "$work/out")" '0 3'
done
for command in save record; do
	typed "$command ~"
	has "$work/out" "$HOME/ is not a file"
done
typed 'save ~x.scope'
is 'a name that only begins with a tilde' "$(ls)" '~x.scope'

# A restore finds the script again.
mkdir -p "$XDG_STATE_HOME/etcdscope"
echo 'put a 1' >"$HOME/one.scope"
printf '%s\n' 'etcdscope journal 1' '> demo ~/one.scope' '| put a 0' . >"$XDG_STATE_HOME/etcdscope/journal-1"
try repl --restore
has "$work/err" "$HOME/one.scope has changed"

echo mine >"$HOME/notes.txt"
rejected() # LINE MESSAGE: neither source nor run lets a script write with that line
{
	printf '%s\n' 'put a 1' "$1" >script.scope
	typed 'source script.scope'
	has "$work/out" "$2"
	try run script.scope
	is "run of $1" $status 2
}
before=$(ls -A "$HOME")
for command in save record export; do
	rejected "$command ~/notes.txt --force" "a script may not replace $HOME/notes.txt"
	rejected "$command ~/.profile" "a script may not create $HOME/.profile"
done
printf '%s\n' 'exercise swap' 'save ~/new.scope' >early.scope
printf '%s\n' "$solution" 'save ~/new.scope' 'record ~/notes.txt --force' 'export ~/new.txt' >late.scope
try run --grade early.scope late.scope
has "$work/out" '1 passed, 0 failed, 1 rejected'
is 'the home directory' "$(ls -A "$HOME") $(cat "$HOME/notes.txt")" "$before mine"
finish
