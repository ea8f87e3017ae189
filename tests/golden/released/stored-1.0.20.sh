#!/bin/sh
# A session that release 744d4d2b was killed in.  It is in demo 8, whose commands have changed, after step 6 and a typed put.
# In that release, the demo's watch had already moved to S2.
# shellcheck source=tests/golden/released/restore.inc
. tests/golden/released/restore.inc

restore 744d4d2b/demo-8 'wait 15' 'branch main' 'goto end' 'show screen'
has "$work/out" 'restored 4 commands'
has "$work/out" 'w1: PUT /registry/pods/mine 1'
has "$work/out" 'step 11 of 11'

# An attempt at an exercise whose tip cannot match.  Its file would be rejected.
restore 744d4d2b/slips/attempt 'get /limit' 'get /mine' 'put /done 1'
has "$work/out" 'restored 2 commands'
has "$work/out" '>=10'
has "$work/out" 'olved'
finish
