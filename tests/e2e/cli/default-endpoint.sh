#!/bin/sh
# Without --endpoints, a command names the address of the member that it asked: its output is that of the same command with
# that address as --endpoints.
# shellcheck source=tests/e2e/cli/expect.inc
. tests/e2e/cli/expect.inc

S1=127.0.0.1:2379 S2=127.0.0.1:22379 S3=127.0.0.1:32379

asks() # ADDRESS SET-UP COMMAND...
{
	address=$1 setup=$2
	shift 2
	for command in "$@"; do
		for version in 3.4 3.5 3.6 3.7; do
			printf '%s\n' "new --etcd=$version" "$setup" "$command"
			printf '%s\n' "new --etcd=$version" "$setup" "$command --endpoints=$address" >&3
		done
	done >"$work/default" 3>"$work/given"
	"$ETCDSCOPE" repl <"$work/default" >"$work/out" 2>&1
	"$ETCDSCOPE" repl <"$work/given" >"$work/expected" 2>&1
	has "$work/expected" "$address"
	is "$* after $setup" "$(cat "$work/out")" "$(cat "$work/expected")"
}

# S1 is etcdctl's default, and stays the endpoint of these two while it knows a leader.
asks_for_health() { asks "$1" "$2" 'endpoint health' 'endpoint health -w json' 'endpoint hashkv'; }
asks_for_status() { asks "$1" "$2" 'endpoint status' 'endpoint status -w table' defrag; }

asks_for_health $S1 'put k v'
asks_for_status $S1 'put k v'
asks_for_health $S1 'move-leader S2'
asks_for_status $S2 'move-leader S2'
asks_for_health $S2 'kill S1'
asks_for_status $S2 'kill S1'
asks_for_health $S2 'pause S1; wait 3'
asks_for_health $S2 'partition S1; wait 5'
asks_for_health $S1 'move-leader S2; partition S1'
asks_for_health $S3 'kill S1 S2'
asks_for_health $S3 'set endpoint S3'
asks_for_status $S3 'set endpoint S3'
asks $S3 'set endpoint S3' 'move-leader S2'

# The login goes to the same member.
auth='user add root:p; move-leader S2; auth enable'
asks $S1 "$auth" 'endpoint health --user=root:p' 'endpoint health --user=root:wrong'
asks $S1 "$auth; net client S2 --delay=3s" 'endpoint health --user=root:p' 'endpoint hashkv --user=root:p'
asks $S2 "$auth; kill S1" 'endpoint health --user=root:p' 'endpoint health --user=root:wrong'

# kine has S1's address.
asks $S1 'set store kine' 'endpoint health' 'endpoint status'
finish
