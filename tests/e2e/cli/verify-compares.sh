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
	has err 'a.scope:3: the script ends here, before its last command'
	gives 2 2 'put a 1' '| OK' "$command" 'get a'
	gives 2 2 'put a 1' '| OK' "$command; get a"
	gives 0 0 'put a 1' '| OK' "$command" '# a comment' 'Some notes.'
done
for later in '$ etcdctl get a' 'sleep 1; kill S1' 'kubectl get pods' 'A=1 etcdctl get a' check; do
	gives 2 2 quit "$later"
done
gives 0 0 'wait 1 && exit || get a'
future='| Error: etcdserver: mvcc: required revision is a future revision'
for command in 'exit 1' exit; do
	gives 1 2 "get a --rev=9 || $command" 'put a 1'
	has err 'a.scope:1: the script exits here with status 1'
	gives 2 2 "get a --rev=9 || $command" "$future" 'put a 1'
	gives 2 2 "get a --rev=9 || $command" "$future"
done
gives 2 2 'get a --rev=9 || quit' "$future" 'put a 1'
gives 0 0 'get a --rev=9 || true' "$future"
gives 2 2 'put a 1' '| OK' 'exit 3'
printf '%s\n' 'put a 1' '| OK' quit 'del a' '# recorded by etcdscope 1.0.20' >old.scope
try run old.scope
is 'run of an old script with a command after quit' "$status $(cat out)" '0 OK'
printf '%s\n' 'demo old.scope' 'goto end' 'get a --print-value-only' | "$ETCDSCOPE" repl >out 2>err
is 'the same as a demo' "$? $(tail -n 1 out)" '0 1'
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

# `check` verifies in a script that `repl` has continued.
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
