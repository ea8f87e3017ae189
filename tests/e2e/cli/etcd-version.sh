# A version chosen at a terminal is remembered and recorded; demos, scripts and pipes stay on the default.
. tests/e2e/cli/expect.inc
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
export XDG_CONFIG_HOME="$work/config" XDG_STATE_HOME="$work/state"

at_terminal()
{
	printf '%s\n' "$@" quit | TERM=dumb tests/e2e/cli/on-terminal "$ETCDSCOPE" repl >"$work/out"
}

at_terminal 'put a 1' version "save $work/default.scope"
has "$work/out" 'etcdctl version: 3.6.14'
has "$work/default.scope" 'set etcd 3.6'

at_terminal 'set etcd 3.5'
has "$work/out" 'etcd 3.5, also in later sessions'
at_terminal 'put a 1' 'new --members=1' version "save $work/saved.scope"
has "$work/out" 'etcdctl version: 3.5.16'
has "$work/saved.scope" 'set etcd 3.5'
has "$work/saved.scope" 'new --etcd=3.5 --members=1'

at_terminal 'demo 2' version
has "$work/out" 'etcdctl version: 3.6.14'
for mode in repl 'run -'; do
	echo version | "$ETCDSCOPE" $mode >"$work/out" 2>&1
	has "$work/out" 'etcdctl version: 3.6.14'
done

at_terminal "record $work/recorded.scope" 'set etcd 3.4' 'record off'
has "$work/recorded.scope" 'set etcd 3.4'

# The journal of a session that moved under 3.6, chose 3.4, and was killed.
printf '%s\n' 'etcdscope journal 1' '= start-etcd 3.6' '@ main 1 0' '= start-etcd 3.4' '> put a kept' . \
	>"$work/state/etcdscope/journal-1"
echo 'get a' | "$ETCDSCOPE" repl --restore=journal-1 >"$work/out" 2>"$work/err"
has "$work/out" kept

at_terminal 'new --etcd=3.6' 'show screen'
has "$work/out" 'etcd 3.6  clock'
finish
