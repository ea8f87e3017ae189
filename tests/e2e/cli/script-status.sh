#!/bin/sh
# A script and piped lines end with the status of `exit`, or with 2 after a rejected command.
# shellcheck source=tests/e2e/cli/expect.inc
# shellcheck disable=SC2016
. tests/e2e/cli/expect.inc
cd "$work" || exit 1
all='run transcript repl plain demo'
prompts='repl plain demo'

feed() # MODE LINE...
{
	mode=$1
	shift
	printf '%s\n' "$@" >in.scope
	case $mode in
	run) "$ETCDSCOPE" run in.scope ;;
	transcript) "$ETCDSCOPE" run --transcript in.scope ;;
	repl) "$ETCDSCOPE" repl <in.scope ;;
	plain) "$ETCDSCOPE" --plain <in.scope ;;
	demo) "$ETCDSCOPE" demo 1 <in.scope ;;
	esac >out 2>err
	status=$?
}

gives() # STATUS LINE...; in each of $modes
{
	expected=$1
	shift
	for each in $modes; do
		feed "$each" "$@"
		is "the status of $each after: $*" "$status" "$expected"
	done
}

# sh is the reference for `exit`.  Its `get` fails like that of a future revision.
modes=$all
for line in 'get a --rev=99 || exit 1' 'get a || exit 1' 'exit 255' 'exit 130' 'get a; exit $?' 'get a --rev=99; exit $?' \
	'get a --rev=99 || exit' 'get a && exit' 'get a --rev=99 || true; exit $?' 'get a --rev=99 && get a || true; exit $?' \
	'get a --rev=99 || exit 0' 'get a --rev=99
exit $?'; do
	sh -c 'get() { [ $# = 1 ]; }; '"$line"
	gives $? "$line"
done
gives 0 'get a --rev=99' exit
gives 0 'get a --rev=99; quit'
for operand in x 256 -1 '1 2'; do
	gives 2 "exit $operand"
	has err 'invalid exit status'
done

for rejected in 'partition S9' 'net --delay=x' 'history --since=1.5' 'diff 99' 'get a --endpoints=S9' 'partition S9 && put a 1' 'get a --rev=99 || kill S9' \
	'kill S9; get a || true' 'kill S9 | head -1'; do
	gives 2 "$rejected" 'put b 1'
	has out OK
done
gives 2 'kill S9' 'exit 0'
gives 3 'kill S9' 'exit 3'
gives 2 'kill S9' '| OK'
gives 2 'kill S9' 'put a 1' '| Error: of another command'
gives 0 'kill S9' '| Error: unknown member' 'put a 1' '| OK'
gives 0 'start S1 || true'
gives 0 'start S1 && put a 1 || put a 2'
gives 0 'get a --rev=99' 'put' 'kubectl get pods'
gives 2 'kill S9 2>&1 | wc -l'
gives 2 'get a --endpoints=S9 >/dev/null 2>&1'
gives 0 'kill S9 2>&1 | wc -l' '| 1'
gives 0 'kill S9 || true' 'get a --rev=99 2>&1 | wc -l'
gives 128 'partition S9 || exit'
gives 1 'wait -1 || exit'
# As etcdctl 3.5.16 does.
for empty in 'watch b a' 'watch a a' 'set watch-output etcdctl; watch b a'; do
	gives 5 "$empty; exit"
done
has out 'watch was canceled (mvcc: watcher range is empty)'
modes='run transcript repl'
for fails in 'goto 99' 'branch none' 'back 1 2 3'; do
	gives 7 'set history on' "$fails || exit 7"
	gives 0 'set history on' "$fails && exit 7 || true"
done
gives 7 'set history on' 'get a --rev=99' 'put a 1' 'back && exit 7'
gives 7 'get a --rev=99; say Look && exit 7'
printf '%s\n' 'set history on' 'goto 99 || put b 1' 'get a --rev=99; say Look && put c 1' >conditions.scope
feed repl 'demo conditions.scope' 'goto end' 'get b d --print-value-only'
is 'conditions in a demo' "$(tail -n 2 out | xargs)" '1 1'
feed run undo
has err 'undo requires history'
modes=$all
for host in 'kill -9 $(pidof etcd)' 'sudo kill `pidof etcd`' 'diff a b >out' 'watch -n1 date >log'; do
	modes='run repl' gives 0 '$ etcdctl put a 1' "\$ $host" '$ etcdctl put b 1'
	is "the writes around $host" "$(grep -c OK out)" 2
	has err 'skipped line 2'
