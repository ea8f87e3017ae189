# What a new user tries leads somewhere, and loses nothing.
. tests/e2e/cli/expect.inc
XDG_STATE_HOME=$work/state
export XDG_STATE_HOME

talk() # lines as printf's %b has them, options
{
	lines=$1
	shift
	printf '%b\n' "$lines" | "$ETCDSCOPE" repl "$@" >"$work/out" 2>&1
}

# A demo runs on the cluster that its text tells of, also behind a `new` of its own.
for demo in 1 10 11; do
	talk "demo $demo\ngoto 1\nstepping off\nmember list" --members=5
	is "members of demo $demo" "$(grep -c ', started, ' "$work/out")" 3
	has "$work/out" '`new` gives you 5'
done
"$ETCDSCOPE" demo 1 --members=5 </dev/null >/dev/null 2>"$work/out"
has "$work/out" '`new` gives you 5'

# Work is kept though the home cannot be written.
(XDG_STATE_HOME=/dev/null TMPDIR=$work && export TMPDIR && talk 'put mine 1\ndemo 2')
has "$work/out" "source $work/etcdscope-"
has "$work"/etcdscope-*/work-1.scope 'put mine 1'

talk "record $work/r.scope\nput a 1\nrecord stop\nrecord off"
has "$work/out" 'nothing is being recorded'

talk 'help script\nhelp stale'
has "$work/out" 'man ./man/etcdscope-script.5'
has "$work/out" 'A serializable read'
talk undo
has "$work/out" 'already at the start'

try --motion=fast
is 'status of --motion=fast' $status 2
has "$work/err" auto
# `run DIR` would not read a script whose name has no extension.
for command in save record; do
	printf '%s\n' 'put a 1' "$command $work/bare-$command" | "$ETCDSCOPE" repl >"$work/out" 2>&1
	has "$work/out" 'reads only *.scope'
	has "$work/bare-$command" 'put a 1'
	printf '%s\n' 'put a 1' "$command $work/$command.txt" | "$ETCDSCOPE" repl >"$work/out" 2>&1
	is "$command with an extension" "$(grep -c warning "$work/out")" 0
done

finish
