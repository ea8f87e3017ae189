#!/bin/sh
# Scripts that the ways of running them could read differently.  seven-ways.sh has random ones.
. tests/e2e/cli/expect.inc
cd "$work" || exit
export XDG_STATE_HOME="$work"

script() # lines of f.scope
{
	printf '%s\n' "$@" >f.scope
}

# Pipes the lines into the program, whose arguments are the words of $1.  Leaves $status, and all output in `out`.
piped()
{
	arguments=$1
	shift
	# shellcheck disable=SC2086
	printf '%s\n' "$@" | "$ETCDSCOPE" $arguments >out 2>&1
	status=$?
}

run_way() # way
{
	case $1 in
	run) piped 'run f.scope' ;;
	pipe) piped 'run -' "$(cat f.scope)" ;;
	update) piped 'run --update f.scope' ;;
	source) piped repl 'source f.scope' ;;
	repl) piped 'repl f.scope' ;;
	demo) piped 'demo f.scope' 'goto end' ;;
	esac
}

expect() # ways, status, text of the output
{
	for way in $1; do
		run_way "$way"
		is "$way of $(cat f.scope): the status" "$status" "$2"
		[ -z "${3-}" ] || grep -qF -e "$3" out || complain "$way of $(cat f.scope) lacks $3: $(cat out)"
	done
}

# A late bug.
script 'put a 0' 'bug commit-half' 'put a 1'
expect 'run pipe source repl demo' 1 'Committed Is Durable is broken'
piped repl 'source f.scope' 'save violated.scope'
piped 'run --update violated.scope'
is '--update of a violation' "$status" 1
has violated.scope '| Committed Is Durable is broken'
for late in 'put a 0; bug commit-half' 'put a 0
bu commit-half'; do
	script "$late" 'put a 1' new
	expect 'run pipe source repl demo update' 1 'is broken'
done
rm f.scope
piped repl 'lease grant 100' 'bu lease-kept --continue' 'save f.scope'
expect 'run pipe source repl demo update' 0
script 'put a 0' bug 'bug --off' 'put a 1'
expect 'run pipe' 0
for setting in version 'set check end' 'new --check=end'; do
	script "$setting" 'set check' check
	piped 'run f.scope'
	is "the mode after $setting" "$(grep -c -e '^step$' -e '^all rules hold' out)" 2
done
script 'put a 0' 'bug commit-half --continue' 'put a 1'
expect 'run source repl demo' 0
# Checks do not end after some number of events.
script 'wait 3000' 'bug commit-half' 'put a 1'
expect run 1 'is broken'
# A large store is checked at rest too.  The end of the script cannot show this violation, because its watcher is gone.
script 'bug watch-after-snapshot' "$(yes 'put k v' | head -n 5000)" 'set snapshot-count 2' 'set snapshot-catchup-entries 0' \
	'watch a --endpoints=S3' 'cut S1 S3' "$(yes 'put a 1' | head -n 4)" heal 'wait 300' 'unwatch w1'
piped 'run f.scope'
is 'a missed event in a large store' "$status $(grep -c '^Watches Are Reliable is broken' out)" '1 1'
[ "$(sed -n 's/.*(event \([0-9]*\),.*/\1/p' out | head -n 1)" -gt 100000 ] || complain 'the bug was not late enough'
script 'bug commit-half' 'put a 1'
expect 'run pipe source repl demo' 1 'is broken'

# A rejected line of an opened script.
script 'put a 1' 'partition S9' 'put b 2'
expect 'run pipe source' 2
expect 'repl demo' 2 'f.scope:2: Error: unknown member "S9"'
piped 'repl f.scope' 'goto start' 'goto end' 'save saved.scope'
is 'reports of one rejected line' "$(grep -c S9 out)" 1
piped repl 'demo f.scope' 'save unplayed.scope'
is 'saving a script that has not run' "$status $(grep -c S9 out)" '0 0'
has unplayed.scope '| Error: unknown member'
script 'partition S9' '#? Set up?' 'put a 1'
expect 'repl demo' 2 'f.scope:1: Error'
script 'put a 1' 'set members x'
expect 'run source repl demo' 2
script 'put a 1' 'exit 3'
expect 'source repl demo' 3 'f.scope:2: the script exited with status 3'
script 'partition S9' 'exit 3'
expect 'run source repl demo' 3
for passed_on in ' || exit' '; exit' '; exit $?'; do
	script "lease revoke 77$passed_on" 'put a 1'
	expect 'run pipe source repl demo' 1
