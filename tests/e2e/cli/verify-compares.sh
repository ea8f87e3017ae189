#!/bin/sh
# --verify passes only what it has compared, and passes what another mode has saved.
# shellcheck source=tests/e2e/cli/expect.inc
. tests/e2e/cli/expect.inc
cd "$work" || exit 1

gives() # STATUS-OF-VERIFY STATUS-OF-UPDATE LINE...
{
	of_verify=$1 of_update=$2
	shift 2
	printf '%s\n' "$@" | tee before >a.scope
	try run --verify a.scope
	is "--verify of: $*" "$status" "$of_verify"
	try run --update a.scope
	is "--update of: $*" "$status" "$of_update"
	[ "$status" = 0 ] || cmp a.scope before || complain "--update has changed: $*"
}

for command in quit exit 'exit 0' 'wait 1 && quit'; do
	gives 2 2 'put a 1' '| OK' "$command" 'get a' '| never compared'
	has err 'a.scope:4: this command has recorded output, but the script quits before it'
	gives 0 0 'put a 1' '| OK' "$command" 'get a'
done
gives 2 2 quit 'wait 1' '~ 0.000 S1 never compared'
gives 1 0 'put a 1' '| OK' quit '| never printed'
gives 0 0 'put a 1 || exit 1' '| OK' 'del a' '| 1'
gives 1 2 'get a --rev=9 || exit 1' 'put a 1' '| OK'

gives 2 2 ''
gives 2 2 '# only a comment'
has err 'a.scope:1: the script is empty'
: >a.scope
try run --verify a.scope
is 'a file without bytes' "$status $(cat out)" '2 0 passed, 1 failed'
gives 0 0 '# Exercise: Write - a key' '#! exercise write' '#! goal value a = 1'

# `run` checks invariants at the end, and `repl` after each event.
for line in check 'put b 1; check' 'check && put b 1'; do
	printf '%s\n' 'put a 1' "$line" >checked.scope
	rm -f saved.scope
	printf '%s\n' 'put a 2' 'save saved.scope' | "$ETCDSCOPE" repl checked.scope >out 2>&1
	has saved.scope '| all rules hold ('
	try run --verify saved.scope
	is "--verify of a continued script with $line" "$status" 0
	sed 's/^| all rules hold/| a rule is broken/' saved.scope >broken.scope
	try run --verify broken.scope
	is "--verify of a violation that has gone, in $line" "$status" 1
done
for line in 'get a' 'get a; get b'; do
	gives 1 0 'put a "all rules hold (1)"' '| OK' "$line" '| a' '| all rules hold (2)' "# recorded by $("$ETCDSCOPE" --version | cut -d ' ' -f 1,2)"
done
finish
