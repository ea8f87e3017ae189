# .ci/run ends with the failed tests of all runs and then the sum.  It runs here in a tree of stand-ins.
. tests/e2e/cli/expect.inc
mkdir "$work/.ci" && cp .ci/run "$work/.ci" && cd "$work" || exit 1
mkdir -p bin build/test build/clang/quick/test tests/live src/tools/build src/tools/lint
for script in bin/make tests/live/real-etcd.sh src/tools/build/deps src/tools/lint/lint; do
	echo '#!/bin/sh' >$script && chmod +x $script
done
cat >>bin/make <<'END'
case $1 in
"$UNBUILT") exit 2 ;;
lint) echo 'the log of the linters' ;;
check*)
	[ "${3-}" = CC=clang ] && build=${2#B=} || build=build
	printf 'ok   good\nFAIL %s: 7 cases\n' "$1" >$build/test/results
	echo '1 passed, 1 failed' >$build/test/summary
	exit 1 ;;
esac
END
PATH=$work/bin:$PATH

is 'three failures' "$(UNBUILT=none .ci/run)" 'the log of the linters
FAIL check: 7 cases
FAIL check-slow: 7 cases
FAIL check: 7 cases (with clang)
3 passed, 3 failed'
is 'a suite that does not build' "$(UNBUILT=check-slow .ci/run 2>/dev/null)" 'the log of the linters
FAIL check: 7 cases
FAIL check: 7 cases (with clang)
2 passed, 3 failed'
finish
