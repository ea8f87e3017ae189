#!/bin/sh
# No other member responds for a container or host, where the member matters.
. tests/e2e/cli/expect.inc
cd "$work" || exit
export XDG_STATE_HOME="$work"

ways='run pipe repl-pipe source transcript demo'
cure='use --endpoints=MEMBER; the members are called S1, S2 and so on'

run_way() # way; runs f.scope, and leaves $status and all output in `out`
{
	case $1 in
	run) "$ETCDSCOPE" run f.scope ;;
	pipe) sed '' f.scope | "$ETCDSCOPE" run - ;;
	repl-pipe) "$ETCDSCOPE" repl <f.scope ;;
	source) echo 'source f.scope' | "$ETCDSCOPE" repl ;;
	transcript) "$ETCDSCOPE" run --transcript f.scope ;;
	demo) echo 'goto end' | "$ETCDSCOPE" demo f.scope ;;
	esac >out 2>&1
	status=$?
}

rejects() # first line, second line, cause
{
	printf '%s\n' 'new --etcd=3.6' "$1" "$2" >f.scope
	for way in $ways; do
		run_way "$way"
		is "$way of $1; $2" "$status $(grep -c "$3: $cure" out) $(grep -c -e healthy -e Finished -e OK -e ignored out)" '2 1 0'
	done
}

accepts() # first line, second line, text of the response
{
	printf '%s\n' 'new --etcd=3.6' "$1" "$2" >f.scope
	for way in $ways; do
		run_way "$way"
		is "$way of $1; $2" "$status $(grep -c 'does not choose' out)" '0 0'
		has out "$3"
	done
}

docker='docker exec etcd3 etcdctl'
for line in "$docker put k v" "\$ sudo $docker put k v" 'ssh n3 "etcdctl put k v"' "$docker --endpoints localhost:2379 put k v" \
	'kubectl exec etcd-cp3 -- etcdctl --endpoints=127.0.0.1:2379 endpoint health' "$docker endpoint health --cluster=false" \
	'docker exec -e ETCDCTL_ENDPOINTS=https://127.0.0.1:2379 etcd3 etcdctl endpoint health'; do
	rejects 'kill S3' "$line" 'a fault is in force'
done
rejects 'partition S1' "$docker endpoint status" 'a fault is in force'
for command in defrag 'endpoint status' 'endpoint hashkv'; do
	rejects 'wait 1' "$docker $command" "$command acts on one"
	accepts 'wait 1' "$docker $command --cluster" :32379
	accepts 'wait 1' "$docker --endpoints=S3 $command" S3
	accepts 'new --members=1' "$docker $command" :2379
done

accepts 'wait 1' "$docker put k v" OK
accepts 'put k value' "$docker get k" value
accepts 'wait 1' "$docker endpoint health" 'is healthy'
accepts 'wait 1' 'kubectl exec etcd-cp1 -- etcdctl --endpoints=https://127.0.0.1:2379 endpoint status' 3.6.14
accepts 'kill S3; restart S3' "$docker put k v" OK
accepts 'kill S3' "$docker --endpoints=S1 put k v" OK
accepts 'kill S3' "$docker --endpoints=127.0.0.1:22379 put k v" OK
accepts 'kill S3' "$docker --endpoints=127.0.0.1:22379,127.0.0.1:2379 put k v" OK
accepts 'kill S3' "$docker endpoint health --cluster" 'is unhealthy'
accepts 'kill S3' "$docker version" 3.6.14
accepts 'kill S3' "$docker defrag --help" 'defragment all members'
accepts 'kill S3' 'etcdctl --endpoints=127.0.0.1:2379 put k v' OK

# A member that has exited by itself counts, although the fault that caused it has ended.
exited='disk S3 --full; put b @repeat(100000,x) | head -0; wait 1; disk S3 --full=false'
rejects "$exited" "$docker put k v" 'a fault is in force'
accepts "$exited; restart S3" "$docker put k v" OK

# A member that has yet to start does not count.
accepts 'wait 6; member add S4 --learner --peer-urls=http://127.0.0.1:42380' "$docker put k v" OK

# A fault that has ended does not count.
accepts 'kill S3; disk S3 --cut-tail=3; restart S3' "$docker put k v" OK
accepts 'snapshot save b.db; kill S1 S2 S3; etcdutl snapshot restore b.db --data-dir=d; start S1 --data-dir=d' "$docker put k v" OK

# The first line is judged too.
echo "$docker defrag" >f.scope
for way in $ways; do
	run_way "$way"
	is "$way of the first line" "$status $(grep -c "defrag acts on one: $cure" out)" '2 1'
done

# So are the set-up of an exercise, and a solution.
printf '%s\n' '# A container' '#! exercise host make' 'kill S3' "$docker put k v" '#? Write a.' '#! allow put' '#! goal a is 1.' '#!   probe get a -> a 1' >exercise.scope
try demo exercise.scope
is 'an exercise' "$status $(grep -c "exercise.scope:4: .*$cure" err)" '2 1'
sed /docker/d exercise.scope >host.scope
printf '%s\n' 'exercise host' "$docker put a 1" >solution.scope
mkdir exercises && mv host.scope exercises
try run --grade --exercises=exercises solution.scope
has out "$cure"

# --update rejects the line too, and leaves the file as it is.
printf '%s\n' 'kill S3' "$docker put k v" >f.scope
try run --update f.scope
is '--update' "$status $(wc -l <f.scope)" '2 2'
has err "f.scope:2: a container or host"

# A recording of this release is no exception.
printf '%s\n' 'kill S3' 'put k v' >recorded.scope
try run --update recorded.scope
sed "s/^put/$docker put/" recorded.scope >f.scope
for way in $ways; do
	run_way "$way"
	is "$way of a recording" "$status $(grep -c "$cure" out)" '2 1'
done
try run --verify f.scope
is '--verify of a recording' "$status $(grep -c "f.scope:3: .*$cure" err)" '2 1'

# What an earlier release has stored runs as it did, with a note.  `save` leaves the container out.
printf '%s\n' 'kill S3' "$docker put k v" '| OK' '# recorded by etcdscope 1.0.23' >f.scope
for way in run source transcript demo; do
	run_way $way
	is "$way of an earlier recording" "$status $(grep -c OK out)" '0 1'
	has out 'the container or host in line 2 is ignored'
done
printf '%s\n' 'demo f.scope' 'save opened.scope' | "$ETCDSCOPE" repl >out 2>&1
printf '%s\n' 'source f.scope' 'save sourced.scope' | "$ETCDSCOPE" repl >out 2>&1
try run --verify f.scope opened.scope sourced.scope
is 'the recordings' "$status $(cat out)" '0 3 passed, 0 failed'
cp f.scope updated.scope
try run --update updated.scope
is '--update of an earlier recording' "$status $(grep -c "updated.scope:2: .*$cure" err)" '2 1'
cmp -s f.scope updated.scope || complain '--update has changed the file that it rejected'

serve() # arguments; prints the exit status, and leaves all output in `out`
{
	printf '%s\n' 'get k' quit | "$ETCDSCOPE" serve --listen=127.0.0.1:0,127.0.0.1:0,127.0.0.1:0 "$@" >out 2>&1
	echo $?
}

# `serve SCRIPT` does the same, if this build can serve.
if [ "$(serve)" = 0 ]; then
	is 'serve of a recording' "$(serve f.scope) $(grep -c '^v$' out)" '0 1'
	head -n 2 f.scope >written.scope
	is 'serve of a script' "$(serve written.scope) $(grep -c "written.scope:2: .*$cure" out)" '2 1'
fi

finish
