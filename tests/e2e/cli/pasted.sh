# Texts from elsewhere at the prompt: they are understood, or nothing of them is run and stored.
. tests/e2e/cli/expect.inc
XDG_STATE_HOME=$work/state
export XDG_STATE_HOME

talk() # standard input: the lines
{
	"$ETCDSCOPE" repl >"$work/out" 2>"$work/err"
	status=$?
}

# A conditional write, as a shell hands it over, keeps its condition.
talk <<'END'
etcdctl put owner alice
etcdctl txn <<< 'create("owner") = "0"

put owner bob

'
etcdctl get owner
put motd 'line one
line two'
get motd
END
is 'output of a conditional write' "$(cat "$work/out")" 'OK
FAILURE
owner
alice
OK
motd
line one
line two'

# The third empty line runs a transaction.
talk <<'END'
put user1 bad
txn -i
value("user1") = "bad"

del user1

put user1 good

get user1
END
is 'output of a transaction' "$(cat "$work/out")" 'OK
compares:
success requests (get, put, del):
failure requests (get, put, del):
SUCCESS

1'

# A page with its answers: they are no commands.
talk <<'END'
$ etcdctl put color red
OK
$ etcdctl get color
color
red
END
is 'status of a page' $status 0
is 'output of a page' "$(cat "$work/out")" 'OK
color
red'

# A command for etcdctl needs no prompt, though others have one; what etcdctl printed is none.
printf '%s\n' '$ etcdctl put pa 1' OK 'etcdctl put pb 2' 'ETCDCTL_API=3 ./etcdctl put pc 3' 'sudo etcdctl put pd 4' '$ etcdctl version' \
	'etcdctl version: 3.4.23' /usr/bin/etcdctl '$ etcdctl get p --prefix --keys-only' >"$work/page.txt"
"$ETCDSCOPE" run "$work/page.txt" >"$work/out" 2>"$work/err"
is 'commands without a prompt' "$(grep -v version "$work/out" | tr -s '\n' ' ')" 'OK OK OK OK pa pb pc pd '

# What cannot be understood is refused by its name, and is not stored.
refused() # LINE, words of the message
{
	printf '%s\nget k\n' "$1" >"$work/lines"
	talk <"$work/lines"
	is "output of $1" "$(cat "$work/out")" ''
	has "$work/err" "$2"
}
refused 'etcdctl put k "$(cat size.txt)"' '$(...) is not supported'
refused 'etcdctl put k < size.txt' 'reads a host file'
refused 'etcdctl put k $VALUE' '$VALUE is not set'
refused 'test -f x && etcdctl put k 1' 'unknown command "test"'
refused 'if true; then etcdctl put k 1; fi' "if is unsupported shell syntax"
refused 'sudo echo etcdctl put k 1' 'cannot run the host program echo'
refused 'etcdctl get x | grep x && etcdctl put k 1' 'cannot be the condition'
refused 'etcdctl get x --rev=9 && A=1; etcdctl put k $A' 'cannot set a variable after'
refused 'printf %05d 1 | etcdctl put k' 'printf %0 is not supported'
refused 'etcdctl put k ^' 'is a Windows line continuation'
for first in 'f() {' '(' 'alias etcdctl=echo'; do
	refused "$first
etcdctl put k 1" "is unsupported shell syntax"
done
for options in -e '-euo pipefail' +x; do
	refused "set $options" 'append `|| exit` to each command'
done
for line in 'sleep 15; etcdctl --endpoints=S2 gte k' 'put k 1; get k >log' 'etcdctl get k >log; put k 1' \
	'frobnicate && put k 1' 'put k 1 & get $(date)'; do
	refused "$line" '(no command of the line was run)'
done
for line in 'etcdctl gte k' 'etcdctl gte "a; b" # c; d' 'put k 1; get k --unknown'; do
	echo "$line" | talk
	is "claims that nothing of $line was run" "$(grep -c 'no command' "$work/err")" 0
done
refused 'put k @repeat(67108865,x)' 'at most 67108864 bytes'
refused 'put k @repeat(5, x)' '@repeat(N,TEXT)'

# Nor is what stands behind it: it may have been the condition.  A command with a slip is none.
for line in 'test -f x || exit 1' 'etcdctl gett k && etcdctl get k' 'if true; then exit; fi' 'etcdctl putt k 1'; do
	printf 'put a 1\n%s\nput k 2\nget k\n' "$line" >"$work/lines"
	talk <"$work/lines"
	is "status behind $line" $status 2
	is "output behind $line" "$(cat "$work/out")" OK
	has "$work/err" 'The remaining input was not run'
	"$ETCDSCOPE" --plain <"$work/lines" >"$work/out" 2>&1
	has "$work/out" 'The remaining input was not run'
