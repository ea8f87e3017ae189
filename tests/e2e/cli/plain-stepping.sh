# --plain and `why` explain a command that `step` continues, or that is blocked.
. tests/e2e/cli/expect.inc

tells() # TEXT COMMAND...
{
	text=$1
	shift
	printf '%s\n' "$@" | "$ETCDSCOPE" --plain >"$work/out" 2>&1
	has "$work/out" "$text"
}

tells 'S3 was down' 'kill S3' 'stepping on' 'endpoint health --cluster' 'step command'
tells 'The write is lost' 'kill S1' 'stepping on' 'put a 1' 'step 30' 'step 30' 'step command'
tells 'No lease has the ID 7' 'stepping on' 'put a 1 --lease=7' 'step request' 'step command'
tells 'A retry is safe only' 'kill S2 S3' 'put b 1 &' 'stepping on' 'get a --rev=99 --consistency=s' 'step 900' 'why'
tells 'r1 is running' 'stepping on' 'put a 1' 'step 3' 'why r1'
tells 'At that time:' 'stepping on' 'get b' 'put b 2' 'step command' 'why'
tells "For kubectl, the API server gets S1's response to its get." 'demo 35' 'goto 3.1' step step step step step step
has "$work/out" 'S1 receives the get for kubectl from the API server.'
tells 'There is no error from the cluster to explain.' 'exercise 12' 'cut client S3' 'wait 3' why
finish
