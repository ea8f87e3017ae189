#!/bin/sh
# No other member responds for a container or host, where the member matters.
. tests/e2e/cli/expect.inc
cd "$work" || exit
export XDG_STATE_HOME="$work"

ways='run pipe repl-pipe source transcript'
cure='use --endpoints=MEMBER; the members are called S1, S2 and so on'

run_way() # way; runs f.scope, and leaves $status and all output in `out`
{
	case $1 in
	run) "$ETCDSCOPE" run f.scope ;;
	pipe) sed '' f.scope | "$ETCDSCOPE" run - ;;
	repl-pipe) "$ETCDSCOPE" repl <f.scope ;;
	source) echo 'source f.scope' | "$ETCDSCOPE" repl ;;
	transcript) "$ETCDSCOPE" run --transcript f.scope ;;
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

# --update rejects the line too, and leaves the file as it is.
printf '%s\n' 'kill S3' "$docker put k v" >f.scope
try run --update f.scope
is '--update' "$status $(wc -l <f.scope)" '2 2'
has err "f.scope:2: a container or host"

# A recording runs as it did, with a note, also after --update.
printf '%s\n' '| OK' '# recorded by etcdscope 1.0.22' >>f.scope
for way in run source transcript; do
	run_way $way
	is "$way of a recording" "$status $(grep -c OK out)" '0 1'
	has out 'the container or host in line 2 is ignored'
done
sed 's/| OK/| stale/' f.scope >stale.scope
try run --update stale.scope
try run --verify f.scope stale.scope
is 'the recordings' "$status $(cat out)" '0 2 passed, 0 failed'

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
