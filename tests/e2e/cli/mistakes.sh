# A mistake that is not an error gets a warning, and changes neither the output nor the exit status.
. tests/e2e/cli/expect.inc
export XDG_STATE_HOME="$work"

feed() # mode, lines...
{
	mode=$1
	shift
	printf '%s\n' "$@" >"$work/s.scope"
	# shellcheck disable=SC2086
	"$ETCDSCOPE" $mode <"$work/s.scope" >"$work/out" 2>"$work/err"
	is "status of $*" $? "$expected_status"
}
expected_status=0

rejected() # like feed, for lines of which one is an error
{
	expected_status=2
	feed "$@"
	expected_status=0
}

for mode in repl 'run -'; do
	feed "$mode" 'put a hello world' 'get a --print-value-only'
	is 'extra word' "$(tr '\n' ' ' <"$work/out")" 'OK hello '
	has "$work/err" 'warning: put stores only the first word'
	feed "$mode" 'put a "hello world" --lease 0 -w simple'
	is 'warnings of a correct put' "$(cat "$work/err")" ''
	feed "$mode" 'pause S2' 'get a --endpoints=S2' 'resume S2' 'put a 1 --endpoints=S2'
	is 'pause and resume' "$(tr '\n' ' ' <"$work/out")" 'Error: context deadline exceeded OK '
done
feed repl 'theme blue'
has "$work/err" 'warning: theme has no effect without the screen'
feed repl etcdctl
has "$work/err" 'etcdctl needs a command'
feed repl 'put a 1' 'put a 2' back next 'get a --print-value-only'
is 'next without the screen' "$(tail -n 1 "$work/out")" 2
rejected 'run -' 'put a 1' 'kill S9'
has "$work/err" ':2: warning: this command was rejected'

# At a terminal, etcdctl's own usage errors are followed by a hint.
printf '%s\n' 'put a' 'etcdctl get a --prefx' quit | python3 -c '
import os, pty, sys
pid, terminal = pty.fork()
if pid == 0:
    os.execve(sys.argv[1], [sys.argv[1], "repl"], dict(os.environ, TERM="dumb"))
os.write(terminal, sys.stdin.buffer.read())
try:
    while data := os.read(terminal, 4096):
        sys.stdout.buffer.write(data)
except OSError:
    pass' "$ETCDSCOPE" >"$work/out"
has "$work/out" 'Usage: put [options] <key> <value>'
has "$work/out" 'Did you mean --prefix?'

echo 'txn then put a 1; put b 2' | "$ETCDSCOPE" repl >"$work/out" 2>&1
has "$work/out" 'the next write would ignore its condition'

rejected repl 'txn else put a 1' 'put b 1'
has "$work/out" 'unexpected "else"'
is 'the line after txn else' "$(tail -n 1 "$work/out")" OK
for flag in --prev-kv --lease=0 '--lease 0'; do
	rejected repl "txn then put a hello $flag world"
	has "$work/out" 'unexpected "world"'
done
feed repl 'txn then put --lease 0 a 1 put b 2' 'get a c --print-value-only'
is 'a flag before the key' "$(tail -n 2 "$work/out" | tr '\n' ' ')" '1 2 '
feed repl 'member remove S9'
has "$work/out" 'Error: bad member ID arg'
has "$work/out" 'note: type the ID of a member'
feed repl 'watch ключ' 'watch "a\x1b"' jobs
has "$work/out" 'watch ключ'
has "$work/out" 'watch "a\x1b"'
finish
