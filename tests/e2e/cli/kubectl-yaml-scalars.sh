# Tags and large numbers in YAML.  The expected results are those of kubectl 1.34.3 with the same commands.
# shellcheck source=tests/e2e/cli/expect.inc
. tests/e2e/cli/expect.inc

reads() # SCALAR RESULT
{
	printf 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: x\ndata:\n  a: %s\n' "$1" >"$work/m.yaml"
	got=$(echo "kubectl create --dry-run=client -f $work/m.yaml -o 'jsonpath={.data}'" | "$ETCDSCOPE" run - 2>&1)
	is "$1" "${got#*converting YAML to JSON: yaml: }" "$2"
}

reads '!!binary aGk=' '{"a":"hi"}'
reads '!!binary "@@"' '!!binary value contains invalid base64 data'
reads '!!int "3"' '{"a":3}'
reads '!!float 3' '{"a":3}'
reads '!!bool yes' '{"a":true}'
reads '!!timestamp 2020-01-01' '{"a":"2020-01-01"}'
for tag in '!!str' '!foo' '!!foo' '!!map'; do
	reads "$tag 3" '{"a":"3"}'
done
for type in int float bool null timestamp; do
	reads "!!$type abc" "cannot decode !!str \`abc\` as a !!$type"
done
reads '!!int 1.5' "cannot decode !!float \`1.5\` as a !!int"
reads '!!bool 1' "cannot decode !!int \`1\` as a !!bool"
reads 0x1FFFFFFFFFFFFFFFF '{"a":"0x1FFFFFFFFFFFFFFFF"}'

writes() # TEXT SCALAR
{
	is "$1" "$(echo "kubectl create cm x --from-literal=a=$1 --dry-run=client -o yaml" | "$ETCDSCOPE" run - | sed -n 's/^  a: //p')" "$2"
}

for number in 0xFFFFFFFFFFFFFFFF 0xFFFF_FFFF_FFFF_FFFF 01777777777777777777777 0o1777777777777777777777; do
	writes $number "\"$number\""
done
for text in 0x1FFFFFFFFFFFFFFFF -0x8000000000000001 +0xFFFFFFFFFFFFFFFF; do
	writes $text $text
done
finish
