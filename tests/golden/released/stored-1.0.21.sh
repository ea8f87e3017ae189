#!/bin/sh
# A session that release 05fb6727 was killed in.  There a run of whatif took the empty branch of `undo`, so the next branch was c.
# shellcheck source=tests/golden/released/restore.inc
. tests/golden/released/restore.inc

restore 05fb6727/run-after-undo "save $work/saved.scope"
has "$work/out" 'restored 9 commands'
is 'the saved puts' "$(grep '^put' "$work/saved.scope" | tr '\n' ,)" 'put a 1,put after 1,put last 1,'
finish
