# Listing tests, or the targets that they need, leaves the files of a run in progress alone: here, this test's own log.
build=${WORK%/test}
for flag in -l -t; do
	tests/run -b "${build#"$ROOT"/}" $flag e2e/install/list-tests | grep -q . || { echo "tests/run $flag lists nothing" && exit 1; }
	[ -e "$HOME/log" ] || { echo "tests/run $flag has deleted the results" && exit 1; }
done
