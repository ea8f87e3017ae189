# No golden script or demo violates an invariant, with one member either.
. tests/e2e/cli/expect.inc

# Each script's own test runs it with the default of three members.
for f in tests/golden/scripts/*.scope demos/*.scope; do
	"$ETCDSCOPE" run --members=1 "$f" >/dev/null 2>"$work/err" </dev/null
	is "broken in $f" "$(grep 'is broken' "$work/err")" ''
done
finish