done

# An address in brackets is the same address.
printf 'put a 1 --endpoints=https://[127.0.0.1]:2379\nput a 1 --endpoints=[127.0.0.1]:22379\n' | talk
is 'addresses in brackets' "$(grep -c '^OK' "$work/out")" 2

# A word processor's space or quote is text, as for etcdctl, and one is told.
printf 'put a 1\nget a\302\240--rev=2\nwhy\n' | talk
has "$work/err" 'only looks like a space'
has "$work/out" 'only looks like a space'
printf 'put b \342\200\234hello world\342\200\235\n' | talk
has "$work/err" 'only looks like a quote'

printf 'docker exec e1 etcdctl put a 1\ndocker exec e1 etcdctl get a\n' >"$work/lines"
for how in repl 'run -'; do
	is "$how: notes on the container" "$("$ETCDSCOPE" $how <"$work/lines" 2>&1 | grep -c 'the container or host')" 1
done

# A page gives the same at the prompt and as a script.
gives() # lines as printf's %b has them, the output in one line
{
	printf '%b\n' "$1" >"$work/lines"
	for how in repl 'run -'; do
		is "$how: $1" "$("$ETCDSCOPE" $how <"$work/lines" 2>&1 | grep -Ev 'note: (the container or host|skipped line|ran line)' | tr '\n' ' ')" "$2 "
	done
}
for front in '> ' '❯ ' '➜  ~ ' 'controlplane $ ' '(venv) $ ' 'node1:~ # ' 'host:~ bob$ ' '[root@n ~]#' '$' \
	'time ' 'k exec etcd -- ' 'kubectl exec -c etcdctl p -- ' 'docker-compose exec etcd ' 'ssh n1 ' \
	'```sh\n' '$env:ETCDCTL_API=3\n' 'export ETCDCTL_ENDPOINTS=\n' 'sleep 1; '; do
	gives "${front}etcdctl put k 1\nget k" 'OK k 1'
done
gives 'put k 1 # etcdctl del k\nget k' 'OK k 1'
gives '$ etcdctl put k "del k"\nOK\n$ etcdctl get k\nk\ndel k\n$ etcdctl get k' 'OK k del k k del k'
gives 'etcdctl lease grant 9\nlease 694d77aa9e38260f granted with TTL(9s)\netcdctl put k 1' \
	'lease 0000000000000001 granted with TTL(9s) OK'
gives '$ etcdctl get theirs\ntheirs\nsome value\n$ etcdctl put k 1' OK
gives '$ etcdctl put k <<E\n> a\n> E\nget k' 'OK k a '
gives 'put k 1\netcdctl get k --keys-only | grep -v "^$"' 'OK k'
gives 'X=7\nput k ${X:-5}"${X:-a b}"$X:-1\nget k' 'OK k 777:-1'
gives 'X=7\nput k ${X:-${Y}}\nget k' 'OK k ${X:-${Y}}'
for line in 'timeout 3 etcdctl lease keep-alive 1 &' 'sudo -E timeout -s INT 2 etcdctl watch a' 'sh -c "timeout 1 etcdctl put k 1"'; do
	echo "$line" | "$ETCDSCOPE" repl >"$work/out" 2>"$work/err"
	is "status of $line" $? 2
	has "$work/err" 'timeout is not simulated'
done
gives 'time S2\nput k 1' OK # short for timeout
gives "etcdctl put k '@repeat(2,x)'\nget k" 'OK k @repeat(2,x)'

gives '$ etcdctl watch -i\nwatch k\n\n# In another terminal:\n$ etcdctl get k' 'watch w1 created'
printf '%s\n' '$ etcdctl watch -i' '$ etcdctl put k 1' '' Hello 'txn' '' '' '' '' 'Bye' | "$ETCDSCOPE" --plain >"$work/out" 2>"$work/err"
has "$work/err" 'note: skipped lines 4 (`Hello`), 10; ran line 5,'

# source passes over answers, but over no condition.
printf 'etcdctl put a 1\ntest -f x || exit\netcdctl put k 1\n' >"$work/page.txt"
echo "source $work/page.txt" | talk
is 'output of a file with a condition' "$(cat "$work/out")" ''
finish
