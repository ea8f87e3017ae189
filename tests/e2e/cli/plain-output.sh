# --plain prints the output of every command that has run, however the line or the file ends.
. tests/e2e/cli/expect.inc
export XDG_STATE_HOME="$work/state"

plain() # LINE...
{
	printf '%s\n' "$@" | "$ETCDSCOPE" --plain >"$work/out" 2>&1
}

# The last command adds only its own message, after what the line prints without it.
plain 'put a 1; kill S1; get a'
alone=$(cat "$work/out")
has "$work/out" 'S1: down'
printf '%s\n' 'put a 1' 'kill S1' 'get a' 'ptu b 2' >"$work/typo.scope"

plain 'put a 1; kill S1; get a; quit'
is 'before quit' "$(cat "$work/out")" "$alone"
for line in "put a 1; kill S1; get a; save $work/missing/x" 'put a 1 && kill S1 && get a && goto x' \
	"source $work/typo.scope"; do
	plain "$line"
	is "$line" "$(sed '$d' "$work/out")" "$alone"
	is "the last line of $line" "$(tail -n 1 "$work/out")" "$(echo "$line" | "$ETCDSCOPE" repl 2>&1 >/dev/null)"
done

plain 'put a 1; get a; play'
is 'before a command of the screen' "$(grep -cx -e OK -e a -e 1 "$work/out")" 3

for last in quit play 'goto x'; do
	plain 'put a 1' "demo 2; $last"
	has "$work/out" 'Demo 2 '
	has "$work/out" 'Your 1 command is kept'
done

plain 'new --etcd=3.6 --members=1' 'member add S2 --peer-urls=http://127.0.0.1:22380' 'start S2' 'wait 10'
has "$work/out" 'S2: joining, term 0'
has "$work/out" 'S2: follower, term 2'
finish
