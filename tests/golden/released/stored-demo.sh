#!/bin/sh
# Work in a demo whose narration has changed.  Release fd8511ee wrote a home whose session was killed in demo 5 of the course,
# after step 3 and a typed `put /mine 1`.
# shellcheck source=tests/e2e/cli/expect.inc
. tests/e2e/cli/expect.inc
cp -R tests/golden/released/fd8511ee/course "$work"
cd "$work/course" || exit 1
export XDG_CONFIG_HOME="$PWD/config" XDG_STATE_HOME="$PWD/state" XDG_DATA_HOME="$PWD/data"

printf '%s\n' 'show screen' 'branch main' 'goto end' 'show screen' 'demo course' | "$ETCDSCOPE" --restore repl >"$work/out" 2>&1
has "$work/out" '> put /mine 1'
has "$work/out" 'Demo 5 Optimistic concurrency'
has "$work/out" 'step 7 of 7'
has "$work/out" 'Exercise 3'
finish
