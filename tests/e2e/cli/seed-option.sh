#!/bin/sh
# run --seed overrides a script's seed.
. tests/e2e/cli/expect.inc

elections() # first line, options...
{
	printf '%s\n' "$1" 'set election random' 'kill leader' 'wait leader' >"$work/f.scope"
	shift
	"$ETCDSCOPE" run --trace "$@" "$work/f.scope" | cksum
}

for line in 'new --seed=7' 'new --seed 7' 'set seed 7'; do
	[ "$(elections "$line")" != "$(elections 'set seed 2')" ] || complain "$line has no effect"
	is "--seed=2 with $line" "$(elections "$line" --seed=2)" "$(elections 'set seed 2')"
	is "--seed=1 with $line" "$(elections "$line" --seed=5 --seed=1)" "$(elections new)"
done
try run --update --seed=1 "$work/f.scope"
is '--update' "$status $(grep -c 'does not record --members or --seed' "$work/err")" '2 1'

# At the prompt, it only sets the first seed.
printf '%s\n' 'new --seed=7' 'set seed' | "$ETCDSCOPE" repl --seed=2 >"$work/out" 2>&1
has "$work/out" 7
finish
