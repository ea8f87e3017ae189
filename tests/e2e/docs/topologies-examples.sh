# The examples of etcdscope-topologies(7), as rendered, do what the page says.
. tests/e2e/cli/expect.inc
command -v mandoc >/dev/null || { echo 'mandoc is not installed' && exit 77; }
mandoc -Tascii -Owidth=1000 man/etcdscope-topologies.7 | sed "s/.$(printf '\b')//g; s/^ *//" >"$work/page"

play() # LINE...; leaves $work/out
{
	printf '%s\n' "$@" | "$ETCDSCOPE" run - >"$work/out" 2>&1 && ! grep -q '^Error' "$work/out" || complain "$*: $(cat "$work/out")"
}

# Each line of the synopsis starts its server, with and without its options.
sed -n '/^SYNOPSIS$/,/^$/p' "$work/page" | sed '1d; $d' >"$work/synopsis"
set -- P1 E1 K1
while read -r line; do
	for options in 's/\[[^]]*\]//g' 's/[][]//g; s/=N$/=1000000/'; do
		play "$(echo "$line" | sed "$options")" "show $1"
		grep -q "^$1 .* running" "$work/out" || complain "$line does not start $1: $(cat "$work/out")"
	done
	shift
done <"$work/synopsis"
is 'servers without a synopsis' "$*" ''

# kine serves each form of a transaction.  The forms leave out the operands, which are the compared key and a value.
sed -n '/where k is a key:$/,/^K1 rejects/p' "$work/page" | grep 'then ' >"$work/forms"
is 'forms of a transaction' "$(wc -l <"$work/forms")" 5
while read -r form; do
	case $form in *compact_rev_key*) key=compact_rev_key ;; *) key=k ;; esac
	play 'new --store=kine' 'put k 0' \
		"txn $(echo "$form" | sed -E "s/  +\(.*//; s/= N/= 2/; s/,/ and/; s/ (get|del|put)/& $key/g; s/put $key/& 1/")"
	grep -qE '^(SUCCESS|FAILURE)$' "$work/out" || complain "$form: $(cat "$work/out")"
done <"$work/forms"

# The lease of a silent client expires within half a second of the time that the page gives.
# shellcheck disable=SC2046
set -- $(sed -n 's/.*with a TTL of \([0-9]*\) s, it expires after \([0-9]*\) s\..* silence its client with kill rN \([a-z-]*\)\..*/\1 \2 \3/p' "$work/page")
play 'grpc-proxy start' "lease grant $1" 'lease keep-alive 1 --endpoints=P1 &' "kill r2 $3" \
	"wait $(($2 * 1000 - 500))ms" 'lease list' 'wait 1' 'lease list'
is 'leases before and after that time' "$(grep '^found' "$work/out" | xargs)" 'found 1 leases found 0 leases'
finish
