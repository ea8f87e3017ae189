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
finish
