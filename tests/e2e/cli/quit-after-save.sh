# At a terminal, `quit` keeps a copy of the typed commands and says so, unless all of them are saved.
. tests/e2e/cli/expect.inc
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
on_terminal=$PWD/tests/e2e/cli/on-terminal

copies() # COUNT COMMAND...: after these commands, quit makes and reports COUNT copies
{
	count=$1
	shift
	cd "$(mktemp -d "$work/session.XXXXXX")" || exit 1
	printf '%s\n' "$@" quit | XDG_STATE_HOME=$PWD "$on_terminal" "$ETCDSCOPE" repl >out
	is "messages after: $*" "$(grep -c 'kept: `etcdscope' out)" "$count"
	is "copies after: $*" "$(find . -name work-1.scope | wc -l)" "$count"
}

copies 0 'put a 1' 'save a.scope'
copies 0 'put a 1' 'export a.scope'
copies 0 'put a 1' 'put a 2' 'save a.scope' back
copies 0 'put a 1' 'put a 2' back 'put a 3' 'save a.scope --all'
copies 0 'demo 1' next 'put a 1' 'save a.scope'
copies 1 'put a 1'
copies 1 'put a 1' 'save a.scope' 'put a 2'
copies 1 'put a 1' 'save /dev/null'
copies 1 'put a 1' 'save missing/a.scope'
# The second branch, of the same size, replaces the first in the file.
copies 1 'put a 1' 'put a 2' 'save a.scope' back 'put a 3' 'save a.scope'
finish
