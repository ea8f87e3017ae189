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
# kubectl 1.34 rejects every comparison with a null.
for operator in '>' == '!='; do
	try open s.db kubectl get reports -o "jsonpath={.items[?(@.spec.seen$operator\"2026-01-01T12:00:00Z\")].metadata.name}"
	is "the status after $operator with a null" "$status" 2
	has err 'invalid type for comparison'
done

# The real kubectl rejects these, so the results are golden.
lists c '?(@.spec.load>20)'
lists '' '?(@.spec.load==nan)'
finish
