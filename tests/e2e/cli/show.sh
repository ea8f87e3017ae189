# `show` prints the same in run, a pipe, source and a demo, so a lesson that has it still verifies after it is saved.
. tests/e2e/cli/expect.inc
cd "$work" || exit 1

views='counters quorum quorums numbers locks net files exit limits client members watch leases store story trace path time disk wal
latency screen S2'
{
	printf '%s\n' 'watch a' 'lease grant 2' 'put a 1 --lease=1' 'show screen' 'wait 3' 'lease grant 9' 'put a 2'
	for view in $views 'copies a' 'screen 120x40'; do echo "show $view"; done
} >commands
cp commands free.scope
"$ETCDSCOPE" run --update free.scope >/dev/null || complain 'the script fails'
printed=$(sed -n 's/^| //p' free.scope)
has free.scope 'Entry 6 was committed'
is 'a pipe' "$("$ETCDSCOPE" repl <commands | grep .)" "$printed"
is 'source' "$(echo 'source commands' | "$ETCDSCOPE" repl | grep .)" "$printed"

{ printf '%s\n' 'set layout lease' 'put b 0' '#? What changes?' '# A key.' && cat commands; } >lesson.scope
{ echo 'set history on' && cat commands; } >history.scope
for script in commands lesson.scope history.scope; do
	for flag in --color=never --ascii; do
		rm -f saved.scope
		printf '%s\n' "demo ./$script" 'goto end' 'goto 1' 'goto end' 'save saved.scope' | "$ETCDSCOPE" repl $flag >/dev/null
		has saved.scope 'keyIndex'
		try run --verify=all saved.scope
		is "--verify=all of $script after it is saved with $flag: $(cat out)" $status 0
	done
done

# Typed in a lesson, the two views picture that lesson.
printf '%s\n' 'demo ./lesson.scope' 'goto end' 'show screen' | "$ETCDSCOPE" repl >typed
has typed 'step 1 of 1'

# A view does not point to itself, as its pane does.
printf '%s\n' 'demo 31' 'goto end' "$(seq -f 'put /%g/k v' 60)" 'show latency' 'show screen' | "$ETCDSCOPE" repl >out 2>&1
is 'the omitted writers' "$(grep -o '[0-9] more.*' out | cut -c 3- | sed 's/ *$//')" 'more
more: show latency'
finish
