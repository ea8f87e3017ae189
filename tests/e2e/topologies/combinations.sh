# kine and Kubernetes under settings and faults that their demos do not use.
. tests/e2e/cli/expect.inc

run_lines()
{
	printf '%s\n' "$@" >"$work/script"
	try run "$work/script"
}

for members in 1 3 5 9; do
	run_lines "new --store=kine --members=$members" 'put /a 1' 'get /a --print-value-only'
	is "kine with --members=$members" "$status $(tail -n 1 "$work/out")" '0 1'
done
has "$work/out" 'members has no effect'

for setting in 'boot etcd' 'quota-backend-bytes 1' 'snapshot-count 5' 'max-txn-ops 1'; do
	run_lines "new --store=kine --$setting"
	has "$work/err" "${setting% *} has no effect"
	run_lines "set $setting" 'set store kine'
	has "$work/err" "${setting% *} has no effect"
done

# etcdctl 3.6 prints fields that kine leaves empty.
for format in simple table json fields; do
	run_lines 'new --store=kine --etcd=3.6' "endpoint status -w $format"
	has "$work/out" 3.6.11
done
has "$work/out" '"StorageVersion" : ""'

# etcdctl hides why it got no alarms (ep_command.go).
run_lines 'new --store=kine --etcd=3.6' 'endpoint health'
has "$work/out" 'Unable to fetch the alarm list'

for command in 'set quota-backend-bytes 1' 'set max-txn-ops 1' 'show limits' 'check perf' 'check datascale'; do
	run_lines 'new --store=kine --etcd=3.6' 'put /a 1' "$command"
	has "$work/out" 'kine has neither'
done

run_lines 'new --store=kine --etcd=3.6' 'etcdutl defrag --data-dir=S1.etcd'
has "$work/out" 'no such file or directory'

for versions in v1 '[{name: v1}]' '[{name: v1, storage: true}, {name: v2, storage: true}]'; do
	run_lines 'kube on --nodes=1' 'kubectl apply -f -' 'apiVersion: apiextensions.k8s.io/v1' \
		'kind: CustomResourceDefinition' 'metadata: {name: ws.x.io}' \
		"spec: {group: x.io, scope: Cluster, names: {plural: ws, kind: W}, versions: $versions}" end
	has "$work/out" 'exactly one version marked as storage version'
done

# Without a leader, an API server retries a watch about once a second.
run_lines 'kill S2 S3' 'wait 5' 'kube on --nodes=1' 'kill leader'
has "$work/out" 'the cluster has no leader: name a member'
retries=$("$ETCDSCOPE" run --trace=all "$work/script" | grep -c 'watch w[0-9]* canceled')
[ "$retries" -ge 40 ] && [ "$retries" -le 100 ] || complain "$retries rejected watches in 45 s"
finish
