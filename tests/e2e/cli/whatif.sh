# whatif at the prompt: lines with several commands, the width of its tables, and the steps of an opened run.
. tests/e2e/cli/expect.inc
cd "$work" || exit 1

repl() # LINE...
{
	printf '%s\n' "$@" | "$ETCDSCOPE" repl >out 2>err
}

repl 'put k old' 'whatif put k new; del k' 'get k --print-value-only'
is 'neither command really runs' "$(tail -1 out)" old
is 'lines that are wider than 80 columns' "$(awk 'length > 80' out)" ''

for line in 'whatif put k v; get k; del k' 'whatif put k v && del k' 'whatif put k v | head -1; del k' 'whatif; del k'; do
	repl "$line"
	has err 'whatif takes one command, or two'
done

repl 'whatif --open=2,1 put k v' next next next
has out '> kill S1'
has out 'The write is stored, unknown to the client.'

repl 'whatif --open=2,1 put k v' 'save whole.scope' 'kill S2' 'save changed.scope' next next next
has whole.scope 'restart S1'
is 'the commands after a typed one' "$(grep -v -e '^#' -e '^set etcd' changed.scope)" 'kill S2'
is 'the story of a changed run' "$(grep -c 'wins term' out)" 0

repl 'record played.scope' 'whatif --open=2,1 put a 1' 'put b 2' 'goto end' 'save saved.scope'
has played.scope 'restart S1'
is 'the recording of a changed run that was played' "$(cat played.scope)" "$(cat saved.scope)"
repl 'record left.scope' 'whatif --open=2,1 put a 1' 'put b 2' 'goto end' 'put c 3 -w json' back 'put d 4'
try run --verify left-1.scope
is 'its copy after a step back' "$(cat out)" '1 passed, 0 failed'

# Rows keep the numbers of release 803c3f7b, in which a restarted member served before it had caught up.
printf '%s\n' 'kill S3' 'put a 0' 'restart S3' 'whatif put a 1 --endpoints=S3' >"$work/restart.scope"
try run "$work/restart.scope"
for row in '1 *S3 gets the request' '3 *0.1 s: S3 sends MsgProp' '8 *0.1 s: S3 replies'; do
	grep -q "^$row" "$work/out" || complain "no row $row: $(cat "$work/out")"
done
finish
