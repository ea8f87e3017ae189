#!/bin/sh
# Sessions that release 3de5cebe was killed in, on the screen.  One is in demo 13, whose narration has changed, after step 2 and a
# typed command.  The other has stepped through a leader change that gave its watch an old event.
# shellcheck source=tests/golden/released/restore.inc
. tests/golden/released/restore.inc

restore 3de5cebe/demo-13 'show screen' 'branch main' 'goto end' 'show screen'
has "$work/out" 'configmap/mine created'
has "$work/out" 'step 6 of 6'

restore 3de5cebe/moved-watch 'show screen' 'goto end' 'show watch'
has "$work/out" 'restored 9 commands'
has "$work/out" 'S2 became the leader in term 2.'
has "$work/out" 'from 3   seen 3   events 1'
finish
