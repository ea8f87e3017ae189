#!/bin/sh
# Sessions that release 3de5cebe was killed in, on the screen.  One is in demo 13, whose narration has changed, after step 2 and a
# typed command.  The other has stepped through a leader change that gave its watch an old event.
# shellcheck source=tests/e2e/cli/expect.inc
. tests/e2e/cli/expect.inc

restore() # JOURNAL COMMAND...
{
	mkdir -p "$work/$1/etcdscope"
	cp "tests/golden/released/3de5cebe/$1.journal" "$work/$1/etcdscope/journal-1"
	export XDG_STATE_HOME="$work/$1"
	shift
	printf '%s\n' "$@" | "$ETCDSCOPE" --restore repl >"$work/out" 2>&1
	is "status of --restore in $XDG_STATE_HOME" $? 0
}

restore demo-13 'show screen' 'branch main' 'goto end' 'show screen'
has "$work/out" 'configmap/mine created'
has "$work/out" 'step 6 of 6'

restore moved-watch 'show screen' 'goto end' 'show watch'
has "$work/out" 'restored 9 commands'
has "$work/out" 'The simulator moved w1 to S2.'
has "$work/out" 'from 3   seen 3   events 1'
finish
