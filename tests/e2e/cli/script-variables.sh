#!/bin/sh
# The prompt inherits the variables of a script at its end.
# shellcheck disable=SC2016 # the program expands them
. tests/e2e/cli/expect.inc
solutions=$PWD/demos/exercises/solutions
cd "$work" || exit
export XDG_STATE_HOME="$work"

# Pipes the lines into the program, whose arguments are the words of $1.
piped()
{
	arguments=$1
	shift
	# shellcheck disable=SC2086
	printf '%s\n' "$@" | "$ETCDSCOPE" $arguments >out 2>err
}

printf '%s\n' KEY=/flag 'put a old' 'partition S3' 'put a new' 'export ETCDCTL_ENDPOINTS=S3' >f.scope
for way in 'repl f.scope:' 'repl:source f.scope' 'demo f.scope:goto end'; do
	piped "${way%:*}" "${way#*:}" 'get a --consistency=s' 'unset ETCDCTL_ENDPOINTS' 'put $KEY x' 'get / --prefix'
	grep -qx old out || complain "$way: the read did not go to S3"
	grep -qx /flag out || complain "$way: KEY is not set"
done

printf '%s\n' '#? One?' 'put a 1' '#? Two?' 'KEY=/late' 'export ETCDCTL_WRITE_OUT=json' 'put b 2' >lesson.scope
piped repl 'demo lesson.scope' next 'put $KEY x' 'get $ --prefix'
is 'a late assignment in step 1' "$(cat out)" 'OK
$KEY
x'

piped 'repl f.scope' 'unset ETCDCTL_ENDPOINTS' KEY=/mine back 'goto end' 'put $KEY x' 'get / --prefix --keys-only'
is 'a typed value, after reaching the end again' "$(grep / out)" /mine

piped repl 'demo lesson.scope' 'demo f.scope' 'goto end' 'unset ETCDCTL_ENDPOINTS' 'put $KEY x' 'get / --prefix'
is 'the variables of a replaced script' "$(grep -v -x OK out)" '/flag
x'

echo KEY=/flag >key.scope
echo 'export ETCDCTL_WRITE_OUT=json' >flag.scope
for line in 'source key.scope; put $KEY x' 'source flag.scope && put a x' 'demo f.scope; goto end; put $KEY x'; do
	piped repl "$line"
	is "$line" "$? $(grep -c OK out)" '2 0'
	has err 'move put to a line of its own'
done
piped repl 'source key.scope && put a 1' 'put $KEY x; put b 2'
is 'lines that miss no variable' "$? $(grep -c OK out)" '0 3'

# A script's ETCDCTL_ variables end with its lesson.  Its other variables stay, and so do the user's.
probe='X=${ETCDCTL_ENDPOINTS:-none}
unset ETCDCTL_ENDPOINTS
put probe $X
get probe'
endpoints_after() # lines
{
	piped repl "$@" "$probe"
	tail -1 out
}
printf '%s\n' '#? One?' 'put a 1' '#? Two?' KEY=/flag 'export ETCDCTL_ENDPOINTS=S3' 'put a 2' >ends.scope
for given in 'demo ends.scope; goto end' 'source ends.scope'; do
	for next in new 'new --etcd=3.6' 'demo 1' 'demo lesson.scope' 'exercise 14' 'demo e14'; do
		# An exercise may forbid the probe, so X carries the value past another `new`.
		is "$given, and $next" "$(endpoints_after "$given" "$next" 'X=${ETCDCTL_ENDPOINTS:-none}' new 'ETCDCTL_ENDPOINTS=$X')" none
	done
	for next in 'goto 0' 'put b 1; undo' 'new --members=x' 'new --help' 'demo missing.scope' exercise 'source key.scope'; do
		is "$given, and $next" "$(endpoints_after "$given" "$next")" S3
	done
	for next in 'export ETCDCTL_ENDPOINTS=S3' 'export ETCDCTL_ENDPOINTS' 'new; export ETCDCTL_ENDPOINTS=S3'; do
		is "$given, and $next" "$(endpoints_after "$given" "$next" new 'demo 1' new)" S3
	done
	for next in new 'demo 1' 'source ends.scope; new' 'source ends.scope; source ends.scope; new'; do
		is "an export, $given, and $next" "$(endpoints_after 'export ETCDCTL_ENDPOINTS=S2' "$given" 'get a' "$next")" S2
	done
	is "an export, and $given" "$(endpoints_after 'export ETCDCTL_ENDPOINTS=S2' "$given")" S3
	is "an export, $given, and unset" \
		"$(endpoints_after 'export ETCDCTL_ENDPOINTS=S2' "$given" 'unset ETCDCTL_ENDPOINTS' 'source ends.scope' new)" none
	is "$given, and a variable for one command" "$(endpoints_after "$given" 'ETCDCTL_ENDPOINTS=S2 get a' new)" none
	piped repl "$given" new 'put $KEY x' 'get / --prefix'
	has out /flag
	piped repl "$given" 'new; put a 1'
	has err 'move put to a line of its own'
done
for lesson in 1 ends.scope; do
	is "an export after demo $lesson" "$(endpoints_after "demo $lesson" new 'export ETCDCTL_ENDPOINTS=S2' new)" S2
done
is 'a lesson that was left early' "$(endpoints_after 'demo ends.scope' next new 'put b 1')" none
solution=$(grep -v -e '^[#|]' "$solutions"/14-*.scope)
piped repl 'demo ends.scope' 'goto end' "$solution"
has out 'Solved'

kill_after() # lines
{
	rm -f lines done.scope
	mkfifo lines
	"$ETCDSCOPE" repl <lines >/dev/null 2>&1 &
	exec 3>lines
	printf '%s\n' "$@" 'save done.scope' >&3
	until [ -s done.scope ] || ! kill -0 $!; do sleep 0.05; done
	kill -9 $!
	wait $! 2>/dev/null
	exec 3>&-
}

# Kills a session after its lines, and prints the key that $KEY names in the restored one.
restored_key()
{
	kill_after "$@"
	piped '--restore repl' 'unset ETCDCTL_ENDPOINTS' 'put $KEY x' 'get / --prefix --keys-only'
	grep / out
}
is 'restored after source' "$(restored_key 'source f.scope')" /flag
is 'restored after demo' "$(restored_key 'demo f.scope' 'goto end')" /flag
is 'restored after an assignment' "$(restored_key 'demo f.scope' 'goto end' KEY=/mine)" /mine

restores() # wanted endpoints, a line for the restored session, the lines before the kill
{
	wanted=$1 line=$2
	shift 2
	kill_after "$@"
	piped '--restore repl' "$line" "$probe"
	is "restored after $*, and $line" "$(tail -1 out)" "$wanted"
}
for given in 'demo ends.scope; goto end' 'source ends.scope'; do
	restores S3 version "$given" 'put b 1'
	restores none new "$given" 'put b 1'
	restores none version "$given" new
	restores none version "$given" 'demo 1'
	restores S3 new "$given" 'export ETCDCTL_ENDPOINTS=S3'
	restores S2 new 'export ETCDCTL_ENDPOINTS=S2' "$given" 'put b 1'
	restores S2 version 'export ETCDCTL_ENDPOINTS=S2' "$given" 'put b 1' new
done
finish
