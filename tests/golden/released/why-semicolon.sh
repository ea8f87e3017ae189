#!/bin/sh
# Release 8128b332 skipped a transcript's line that begins with `why;` as prose, and fd8511ee ran it.  The recordings of both verify.
# shellcheck source=tests/e2e/cli/expect.inc
. tests/e2e/cli/expect.inc
skipped=tests/golden/released/8128b332
ran=tests/golden/released/fd8511ee

try run --verify $skipped/why*.scope $ran/why*.scope
is 'the recordings' "$(cat "$work/out")" '5 passed, 0 failed'
has "$work/err" 'why.scope: note: skipped lines 3 (`why; put simply, quorum.`), 7-8'

# The line is prose only if it has no output, and the recording is older than 1.0.17.
sed 's/etcdscope 1.0.17/etcdscope 1.0.16/' $ran/why.scope >"$work/with-output.scope"
try run --verify "$work/with-output.scope"
is 'the status of an old recording with output' $status 0
sed 's/etcdscope 1.0.16/etcdscope 1.0.17/' $skipped/why.scope >"$work/without-output.scope"
try run --verify "$work/without-output.scope"
is 'the status of a new recording without output' $status 1

# A script that is no transcript skips nothing.
printf '%s\n' 'put a 1' '| OK' 'why; kill S1' '# recorded by etcdscope 1.0.16' >"$work/edited.scope"
try run --verify "$work/edited.scope"
is 'the status of an edited script' $status 1
has "$work/out" '+| There is no error'

cp $skipped/why.scope "$work/updated.scope"
try run --update "$work/updated.scope"
is 'the updated recording' "$(grep -v '^#' "$work/updated.scope")" "$(grep -v '^#' $ran/why.scope)"
finish
