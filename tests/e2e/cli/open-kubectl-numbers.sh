# In `open`, kubectl sorts and filters a custom resource as in tests/conformance/kubectl/numbers.txt.
. tests/e2e/cli/expect.inc
cp tests/conformance/kubectl/files/crd.yaml tests/conformance/kubectl/files/scores.yaml "$work"
cd "$work" || exit 1
printf '%s\n' 'kube on --nodes=0' 'kubectl create -f crd.yaml' 'wait 1' 'kubectl create -f scores.yaml' 'snapshot save s.db --to-host' |
	"$ETCDSCOPE" run - >log

lists() # names, selector [option]
{
	try open s.db kubectl get reports -o "jsonpath={.items[$2].metadata.name}" ${3+"$3"}
	is "$*" "$(cat out err)" "$1"
}

lists 'b c a' '*' --sort-by=.spec.score
lists 'b a c' '*' --sort-by=.spec.weight
lists c '?(@.spec.load>20.5)'
try open s.db kubectl get reports -o 'jsonpath={.items[?(@.spec.seen>"2026-01-01T12:00:00Z")].metadata.name}'
is 'the status after a null' "$status" 2
has err 'invalid type for comparison'

# The real kubectl rejects these, so the results are golden.
lists a '?(@.spec.seen=="2026-01-01T13:00:00Z")'
lists 'b c' '?(@.spec.seen!="2026-01-01T13:00:00Z")'
lists c '?(@.spec.load>20)'
lists '' '?(@.spec.load==nan)'
finish
