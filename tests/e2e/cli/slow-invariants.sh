# No golden script or demo violates an invariant, whenever it is checked and whatever the cluster size.
. tests/e2e/cli/expect.inc

for when in step end; do
	for members in 1 3; do
		for f in tests/golden/scripts/*.scope demos/*.scope; do
			"$ETCDSCOPE" run --check=$when --members=$members "$f" >/dev/null 2>"$work/err" </dev/null
			is "broken in $f with --check=$when --members=$members" "$(grep 'is broken' "$work/err")" ''
		done
	done
done
finish
