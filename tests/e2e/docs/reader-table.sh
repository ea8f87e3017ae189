# Each example in the tables of src/session/script/README.md has the result that its row states.
. tests/e2e/cli/expect.inc

result_of() # LINE of $work/script
{
	sed "$1d" "$work/script" >"$work/without"
	try run "$work/without"
	mv "$work/out" "$work/out-without"
	try run "$work/script"
	if [ $status != 0 ]; then
		grep -q "script:$1:" "$work/err" && echo error
	elif ! cmp -s "$work/out" "$work/out-without"; then
		echo runs
	elif grep -qE "skipped lines? ([0-9]+[^0-9(]+)?$1 " "$work/err"; then
		echo skipped
	else
		echo ignored
	fi
}

grep '^|.*\*\*`' src/session/script/README.md >"$work/rows" || complain 'no rows were found'
while IFS='|' read -r _ _ _ result example function _; do
	printf '%s\n' "$example" | grep -o '\**`[^`]*`' >"$work/lines"
	tr -d '*`' <"$work/lines" >"$work/script"
	is "$example" " $(result_of "$(sed -n '/^\*/=' "$work/lines")") " "$result"
	has src/session/script/line_reader.c " $(echo "$function" | tr -d ' `')("
done <"$work/rows"
finish
