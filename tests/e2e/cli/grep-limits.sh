# grep accepts ordinary patterns and spellings, and names what it rejects.
. tests/e2e/cli/expect.inc

value='peer 10.0.12.255:2380 and 1.2.3, -etcd'

filter() # its words
{
	printf '%s\n' "put k '$value' >/dev/null" "get k --print-value-only | $1" >"$work/f.scope"
	try run "$work/f.scope"
}

prints() # filter, GNU grep's output
{
	filter "$1"
	is "$1" "$status $(cat "$work/out" "$work/err")" "0 $2"
}

rejects() # filter, a part of the message
{
	filter "$1"
	is "status of $1" "$status" 2
	has "$work/err" "$2"
}

prints "grep -oE '([0-9]{1,3}\.){3}[0-9]{1,3}'" 10.0.12.255
prints "grep -o '\([0-9]\{1,3\}\.\)\{3\}[0-9]\{1,3\}'" 10.0.12.255
prints "grep -E '^.{0,80}$'" "$value"
prints "grep -cE '^.{255}'" 0
prints "grep -cE '(.{250}){4}'" 0
prints "grep -oE '(peer|and){1,2}'" 'peer
and'
prints "egrep -o '[0-9]{4}|xyz'" 2380
prints "grep -oE '[a-z]+ +[0-9]+\.[0-9]+\.[0-9]+\.[0-9]+:[0-9]+ +[a-z]+'" 'peer 10.0.12.255:2380 and'
prints "grep -oE '$(printf '.?%.0s' $(seq 125))'" "$value"
prints 'grep -o -e -etcd' -etcd
prints 'grep -oe peer' peer
prints 'grep -e PEER -ci' 1
prints "grep -cE '[a-z]+[0-9]'" 0
prints "grep -cE 'x+)|p+'" 1
prints "grep -oi '^[a-Z]*'" peer

rejects "grep -E 'a{256}'" 'a count is above the limit of 255'
rejects "grep -E 'a{1,99999999999999999999}'" 'a count is above the limit of 255'
rejects "grep -E '(.{250}){6}'" 'above the limit of 1300 characters'
rejects "grep -E '((a{200}){200}){200}'" 'above the limit of 1300 characters'
rejects "grep '.$(printf '%0256d' 0)'" 'above the limit of 256 bytes'
prints "grep -cE '(a*){9}'" 1
rejects "grep -E '\d+'" 'for \d, write [0-9]'
rejects "grep '[:alpha:]'" 'as in [[:alpha:]]'
rejects "grep -i '[Z-a]'" 'expected a set such as'
rejects "grep -E '(a'" '-F takes literal text'
rejects 'grep -n peer' '-n is not supported'
rejects 'grep -iw peer' '-w is not supported'
rejects 'grep --color peer' '--color is not supported'
rejects 'grep -e a -e b' 'one pattern'
rejects 'grep -e' 'usage of the built-in grep'

echo 'why | egrep -c "error|leader"' >"$work/f.scope"
try run "$work/f.scope"
is 'egrep after free text' "$status $(cat "$work/out")" '0 1'

# Release 1.0.20 took these patterns literally, and its recordings still do.
cat >"$work/old.scope" <<'END'
put k -- '-etcd a**'
| OK
get k | grep -etcd
| -etcd a**
get k | grep -e
| -etcd a**
get k | grep 'a**'
| -etcd a**
# recorded by etcdscope 1.0.20
END
try run --verify "$work/old.scope"
is 'an old recording' "$status $(cat "$work/out")" '0 1 passed, 0 failed'

finish
