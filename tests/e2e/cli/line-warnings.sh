#!/bin/sh
# In a line of several commands, each command's message begins on a new line, and a warning changes no later command.
# live/connect/warnings has the cases of `serve` and `connect`.
. tests/e2e/cli/expect.inc

feed() # LINE ARGUMENT...
{
	line=$1
	shift
	printf '%s\n' "$line" | "$ETCDSCOPE" "$@" >"$work/out" 2>&1
	status=$?
}

count() # PATTERN NUMBER
{
	is "the lines with $1 after $line" "$(grep -c -e "$1" "$work/out")" "$2"
}

for mode in repl --plain; do
	feed 'put a 1 2; put b 1 2 && get b' $mode
	count '^warning: put stores .*`$' 2
	feed 'exercise 14; theme dark; goals; get /color --print-value-only' $mode
	count '^red$' 1
	is "the status of $mode" $status 0
done

feed 'put a 1 2; goto 99' repl
count '^there is no step 99' 1
feed 'put a 1 2; goto 99' --plain
count '^warning: put stores' 1
count '^there is no step 99' 1

feed 'put a 1 2; put b 1 2; get b || put c 1 2' run -
count '^[^ ]*:1: warning: put stores .*`$' 2

feed 'next; next; get a -1' open tests/fixtures/recovery/monday.db
count '^etcdscope: this is the last [a-z]*$' 2
count '^etcdscope: ' 3
finish
