# `show` prints the same in run, a pipe and a demo, so a lesson that has it still verifies after it is saved.
. tests/e2e/cli/expect.inc
cd "$work" || exit 1

views='client members watch store trace path time disk wal latency S2'
{
	printf '%s\n' 'watch a' 'lease grant 2' 'put a 1 --lease=1' 'wait 3' 'lease grant 9' 'put a 2'
	for view in $views; do echo "show $view"; done
} >free.scope
"$ETCDSCOPE" run --update free.scope >/dev/null || complain 'the script fails'
grep -v '^[|#]' free.scope >commands
is 'a pipe' "$("$ETCDSCOPE" repl <commands | grep .)" "$(sed -n 's/^| //p' free.scope)"

{ printf '%s\n' 'set layout lease' '#? What changes?' && cat commands && printf '%s\n' 'show story' 'show screen'; } >lesson.scope
for script in commands lesson.scope; do
	rm -f saved.scope
	printf '%s\n' "demo ./$script" 'goto end' 'save saved.scope' | "$ETCDSCOPE" repl >/dev/null
	has saved.scope 'keyIndex'
	try run --verify saved.scope
	is "--verify of $script after it is saved: $(cat out)" $status 0
	[ $script = commands ] && is 'notes about the views' "$(grep -c 'explanatory output' out)" 0
done

# Release 0.4 recorded the marks of a demo's step.
cat >old.scope <<'EOF'
#? What changes?
lease grant 2
| lease 0000000000000001 granted with TTL(2s)
put a 1
| OK
wait 3
show watch
|  lease 1  EXPIRED at 2.500 s
show store
|  revision 2   keys 1   rows 1   compacted none
|  keyIndex   a         {2}                                       2        1  *new
|  bbolt      revision key       value  create  mod   version  lease
|             (2,0)    a         1           2    2         1  -              *new
# recorded by etcdscope 0.4.0
EOF
try run --verify old.scope
is "--verify of a recording of 0.4: $(cat out)" $status 0
sed 's/{2}/{3}/' old.scope >wrong.scope
try run --verify wrong.scope
is '--verify of a wrong marked line' $status 1

finish
