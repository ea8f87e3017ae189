# .ci/run ends with the failed tests of all runs, their output, and then the sum.  It runs here in a tree of stand-ins.
. tests/e2e/cli/expect.inc
mkdir "$work/.ci" && cp .ci/run "$work/.ci" && cd "$work" || exit 1
mkdir -p bin build tests/live src/tools/build src/tools/lint
for script in bin/make tests/live/real-etcd.sh src/tools/build/deps src/tools/lint/lint; do
	echo '#!/bin/sh' >$script && chmod +x $script
done
cat >>bin/make <<'END'
case $1 in
"$UNBUILT") exit 2 ;;
lint) echo 'the log of the linters' ;;
check*)
	[ -n "${3-}" ] && build=${2#B=} || build=build
	mkdir -p $build/test
	[ -z "${JOB-}" ] || WORK=$PWD/$build/test SCRATCH=$PWD/scratch sh "$ROOT/tests/run" --one "job	$JOB" >/dev/null
	printf 'ok   good\nFAIL %s: 7 cases\n' "$1" >$build/test/results
	for seconds in $(seq 9); do echo "$seconds 0.5 $1"; done >$build/test/seconds
	echo '1 passed, 1 failed' >$build/test/summary
	exit 1 ;;
esac
END
PATH=$work/bin:$PATH

UNBUILT=none .ci/run >out
is 'the longest jobs' "$(sed -n '2,4p' out; sed -n '21,22p' out)" '9 0.5 check-slow
9 0.5 check-core (with clang-22)
9 0.5 check
3 0.5 check-core (with clang-22)
the log of the linters'
is 'three failures' "$(tail -n +22 out)" 'the log of the linters
FAIL check: 7 cases
FAIL check-slow: 7 cases
FAIL check-core: 7 cases (with clang-22)
3 passed, 3 failed'
is 'a suite that does not build' "$(UNBUILT=check-slow .ci/run 2>/dev/null | tail -n 4)" 'the log of the linters
FAIL check: 7 cases
FAIL check-core: 7 cases (with clang-22)
2 passed, 3 failed'

# The real driver runs the job in each suite.
output_of() { JOB=$1 UNBUILT=none .ci/run | sed '1,/^FAIL.*clang-22/d; s/^     | //'; }
first_output_of() { output_of "$1" | awk '/^output of / && n++ { exit } { print }'; }

is 'the output in each suite' "$(output_of 'echo the cause; exit 1')" 'output of job:
the cause
output of job:
the cause
output of job (with clang-22):
the cause
3 passed, 3 failed'
is 'the output of a test that passes' "$(output_of 'echo fine')" '3 passed, 3 failed'
is 'long output' "$(first_output_of 'seq 30; exit 1')" "$(echo 'output of job:' && seq 9 && echo '... 12 lines left out' && seq 22 30)"
is 'a long line' "$(first_output_of 'printf %01000d 0; exit 1' | tail -n 1)" "$(printf %0400d... 0)"
is "unittest's output" "$(first_output_of "yes 'test_a ... ok' | head -n 30; echo the cause; exit 1")" 'output of job:
the cause'

printf '%s\t%s\n' skipped 'echo a reason; exit 77' first 'echo the cause; exit 1' second 'seq 40; exit 1' third 'seq 40; exit 1' >cases
output_of "sh tests/run --batch $work/cases" >out
is 'the first failure of a batch' "$(head -n 3 out)" 'output of first in job:
the cause
output of second in job:'
is 'the failures with output' "$(sed -n 's/^output of \(.*\) in job:$/\1/p' out | xargs)" 'first second third first second'
is 'the last line' "$(tail -n 1 out)" '3 passed, 3 failed'

# The format is that of cmocka 1.1.5.
cat >cmocka.log <<'END'
[==========] Running 3 test(s).
[ RUN      ] unprepared
Could not run test: Test setup failed
[  ERROR   ] unprepared
[ RUN      ] fine
[       OK ] fine
[ RUN      ] bad
[  ERROR   ] --- 0
[   LINE   ] --- c.c:8: error: Failure!
[  FAILED  ] bad
[==========] 3 test(s) run.
[  PASSED  ] 1 test(s).
[  FAILED  ] 1 test(s), listed below:
[  FAILED  ] bad

 2 FAILED TEST(S)
END
is "cmocka's output" "$(output_of "cat $work/cmocka.log; exit 2" | head -n 6)" 'output of unprepared in job:
Could not run test: Test setup failed
output of bad in job:
[  ERROR   ] --- 0
[   LINE   ] --- c.c:8: error: Failure!
output of unprepared in job:'
finish
