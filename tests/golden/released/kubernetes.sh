# Two releases printed different output for the same Kubernetes scripts, and the recordings of both verify.
set -u
cd tests/golden/released || exit 1
"$ETCDSCOPE" run --verify ./*/watcher-numbers.scope ./*/old-writes.scope || exit 1

# Neither allowance accepts output that no release printed.
sed 's/w1578/w1577/' 4b10b4f/watcher-numbers.scope >"$TMPDIR/number.scope"
printf '%s\n' 'kube on' '| Kubernetes is up with 3 nodes, at revision 68' 'show writes' '| 2 /no/such/key etcdctl create' \
	'| omitted: 1 old heartbeats and leader elections' >"$TMPDIR/writes.scope"
"$ETCDSCOPE" run --verify "$TMPDIR/number.scope" "$TMPDIR/writes.scope" 2>&1 | grep -x '0 passed, 2 failed'
