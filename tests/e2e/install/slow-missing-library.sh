# Without libvterm or cmocka, make compiles no file that needs it, and the driver skips those tests.
. tests/e2e/cli/expect.inc
src/tools/build/deps has cmocka vterm || { echo 'cmocka or libvterm is not installed' && exit 77; }
# A tree in which nothing has been built.
mkdir "$work/tree" "$work/headers" && cd "$work/tree" || exit 1
ln -s "$ROOT/Makefile" "$ROOT/src" "$ROOT/tests" "$ROOT/demos" .
export CPATH="$work/headers" INSTALL_DEPS=no
unset B T
make="${MAKE:-make} -o page-if-possible"

compiled() # TARGET: the kinds of tests that it would compile
{
	$make -n V=1 SERVE=no MAKE="$make" "$1" >"$work/plan" 2>&1 || tail -n 5 "$work/plan"
	for directory in conformance/raft unit e2e/ui; do
		! grep -qE -e "-c -o [^ ]*/obj/tests/$directory/(test_|rafttest)" "$work/plan" || echo $directory
	done | xargs
}

is_skipped() # TEST REASON
{
	tests/run "$1" >"$work/out" 2>&1
	has "$work/out" "skip $1: $2 is not installed"
	has "$work/out" ' 0 failed'
}

is 'with both libraries' "$(compiled check)" 'conformance/raft unit e2e/ui'

echo '#error hidden' >"$work/headers/vterm.h"
for target in check check-slow; do
	is "make $target without libvterm" "$(compiled $target)" 'conformance/raft unit'
done
is_skipped e2e/ui/timeline libvterm

mv "$work/headers/vterm.h" "$work/headers/cmocka.h"
for target in check check-slow; do
	is "make $target without cmocka" "$(compiled $target)" conformance/raft
done
is_skipped asan/recordings/any-kind cmocka
is 'what the linters need' "$(compiled tests)" 'conformance/raft unit e2e/ui'
finish
