# The control plane makes the writes that a real one made; and the comparison notices a difference.
set -u
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
compare() { python3 -B tests/conformance/kube/compare.py "$ETCDSCOPE" "$@"; }
for ETCD_VERSION in 3.6 3.4; do
	export ETCD_VERSION
	compare tests/conformance/kube/recorded/*.txt >"$TMPDIR/out" && grep -q "to judge: none" "$TMPDIR/out" ||
		{ echo "etcd $ETCD_VERSION" && cat "$TMPDIR/out" && exit 1; }
done

for change in 's/root-ca-cert-publisher/kubectl/' 's/mod=0 lease/mod=0/' '/spec.nodeName/d' '/^511/{h;d;};/^512/G'; do
	sed "$change" tests/conformance/kube/recorded/apply.txt >"$TMPDIR/changed.txt"
	compare "$TMPDIR/changed.txt" | grep -q '^FAIL apply' || { echo "not noticed: $change" && exit 1; }
done
