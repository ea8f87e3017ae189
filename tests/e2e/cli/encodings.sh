# A file in each encoding gives the result of the UTF-8 file, or an error that names the encoding and the line.
# shellcheck source=tests/e2e/cli/expect.inc
. tests/e2e/cli/expect.inc
export XDG_STATE_HOME="$work/state" XDG_DATA_HOME="$work/data"

value='wärme 🙂'
printf 'put a 1\nput k "%s"\nget k --print-value-only\n' "$value" >"$work/clean"

encode() # ENCODING; with a byte order mark and CR LF
{
	{ printf '\357\273\277' && awk '{ print $0 "\r" }' "$work/clean"; } | iconv -f UTF-8 -t "$1"
}

at_prompt() # LINE
{
	echo "$1" | "$ETCDSCOPE" repl >"$work/out" 2>"$work/err"
}

for encoding in UTF-8 UTF-16LE UTF-16BE; do
	file=$work/$encoding.scope
	encode $encoding >"$file"
	is "run of $encoding" "$("$ETCDSCOPE" run "$file" | tail -n 1)" "$value"
	is "a pipe of $encoding" "$(encode $encoding | "$ETCDSCOPE" run - | tail -n 1)" "$value"
	at_prompt "source $file"
	is "source of $encoding" "$(tail -n 1 "$work/out")" "$value"
	try run --update "$file"
	iconv -f $encoding -t UTF-8 "$file" >"$work/updated"
	has "$work/updated" "| $value"
	try run --verify "$file"
	is "--verify of $encoding" "$(cat "$work/out")" '1 passed, 0 failed'
done

rejected() # FILE LINE
{
	cp "$1" "$work/before"
	for mode in run 'run --verify' 'run --update' --plain repl; do
		# shellcheck disable=SC2086 # a mode and its option
		try $mode "$1" </dev/null
		is "status of $mode $1" "$status" 2
		has "$work/err" "$1:$2: "
		has "$work/err" 'its encoding is invalid: expected UTF-8'
	done
	cmp "$1" "$work/before" || complain "$1 has changed"
	for command in source demo; do
		at_prompt "$command $1"
		has "$work/err" "$1:$2: the script cannot be read (its encoding is invalid"
	done
	"$ETCDSCOPE" repl <"$1" >"$work/out" 2>"$work/err"
	is "status of a pipe of $1" $? 2
	has "$work/err" 'of standard input has an invalid encoding'
}

printf 'put a 1\nput k w\344rme\n' >"$work/cp1252.scope"
rejected "$work/cp1252.scope" 2
iconv -f UTF-8 -t UTF-16LE "$work/clean" >"$work/no-mark.scope"
rejected "$work/no-mark.scope" 1
encode UTF-32LE >"$work/utf32.scope"
rejected "$work/utf32.scope" 1
printf '\377\376#\0\n\0\075\330b\0\n\0' >"$work/half-a-pair.scope"
rejected "$work/half-a-pair.scope" 2

# In a pipe, CR alone ends no line either.
for text in '# c\rget a\r' 'get a\rget b\r' 'get a\r\r\n' "# it's\rget a\r"; do
	for mode in 'run -' repl --plain 'open tests/fixtures/plain.db'; do
		# shellcheck disable=SC2086 # a mode may have an argument
		printf '%b' "$text" | "$ETCDSCOPE" $mode >"$work/out" 2>&1
		is "status of $mode for $text" $? 2
		has "$work/out" 'unexpected carriage return'
	done
done

# Other files that the program reads.
mkdir -p "$XDG_DATA_HOME/etcdscope/demos"
cp "$work/cp1252.scope" "$XDG_DATA_HOME/etcdscope/demos/waerme.scope"
at_prompt 'demo waerme'
has "$work/err" 'its encoding is invalid'
try run --grade "$work/cp1252.scope"
has "$work/out" 'cp1252.scope:2: rejected: its encoding is invalid'
try run --grade --exercises="$XDG_DATA_HOME/etcdscope/demos" "$work/clean"
has "$work/err" 'waerme.scope: its encoding is invalid'
printf '{\n"name": "gr\374n"}\n' >"$work/theme.json"
try theme --check "$work/theme.json"
has "$work/err" 'theme.json:2: its encoding is invalid'
printf 'kind: ConfigMap # \344\n' >"$work/manifest.yaml"
at_prompt "kube on; kubectl apply -f $work/manifest.yaml"
has "$work/err" 'manifest.yaml: its encoding is invalid'
finish
