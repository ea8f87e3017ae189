# `make lint-changed` compiles only the selected files, with warnings, and fails for as long as one remains.
. tests/e2e/cli/expect.inc
command -v clang-tidy-22 >/dev/null || { echo 'clang-tidy-22 is not installed' && exit 77; }
run_make() { ${MAKE:-make} B="$work/build" SERVE=no "$@" >"$work/out" 2>&1; }

cp .clang-tidy "$work"
printf 'int main(void)\n{\n\treturn 0;\n}\n' >"$work/clean.c"
printf 'int main(void)\n{\n\tint idle;\n\treturn 0;\n}\n' >"$work/warns.c"
run_make lint-files to_analyse="$work/clean.c" || complain "a clean file fails: $(cat "$work/out")"
is 'objects and archives' "$(find "$work/build" -name '*.[oa]' | wc -l)" 1
for run in first second; do
	run_make lint-files to_analyse="$work/warns.c" && complain "the $run run accepts a warning"
	has "$work/out" 'unused variable'
done
run_make lint-changed TIDY_SINCE=nonesuch
has "$work/out" 'expected a commit'
finish