done
modes=$all
gives 2 '$ put a $(date)'
gives 2 '$ kill S1 && put a $(date)'
# Release 1.0.20 ignored any operand.
modes='run transcript'
gives 0 'put a 1' '| OK' 'quit for now' 'kill S9' '# recorded by etcdscope 1.0.20'
gives 0 'wait 1; exit x' '# recorded by etcdscope 1.0.20'
feed run 'put a 1' 'partition S9' 'start S1 || true' 'kill S9' '| Error: expected'
is 'the warnings of run' "$(cat err)" 'in.scope:2: warning: this command was rejected, and the script continues'

modes=$prompts
echo 'kill S9' >rejects.scope
printf '%s\n' 'kill S9' '| Error: unknown member' >expects.scope
gives 2 'source rejects.scope'
gives 0 'source expects.scope'
gives 0 'source rejects.scope || true'
echo 'exit 5' >five.scope
gives 5 'source five.scope'
has err 'five.scope:1: the script exited with status 5'
gives 5 'source five.scope || exit'
gives 1 'save missing/x || exit 1' 'put a 1'
is 'the writes after exit' "$(grep -c OK out)" 0
gives 2 'goto 99 || exit'
gives 0 'goto 99 || true'
gives 0 'goto 99 && put a 1 || put a 2'
printf '%s\n' 'goto 99 || true' 'put a 1' >handles.scope
gives 0 'source handles.scope'
has out OK
gives 2 'demo gone.scope'
has err 'gone.scope: the script cannot be read'
gives 2 sleep
has err 'as in `sleep 3`'

# A line that cannot run is named on standard error alone.
for line in 'ptu a 1' 'export x.unknown' 'save missing/x.scope' 'goto 999'; do
	feed repl "$line"
	mv err of-repl
	for each in $prompts; do
		feed "$each" "$line" 'show exit'
		is "$line in $each" "$status $(cut -c 1-20 err)" "2 $(cut -c 1-20 of-repl)"
		is "errors in the output of $line in $each" "$(grep -c Error out)" 0
		has out 'exit status 2'
	done
done

for each in run $prompts; do
	for case in '128 kill S9' '128 put' '1 put a 1 --unknown' '128 show unknown' '1 get a --rev=99'; do
		feed "$each" 'put a 1' "${case#* }" 'show exit' why 'show exit' 'put a 2' 'show exit'
		is "show exit after ${case#* } in $each" "$(sed -n 's/^exit status //p' out | xargs)" "${case%% *} ${case%% *} 0"
	done
done

# A limit on the size of files stands for a full disk.
limited() { (trap '' XFSZ && ulimit -f "$1" && shift && "$ETCDSCOPE" "$@" 2>&1; echo "status $?") | cat >out; }
for mode in repl --plain; do
	rm -rf cut.scope "$XDG_STATE_HOME"
	printf '%s\n' 'record cut.scope' 'put a @repeat(9000,x)' 'get a' | limited 4 $mode
	has out 'cut.scope cannot be written'
	has out 'status 1'
	rm -rf "$XDG_STATE_HOME"
	mkdir -p "$XDG_STATE_HOME/etcdscope"
	cp "$ROOT/tests/golden/released/4b10b4f/journal-1" "$XDG_STATE_HOME/etcdscope"
	printf '%s\n' 'put a @repeat(9000,x)' 'get a' | limited 4 --restore $mode
	has out 'not written'
	has out 'status 1'
done

# Ctrl-C ends piped input, whether a command runs or the next line is awaited.
mkfifo pipe answers
for mode in repl --plain 'demo 1' 'run -'; do
	for last in 'wait 1000000000' ''; do
		# shellcheck disable=SC2086
		perl -e '$SIG{INT} = "DEFAULT"; exec @ARGV' "$ETCDSCOPE" $mode <pipe >answers 2>err &
		pid=$!
		exec 3>pipe 4<answers
		printf '%s\n' 'put ready 1' >&3
		while read -r answer <&4 && [ "$answer" != OK ]; do :; done
		[ -z "$last" ] || printf '%s\n' "$last" 'put later 1' >&3
		kill -INT $pid
		wait $pid
		is "the status of $mode after Ctrl-C in: $last" $? 130
		is "the writes of $mode after Ctrl-C in: $last" "$(grep -cx OK <&4)" 0
		exec 3>&- 4<&-
	done
done
finish
