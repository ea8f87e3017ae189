# `run --update` warns when it first records a rejected command, and `interrupt` knows of unnamed ones.
. tests/e2e/cli/expect.inc
cd "$work" || exit 1

warns() # the numbers of the lines with a warning, then the script's lines
{
	expected=$1
	shift
	printf '%s\n' "$@" >f.scope
	try run --update f.scope
	is "status for $*" $status 0
	is "warnings for $*" "$(sed 's/.*f.scope:\([0-9]*\): warning: .* rejected.*/\1/' err | xargs)" "$expected"
	try run --update --trace f.scope
	is "the second update of $*" "$status $(cat err)" '0 '
}

warns '1 3' 'kill 1' 'put a 1' 'put a 1 --leas=1'
warns 1 'put a' '| OK'
warns 1 'put a 1; lease grant x; new'
warns 2 'set history on' 'get' 'back'
warns '' 'compact 99' 'put a "Error: x"' 'get a --print-value-only'

for command in interrupt terminate kill; do
	warns 4 'lease grant 5' 'lease keep-alive 1 &' '#? Does it end?' "$command r2"
	has f.scope 'lease keep-alive is running, but has no name'
	warns '' '#?' 'lease grant 5' 'lease keep-alive 1 &' '#? Does it end?' "$command r2"
	warns 3 'lease grant 5' '#? Does it end?' "$command r2"
	has f.scope 'none is running'
done
warns 3 'lock /l &' 'kill r1' 'interrupt r1'
has f.scope 'none is running'

printf '%s\n' 'lease grant 5' '| lease 0000000000000001 granted with TTL(5s)' 'lease keep-alive 1 &' \
	'| lease 0000000000000001 keepalived with TTL(5)' '#? Does it end?' 'interrupt r2' \
	'| Error: unknown background command "r2": none is running' '# recorded by etcdscope 1.0.0' >old.scope
try run --verify old.scope
is 'status of the earlier message in a recording' $status 0
finish
