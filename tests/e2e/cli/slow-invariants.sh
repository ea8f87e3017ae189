# No golden script or demo violates an invariant, whenever it is checked and whatever the cluster size.
. tests/e2e/cli/expect.inc

# Each script's own test runs it with the defaults, --check=end --members=3.
for options in '--check=step --members=1' '--check=step --members=3' '--check=end --members=1'; do
	for f in tests/golden/scripts/*.scope demos/*.scope; do
		"$ETCDSCOPE" run $options "$f" >/dev/null 2>"$work/err" </dev/null
		is "broken in $f with $options" "$(grep 'is broken' "$work/err")" ''
	done
done
finish
