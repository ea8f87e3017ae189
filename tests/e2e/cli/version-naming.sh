#!/bin/sh
# Every mode runs etcd 3.6 by default, and whatever writes a script names its version.
# shellcheck source=tests/e2e/cli/expect.inc
. tests/e2e/cli/expect.inc
cd "$work" || exit

commands() { grep -v -e '^|' -e '^# recorded by' "$1" | tr '\n' ,; }
repl() { printf '%s\n' "$@" | "$ETCDSCOPE" repl >out 2>&1; }

updates() # EXPECTED LINE...
{
	expected=$1
	shift
	printf '%s\n' "$@" >f.scope
	for round in 1 2; do
		try run --update f.scope
		is "update $round of $*" "$status $(commands f.scope)" "0 $expected"
	done
	try run --verify=all f.scope
	is "--verify of $*" $status 0
}

for mode in 'run -' repl; do
	# shellcheck disable=SC2086
	is "the default of $mode" "$(echo 'set etcd' | "$ETCDSCOPE" $mode)" 3.6
done

updates '# Title,set etcd 3.6,put a 1,new --etcd=3.6 5,' '# Title' 'put a 1' 'new 5'
updates 'set etcd 3.6,#? Why?,put a 1,' '#? Why?' 'put a 1'
updates 'set members 1,set etcd 3.5,put a 1,new --etcd 3.4,' 'set members 1' 'set etcd 3.5' 'put a 1' 'new --etcd 3.4'
updates 'set etcd 3.6,put a "; new" && new --etcd=3.6; put new new # new,' 'put a "; new" && new; put new new # new'
updates 'exercise swap --etcd=3.6,get /primary,' 'exercise swap' 'get /primary'
updates 'set etcd 3.6,put a 1; show screen,' 'put a 1; show screen'
# Here `new` is a value, and the first line is prose.
updates 'Put a key first.,$ set etcd 3.6,$ etcdctl put a new,$ etcdctl get a --print-value-only,new,' \
	'Put a key first.' '$ etcdctl put a new' '$ etcdctl get a --print-value-only' new

printf '%s\n' 'put a 1' 'ptu b 2' >f.scope
try run --update f.scope
has err 'f.scope:2:'

repl 'record r.scope' '# Title' 'put a 1' 'new --members=5' 'save s.scope' share
for file in r s; do is $file.scope "$(commands $file.scope)" '# Title,set etcd 3.6,put a 1,new --etcd=3.6 --members=5,'; done
has out 'new --etcd=3.6 --members=5'

repl 'put b 1' 'set etcd 3.5' 'source s.scope'
is 'the errors in a running cluster' "$(grep Error out)" 'Error: etcd cannot change in a running cluster: type `new --etcd=3.5`'

# Saving over a script that names no version loses nothing, so it needs no copy.
printf '%s\n' 'put a 1' new >own.scope
repl 'demo own.scope' 'save own.scope'
is 'the saved script' "$(ls own*) $(commands own.scope)" 'own.scope set etcd 3.6,put a 1,new --etcd=3.6,'

for version in 3.5 3.6; do
	repl "exercise counter --etcd=$version" 'put /counter 1' submit
	has out "set etcd $version"
done
repl 'exercise swap --etcd=3.3'
has out 'invalid argument "--etcd=3.3" for exercise: expected --etcd=3.4|'

repl 'help snapshot-count' 'set snapshot-count'
is 'the default of snapshot-count' "$(sed -n 's/^ *Default: //p' out)" "$(tail -n 1 out)"
repl 'new --etcd=3.4' set
! grep snapshot-count out || complain 'snapshot-count has the default of 3.4, and is listed as changed'
finish
