#!/bin/sh
# A line that a shell would run differently is rejected, and none of it runs.
. tests/e2e/cli/expect.inc
database=$PWD/tests/fixtures/recovery/compacted.tar.gz
cd "$work" || exit
export XDG_STATE_HOME="$work"

rejected() # line, part of the message
{
	printf '%s\n' "$1" >f.scope
	for mode in run 'run --update' repl; do
		# shellcheck disable=SC2086
		try $mode f.scope
		is "$mode of $1" "$status $(grep -cF -e "$2" err) $(cat out)" '2 1 '
	done
	for input in "$1" 'source f.scope'; do
		printf '%s\n' "$input" | "$ETCDSCOPE" repl >out 2>err
		is "$input, piped, for $1" "$? $(grep -cF -e "$2" err) $(cat out)" '2 1 '
	done
}

accepted() # line, its number of OKs
{
	printf '%s\n' "$1" >f.scope
	try run f.scope
	is "$1" "$status $(grep -c OK out)" "0 $2"
}

for line in 'etcdctl put a 1 && etcdctl put b 1 &' 'put a 1 || put b 1 &' 'sleep 5 && put a 1 &' 'put a 1 || true &' \
	'put a 1 && put b 1 & put c 1' "sh -c 'etcdctl put a 1; etcdctl put b 1' &" "sh -c 'etcdctl put a 1 && etcdctl put b 1 &'"; do
	rejected "$line" 'only a single command can run in the background'
done
rejected 'X=1 &' 'no variable in the background'
rejected 'export X=1 & put a 1' 'no variable in the background'
rejected 'exec etcdctl put a 1' 'exec would replace the shell'
rejected "sh -c 'exec etcdctl put a 1; etcdctl put b 1'" 'exec would replace the shell'
for line in 'env -u X etcdctl put a 1' 'sudo /usr/bin/env -i etcdctl put a 1' 'command -v etcdctl'; do
	rejected "$line" 'options of env and command'
done
rejected "sh -ec 'etcdctl get a --rev=9; etcdctl put b 1'" '-e is not supported'
rejected "sh -c 'etcdctl put a 1 || exit 1'" 'exit is not supported inside'
rejected 'put k x; get k | grep x; exit' 'sets no exit status'
rejected 'put a 1 || get a | grep x; exit' 'sets no exit status'

accepted 'docker exec etcd1 etcdctl put a 1' 1
accepted 'kubectl exec etcd -- etcdctl put a 1' 1
accepted "kubectl exec etcd -- sh -c 'exec etcdctl put a 1'" 1
accepted "sh -ec 'etcdctl put a 1 && etcdctl put b 1'" 2
accepted "sh -c 'etcdctl put a 1' &" 1
accepted 'env X=1 etcdctl put a 1' 1
accepted 'time etcdctl put a 1' 1
accepted 'sleep 2 &' 0
accepted 'put a 1 && put b 1; put c 1 &' 3

# A transcript does not skip such a line, but still skips other programs.
printf '%s\n' '$ etcdctl put a 1' 'put b 1 && put c 1 &' >f.scope
try run f.scope
is 'a transcript' "$status $(grep -c 'f.scope:2: only a single' err)" '2 1'
printf '%s\n' '$ ls && wget x &' '$ etcdctl put a 1' >f.scope
try run f.scope
is 'a transcript with other programs' "$status $(cat out)" '0 OK'

cd "$OLDPWD" && skip_without_libarchive
for input in 'get k | grep x; exit' 'status | grep x; exit' 'get k | grep x
exit $?'; do
	printf '%s\n' "$input" | "$ETCDSCOPE" open "$database" >"$work/out" 2>"$work/err"
	is "open with $input" "$? $(grep -c 'sets no exit status' "$work/err")" '2 1'
done
finish
