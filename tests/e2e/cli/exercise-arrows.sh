# A word processor's arrow counts as `->` in a condition, unless it can be a value.
. tests/e2e/cli/expect.inc

grades() # verdict, condition, commands
{
	printf '%s\n' '# Arrow' '#! exercise arrow make' '#? Do it.' '#! allow put, kill' '#! goal It holds.' "#!   $2" >"$work/exercises/arrow.scope"
	printf '%s\n' 'exercise arrow' "$3" >"$work/attempt.scope"
	try run --grade --exercises="$work/exercises" "$work/attempt.scope"
	is "$2, after $3" "$(sed -n '1s/^[^ ]* \([a-z]*\).*/\1/p' "$work/out")$(cat "$work/err")" "$1"
}

mkdir "$work/exercises"
for arrow in '→' '–>' '—>'; do
	grades pass "response put * $arrow Error: context deadline exceeded" 'kill S2 S3; put a 1'
	grades fail "response put * $arrow Error: context deadline exceeded" 'put a 1'
	grades pass "probe get a $arrow a x $arrow y" "put a 'x $arrow y'"
	grades pass "probe get 'x $arrow y' $arrow * 1" "put 'x $arrow y' 1"
	grades pass "response put dir $arrow" "put dir '$arrow'"
	grades fail "response put dir $arrow" 'put dir up'
	grades pass "response put $arrow right -> OK" "put '$arrow' right"
done
finish
