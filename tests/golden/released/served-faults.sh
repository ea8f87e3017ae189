#!/bin/sh
# Recordings of serve with typed commands whose results have been corrected since.  Their output is golden: release 744d4d2b wrote it.
# shellcheck source=tests/golden/released/restore.inc
. tests/golden/released/restore.inc
. tests/golden/released/labels.inc

cp tests/golden/released/744d4d2b/served-faults.scope "$work/old.scope"
cd "$work" || exit 1
sed 1d old.scope >script.scope
verify_except_labels script.scope >out
is 'the status of the same commands as an ordinary script' $? 1

verify_except_labels old.scope
is 'the status of the recording' $? 0

# The release rejected the YAML, and stored U+FFFD for the byte in the JSON.
{
	head -n 1 old.scope
	printf 'kube on\nkubectl apply -f - <<EOF\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: x\ndata:\n  a: b\344c\nEOF\n'
	printf 'kubectl apply -f - <<EOF\n{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"y"},"data":{"a":"b\344c"}}\nEOF\n'
	echo "kubectl get cm -o 'jsonpath={.items[*].data.a}'"
} >manifests.scope
try run manifests.scope
is 'the objects of manifests with a raw byte' "$(tail -n 1 out)" "$(printf 'b\357\277\275c')"

# 1.0.23 granted this lease.  Its informer did not list again, which uses up an ID of S3.
{
	head -n 1 old.scope
	printf '%s\n' '# recorded by etcdscope 1.0.23' 'new --etcd=3.6' 'set lease-ids member' 'informer /a --endpoints=S2,S3' \
		'partition S2' 'wait 6' heal 'wait 1' 'lease grant 600 --endpoints=S3' 'put k v --lease=0e489b76daa80001'
} >informer.scope
try run informer.scope
is 'a put with a lease that was granted after an informer lost its leader' "$(tail -n 1 out)" OK
finish
