#!/bin/sh
# kubectl drops no object of a file in silence.
# Unless a comment says otherwise, the objects and failures are those of kubectl 1.34.3 with `label --local -f FILE a=b -o name`.
set -eu
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
failed=0

json() { printf '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "%s"}%s}' "$1" "${2-}"; }
a=$(json a) b=$(json b) c=$(json c)
yaml='apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: y1\n'
flow='{apiVersion: v1, kind: ConfigMap, metadata: {name: f}}'

results() { sed -n 's|^configmap/||p; s/^error: .*/error/p; s/^note: .* was ignored.*/note/p' "$dir/out" | xargs; }

compare() # expected, actual, input
{
	[ "$1" = "$2" ] && return
	printf 'expected "%s", got "%s" from: %s\n' "$1" "$2" "$3"
	failed=1
}

check() # the names and then "error" or "note", the file with escapes
{
	printf %b "$2" >"$dir/file"
	echo "kubectl create --dry-run=client -o name -f $dir/file" | "$ETCDSCOPE" run - >"$dir/out" 2>&1 || :
	compare "$1" "$(results)" "$2"
}

check 'a b c' "$a\n$b\n$c\n"
check 'a b c' "$a$b $c"
check 'a b' "$(printf '%s\n%s\n' "$a" "$b" | sed 's/, /,\\r\\n\\t/g; s/$/\\r/')"
check 'a b' "\0357\0273\0277$a\n$b"
check 'a b' "\n \t\n$a\n\n$b\n\t\n"
check 'a b c' "{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": [$a, $b]}\n$c"
check 'a b' "$(json a ', "data": {"k": "}\\"{\\\\"}')$(json b ', "data": {"k": "\\ud83d\\ude00"}')"

# YAML may follow one object, but not two.
check 'a y1' "$a\n---\n$yaml"
check 'a b c' "$a\n---\n$b\n--- # {}\n$c"
check 'a y1' "$a\n$yaml"
check 'a y1' "$a---\n$yaml"
check 'a f' "$a\n$flow"
check 'a b' "$a\n# comment\n$b"
check 'a' "$a # comment\n"
check 'a b error' "$a$b\n---\n$c"
check 'a b error' "$a$b\n# comment\n"
check 'a b error' "$a$b$flow"

check 'f' "$flow # }\n"
check 'y1 a' "$yaml...\n# comment\n---\n$a"

check 'a error' "$a\ngarbage\n"
check 'a error' "$a,\n$b"
check 'a error' "$a\n${b%?}"
check 'a b error' "$a\n$b\n${c%?}"
check 'a error' "$a\n[$b]"
check 'error' "[$a, $b]"
check 'error' "$yaml--- $a\n"
check 'error' "$a\n--- $b\n"
check 'a error' "$a\n...\n"

# A separator has nothing but a comment on its line.
check 'y1 y1' "---\n$yaml--- \t\n$yaml---#\n"
check 'error' "$yaml-----END CERTIFICATE-----\n"
check 'error' "--- x\n$yaml"
check 'y1 error' "$yaml---\n---x\n$yaml"
check 'y1 error' "$yaml---\n$yaml-----\n$yaml"

# The real kubectl succeeds too, and loses the last object without a note.
check 'a note' "# comment\n$a\n$b"
check 'f note' "$flow\n$a"
check 'y1 note' "$yaml...\n$a"
check 'y1 a note' "$yaml---\n$a\n$b"

# Each verb reads all objects: of a here-document, a block, a pipe and a file.
printf '%s\n' "$a" "$b" >"$dir/file"
"$ETCDSCOPE" run - >"$dir/out" 2>&1 <<END || failed=1
kube on --nodes=0
kubectl apply -o name -f - <<EOF
$a$b
EOF
kubectl get -o name -f -
$a
$b
end
kubectl create --dry-run=client -o json -f $dir/file | kubectl replace -o name -f -
kubectl label -o name -f $dir/file k=v
kubectl delete -o name -f $dir/file
END
compare 'a b a b a b a b a b' "$(results)" "$(cat "$dir/out")"
exit $failed