done
for exit in '; exit' '
exit $?'; do
	script "get a | grep zzz$exit"
	expect 'run pipe source repl demo' 2
done
script 'get a | grep zzz; exit 3'
expect 'run pipe source repl demo' 3
script 'lease revoke 77 || true' 'exit $?'
expect 'run source repl demo' 0
for excused in 'partition S9 || true' 'partition S9 || put a 1' 'partition S9
| Error: unknown member' 'lease revoke 77' 'put a 1; exit'; do
	script "$excused"
	expect 'run source repl demo' 0
done

# Doubtful syntax is rejected in a file, as it is in a typed line.
script 'put b 1' 'txn then del a;echo done'
expect 'run pipe source repl demo update' 2 ':2: the word a;echo contains an operator'
script 'put b 1' 'say The leader dies; watch what happens'
expect 'run pipe source repl demo update' 2 'may be text or a command'
script 'put b 1' 'put k a\b >/dev/null'
expect 'run pipe source repl demo update' 2 ':2: a redirection selects shell quoting'

# The names of requests.
script 'put a 1' '#? q' 'lock L &' 'lock L &' 'interrupt r2'
expect 'run repl demo' 0
expect 'source pipe' 2 ':5: r2 means another request'
has out 'as NAME'
for command in 'kill r2 --power' 'terminate r2 || true' 'why r2' 'drop r2' 'stall r2' 'resume r2'; do
	script 'put a 1' '#? q' 'lock L &' 'lock L &' "$command"
	expect 'source pipe' 2 'r2 means another request'
done
script 'lock L &' 'kill r1' '#? q' 'put a 1'
expect 'source pipe' 2 'have no names such as r1'
script 'put a 1' '#? q' 'as A lock L &' 'as B lock L &' 'interrupt B'
expect 'run source pipe' 0
script 'put a 1' '#? q' new 'lock L &' 'interrupt r1'
expect 'run source pipe' 0
for set_up in 'kube on' version 'grpc-proxy start'; do
	script "$set_up" '#? q' 'lock L &' 'interrupt r1'
	expect 'run source pipe' 0
done

# The search for a question reads a long file to its end, and the run then continues where it was.
{ yes "# $(printf %0100d 0)" | head -n 12000 && printf '%s\n' 'put a 0 &' '#? q' 'put a 1 &'; } >f.scope
piped 'run f.scope'
is 'a long file with a late question' "$status $(tr '\n' , <out)" '0 OK,r1: OK,'

# A recording gets its first question.
script 'put a 1' 'lock L &' 'lock L &' 'kill r2' 'wait 12' 'get L --prefix --keys-only'
expect update 0
has f.scope '| L/2'
{ head -n 2 f.scope && echo '#? q' && tail -n +3 f.scope; } >asked.scope
cp asked.scope f.scope
expect update 2 'not updated'
has out 'as NAME'
cmp -s f.scope asked.scope || complain '--update has changed the file that it rejected'
{ echo '#?' && cat asked.scope; } >f.scope
expect update 0
has f.scope '| L/2'
script 'put a 1' '| OK' '#? q' 'put b 2 &' '| r2: OK'
expect update 0
has f.scope '| r1: OK'

# A pasted table.
script '$ etcdctl put a 1' '| OK' '+------+---+' '| 77aa | x |' '+------+---+' '$ etcdctl put b 2'
expect update 0
is 'the table after --update' "$(grep -c -e '^| 77aa | x |$' -e '^| OK$' f.scope)" 3
piped 'run --verify f.scope'
is '--verify with a table' "$status" 0

# A rejected goto stays, and the steps ahead still count as not played.
script 'put a 1' 'put a 2' 'put a 3'
piped repl 'demo f.scope' next 'goto 3.999' 'get a --print-value-only' branch
has out 'step 3 has no event 999'
is 'the value after a rejected goto' "$(grep -x '[0-9]' out)" 1
is 'the branches after it' "$(grep -c '^[* ] [a-z]*: ' out)" 1
piped repl 'put a 1' 'put a 2' undo 'goto 2.999' 'goto 9' 'save undone.scope'
is 'an undone command after a rejected goto' "$(grep ^put undone.scope)" 'put a 1'

# sim keeps an earlier script.
piped 'sim --bug=commit-half'
set -- sim-*.scope
echo '# edited' >>"$1"
piped 'sim --bug=commit-half'
has "$1" '# edited'
has "${1%.scope}-1.scope" 'bug commit-half'
finish
