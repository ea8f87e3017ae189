# .ci/run ends with the failed tests of all runs and then the sum.  It runs here in a tree of stand-ins.
. tests/e2e/cli/expect.inc
mkdir "$work/.ci" && cp .ci/run "$work/.ci" && cd "$work" || exit 1
mkdir -p bin build/test build/clang/quick/test build/gcc-14.2/quick/test tests/live src/tools/build src/tools/lint
for script in bin/make tests/live/real-etcd.sh src/tools/build/deps src/tools/build/gcc-14.2.sh src/tools/lint/lint; do
	echo '#!/bin/sh' >$script && chmod +x $script
done
cat >>bin/make <<'END'
case $1 in
"$UNBUILT") exit 2 ;;
lint) echo 'the log of the linters' ;;
check*)
	[ -n "${3-}" ] && build=${2#B=} || build=build
	printf 'ok   good\nFAIL %s: 7 cases\n' "$1" >$build/test/results
	echo '1 passed, 1 failed' >$build/test/summary
	exit 1 ;;
esac
END
PATH=$work/bin:$PATH

is 'four failures' "$(UNBUILT=none .ci/run)" 'the log of the linters
FAIL check: 7 cases
FAIL check-slow: 7 cases
FAIL check: 7 cases (with clang)
FAIL check: 7 cases (with gcc-14.2)
4 passed, 4 failed'
is 'a suite that does not build' "$(UNBUILT=check-slow .ci/run 2>/dev/null)" 'the log of the linters
FAIL check: 7 cases
FAIL check: 7 cases (with clang)
FAIL check: 7 cases (with gcc-14.2)
3 passed, 4 failed'

echo 'echo the reason; exit $GCC_STATUS' >>src/tools/build/gcc-14.2.sh
is 'no GCC 14.2' "$(UNBUILT=none GCC_STATUS=77 .ci/run | sed -n '1p; $p')" 'skip make check with gcc-14.2: the reason
3 passed, 3 failed, 1 skipped'
is 'a failed set-up of GCC 14.2' "$(UNBUILT=none GCC_STATUS=1 .ci/run | tail -n 2)" 'FAIL the set-up of gcc-14.2
3 passed, 4 failed'
finish
