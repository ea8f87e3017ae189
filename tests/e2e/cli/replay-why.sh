# With --plain, a replayed failure has the explanation that the typed one had.
. tests/e2e/cli/expect.inc

for commands in 'kill S1\nput k b' 'put k a\nget k --rev=9\nget k' 'put k a --lease=7\nwait 1'; do
	printf 'new --etcd=3.6\n%b\n' "$commands" >"$work/failure.scope"
	typed=$("$ETCDSCOPE" --plain <"$work/failure.scope" | grep '^Why: ')
	replayed=$("$ETCDSCOPE" --plain demo "$work/failure.scope" </dev/null | grep '^Why: ')
	is "explanation of $commands" "${replayed:-none}" "$typed"
done
finish
