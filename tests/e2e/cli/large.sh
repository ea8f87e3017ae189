# The screen with a large value and with many keys.  tests/bench/growth.py measures their cost.
. tests/e2e/cli/expect.inc
XDG_STATE_HOME=$work/state
export XDG_STATE_HOME

{
	printf 'put big @repeat(1400000,x)\nput words "@repeat(100000,a b )"\nget big\n'
	echo "export $work/big.txt"
	printf 'get big -w json\nexport %s/json.txt\n' "$work"
} >"$work/lines"
"$ETCDSCOPE" repl <"$work/lines" >"$work/out" 2>"$work/err"
is 'status with a large value' $? 0
has "$work/big.txt" '> get big'
has "$work/big.txt" '… more'
has "$work/json.txt" '{"header"'

awk 'BEGIN { for (i = 0; i < 100000; i++) printf "put /k%05d %d\n", i, i; print "get /k99999" }' >"$work/many"
printf 'source %s/many\nexport %s/many.txt\n' "$work" "$work" >"$work/lines"
"$ETCDSCOPE" repl <"$work/lines" >"$work/out" 2>"$work/err"
is 'status with many keys' $? 0
is 'the last of many keys' "$(tail -n 1 "$work/out")" 99999
has "$work/many.txt" '/k99999 {100001}'
has "$work/many.txt" '► (100001,0)'
finish
