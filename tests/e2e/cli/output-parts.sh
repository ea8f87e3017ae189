# A value that copies one of the program's messages is drawn, filtered and verified as a value.
. tests/e2e/cli/expect.inc
cd "$work" || exit 1

# Escape sequences end in m, so that letter stays.
mask() { tr 'a-ln-zA-Z' '[x*]'; }

screen_with() # the lines to type
{
	rm -f screen.ans
	printf '%s\n' "$@" 'export screen.ans' | "$ETCDSCOPE" repl >/dev/null && mask <screen.ans
}

verifies() # the status, and the lines of a recording of an older release
{
	expected=$1
	shift
	printf '%s\n' "$@" >old.scope
	try run --verify old.scope
	is "--verify of: $*" $status "$expected"
}

while read -r value; do
	twin=$(printf '%s' "$value" | mask)
	for get in 'get a --print-value-only' 'get a' "txn then 'get a' 'get a' 'get a' 'get a'"; do
		[ "$(screen_with 'put b 1 &' "put a '$value'" "$get")" = "$(screen_with 'put b 1 &' "put a '$twin'" "$get")" ] ||
			complain "the screen after $get treats \"$value\" as a message"
	done
	printf '%s\n' "put a '$value'" 'get a --print-value-only | hexdump -C | head -1' >filter.scope
	try run filter.scope
	is "hexdump of $value" "$(tail -n 1 out | cut -c 1-8)" 00000000
	verifies 0 "put a '$value'" '| OK' 'get a --print-value-only' "| $value"
	verifies 1 "put a '$value'" '| OK' 'get a --print-value-only' "| $value, reworded"
	verifies 1 "put a '$value'" '| OK' 'get a --print-value-only'
	verifies 1 'get a --print-value-only' "| $value"
	verifies 1 "put a '$value'" '| OK' 'get a --print-value-only; get b' "| $value, reworded"
done <<'END'
Error: disk
Error: etcdserver: no leader
r1: Error: context deadline exceeded
note: --cacert: without effect here
interrupted: wait was still waiting
Equal Stores is broken: x (event 9, 0.000 s)
w1: DELETE a (mod 3)
Usage: put KEY VALUE
END

# An error keeps its colour, also after a filter and when it comes late.
error_style() { grep -o '\[[0-9;]*mError' screen.ans | sort -u; }
screen_with 'put a "Error: disk"' 'get a --print-value-only' >/dev/null
plain=$(error_style)
screen_with 'get a --rev=9' >/dev/null
coloured=$(error_style)
[ -n "$coloured" ] && [ "$coloured" != "$plain" ] || complain 'an error has no colour of its own'
screen_with 'get a --rev=9 2>&1 | grep Error | tail -1' >/dev/null
is 'the colour of a filtered error' "$(error_style)" "$coloured"
screen_with 'kill S2 S3' 'put a 1 &' 'wait 6' >/dev/null
is 'the colour of a late error' "$(error_style)" "$coloured"

# The note of a TLS flag is not part of the response.
printf '%s\n' 'put a 1' 'get a --cacert=x | hexdump -C' >filter.scope
try run filter.scope
is 'hexdump after a note' "$(cut -c 1-21 out | xargs)" 'OK note: --cacert: witho 00000000 61 0a 31 0a 00000004'
verifies 0 'kill S9 | grep Error' '| Error: old wording'

finish
