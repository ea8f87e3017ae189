# The driver reports each test of a batch by its name, and one that fails neither hides the others nor loses its output.
. tests/e2e/cli/expect.inc
printf '%s\t%s\n' fails 'echo the reason; exit 3' skips 'echo not here; exit 77' reads 'exec cat' passes true >"$work/batch"
TEST_SEED=7 WORK=$work/results SCRATCH=$work/scratch tests/run --one "$(printf 'dir/\texec sh tests/run --batch %s' "$work/batch")" >"$work/out"
is results "$(grep -v '^     |' "$work/out")" 'FAIL dir/fails
skip dir/skips: not here
ok   dir/reads
ok   dir/passes'
has "$work/out" '| the reason'
is 'to repeat' "$(sed -n 's/^ *| to repeat: //p' "$work/out")" "TEST_SEED=7 tests/run -b $work dir/fails"
finish
