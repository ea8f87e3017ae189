# The prompt without a terminal: no prompt, no colours; nothing is lost when it is killed.
. tests/e2e/cli/expect.inc
XDG_STATE_HOME=$work/state
export XDG_STATE_HOME

talk() # lines as printf wants them, arguments...
{
	printf "$1" >"$work/lines"
	shift
	"$ETCDSCOPE" repl "$@" <"$work/lines" >"$work/out" 2>"$work/err"
	status=$?
}

talk 'put a 1\nget a\ntxn\nmod("a") = "2"\n\nput a 2\n\n\nend\nback\nget a\n'
is 'status' $status 0
is 'output' "$(cat "$work/out")" 'OK
a
1
SUCCESS

OK
a
1'
is 'journals after a good end' "$(ls "$work/state/etcdscope")" ''
talk 'put a 1\nquit\nput b 1\n'
is 'output up to quit' "$(cat "$work/out")" OK
talk 'put a 1\npit\nget a\n'
is 'status after a wrong line' $status 2
is 'output around a wrong line' "$(cat "$work/out")" 'OK
a
1'
has "$work/err" 'pit'

talk 'txn\n\nput a 2\n\n\nend \n'
is 'a space after the end of a transaction' "$status $(cat "$work/err")" '0 '

# The input ends in a transaction: as in a script, that is a mistake.
talk 'put a 1\ntxn\nput a 2\n'
is 'status of an open transaction' $status 2
has "$work/err" 'the command is not finished: expected a line `end` after the block'
is 'output before an open transaction' "$(cat "$work/out")" OK

# No number of steps that nobody can stop.
talk 'continue 4294967296\n'
is 'status of continue N' $status 2
has "$work/err" 'invalid arguments: expected `continue`'

mkfifo "$work/in"
# Killed in the middle of a command: --restore brings back what was before, and names it.
"$ETCDSCOPE" repl <"$work/in" >"$work/out" 2>"$work/err" &
pid=$!
exec 3>"$work/in"
printf 'put a 1\nput a 2\nwait 1000000000\n' >&3
sleep 1
kill -KILL $pid
wait $pid 2>/dev/null
exec 3>&-
is 'journals after a crash' "$(ls "$work/state/etcdscope" | wc -l)" 1
talk 'get a\n' --restore
is 'after the restore' "$(cat "$work/out")" 'a
2'
has "$work/err" 'restored 2 commands of the session journal-'
has "$work/err" '; stopped before `wait 1000000000`, which never ended'
is 'files after the restore' "$(ls "$work/state/etcdscope")" work-1.scope
has "$work/err" 'work-1.scope` opens them again'

# A saved script runs to the same bytes.
talk 'new --members=5\nwatch a\nput a "x y"\nput a 2\nsave '"$work/s.scope"'\n'
is 'status of save' $status 0
try run --verify "$work/s.scope"
is 'a saved script' "$(cat "$work/out")" '1 passed, 0 failed'
# The first line of what etcdctl 3.4.23 and 3.5.16 print.
for line in 'set a b' 'kill S1' 'save x.scope'; do
	talk "etcdctl --endpoints S1 $line\n"
	has "$work/err" "unknown command \"${line%% *}\" for \"etcdctl\""
	is 'in plain mode' "$(echo "etcdctl $line" | "$ETCDSCOPE" --plain 2>&1 >/dev/null | grep -c '^unknown command')" 1
done

talk '\357\273\277put a 1\n'
is 'a byte order mark' "$status $(cat "$work/out")" '0 OK'
talk '\377\376p\0u\0t\0 \0a\0 \0001\0\n\0g\0e\0t\0 \0a\0\n\0'
is 'UTF-16' "$status $(wc -l <"$work/err")" '2 1'
has "$work/err" 'line 1 of standard input has an invalid encoding'

talk "A=x\n$(yes 'A=$A$A' | head -n 34)\n"
is 'status of a variable that doubles' $status 2
has "$work/err" 'the variables in this line are too long'

talk "user add bob\n| x\n| x\nuser add al\n~ y\n~ y\nsave $work/p.scope\n"
try run --verify "$work/p.scope"
is 'passwords that look like output' "$(cat "$work/out")" '1 passed, 0 failed'
try run "$work/p.scope"
has "$work/out" 'User al created'

printf 'demo 1\n&\n' | "$ETCDSCOPE" --plain >"$work/out"
is 'status of a lone & in a demo' $? 0

printf '%s\n' 'put a 1' "say 'Look.'" "ask 'Why?'" 'put b 2' "save $work/told.scope" | "$ETCDSCOPE" --plain >"$work/out"
is 'say and ask in plain mode' "$(grep -c 'only on the screen' "$work/out")" 0
has "$work/told.scope" '# Look.'
has "$work/told.scope" '#? Why?'

# Both once read outside their memory, which only the sanitizers show.
talk 'kube on --etcd-servers-overrides=/events#E1\nkill apiserver-1\nkubectl get --raw /readyz\n'
has "$work/out" 'The connection to the server 127.0.0.1:6443 was refused'
talk 'put a 1\ndeleted --exclude=x\n'
has "$work/out" 'unknown kind "x"'

# A notice does not end a sourced script.
printf 'demo 1\ncontinue\nput z 1\n' >"$work/notice.scope"
talk "put a 1\nsource $work/notice.scope\nhistory\n"
is 'source after a notice' "$status $(grep -c 'put z 1' "$work/out")" '0 1'
has "$work/err" 'Your 1 command is kept: to return to it,'
finish
