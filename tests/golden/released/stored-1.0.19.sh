#!/bin/sh
# Sessions that release d68e29ba was killed in, on the screen.  One is in demo 24, whose narration has changed, after step 2 and a
# typed command.  The other has stepped through a leader change that canceled its watch and its informer, and has resumed the watch.
# shellcheck source=tests/golden/released/restore.inc
. tests/golden/released/restore.inc

restore d68e29ba/demo-24 'show screen' 'branch main' 'goto end' 'show story'
has "$work/out" 'configmap/mine created'
has "$work/out" 'The kubelet has stopped the container'

restore d68e29ba/canceled-watch 'show screen' 'goto end' 'show watch'
has "$work/out" 'restored 14 commands'
has "$work/out" '> put k v'
has "$work/out" 'w2 informer k   on S1'
has "$work/out" '4 PUT k v'
finish
