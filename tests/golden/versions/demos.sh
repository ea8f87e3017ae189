# Demos 1 to 8 print the same on every etcd version, but for the duration that 3.6 adds to `defrag`.
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
for demo in demos/0[1-8]-*.scope; do
	for version in 3.4 3.5 3.6 3.7; do
		{ echo "set etcd $version" && cat "$demo" && echo 'set etcd'; } | "$ETCDSCOPE" run - >"$work/output"
		tail -n 1 "$work/output" | grep -qF "$version" || { echo "$demo did not run on $version" && exit 1; }
		sed '$d; s/\. took [0-9.]*m\{0,1\}s$//' "$work/output" >"$work/$version"
	done
	diff -u "$work/3.4" "$work/3.5"
	diff -u "$work/3.4" "$work/3.6"
	diff -u "$work/3.4" "$work/3.7"
done
