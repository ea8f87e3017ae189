# Exit statuses, and messages that say what would be right.
. tests/e2e/cli/expect.inc

usage() # message, arguments...
{
	want=$1
	shift
	try "$@"
	is "status of $*" $status 2
	is "output of $*" "$(cat "$work/out")" ''
	is "message of $*" "$(cat "$work/err")" "etcdscope: $want"
}

try --version
is 'status of --version' $status 0
is --version "$(cat "$work/out")" 'etcdscope 1.0.25 (etcd 3.6.14)'
version=$(cat "$work/out")
for mode in run serve connect ctl sim why; do
	try $mode --version
	is "$mode --version" "$status $(cat "$work/out")" "0 $version"
done
try --help
is 'status of --help' $status 0
has "$work/out" 'usage: etcdscope [OPTIONS] [SCRIPT]'
has "$work/out" 'Exit status: 0'

usage 'unknown option --bogus: see `etcdscope --help`' --bogus
usage 'unknown option --membres: did you mean --members? see `etcdscope --help`' --membres=3
usage 'unknown option --memory: see `etcdscope --help`' --memory=3
usage 'unknown option -x: see `etcdscope --help`' -x
usage '--seed requires a value: --seed=N' --seed
usage '--ascii takes no value' --ascii=yes
usage 'invalid value --color=blue: expected 16, 256, true or never' --color=blue
usage 'invalid value --members=0: expected a number from 1 to 9' --members=0
usage 'invalid value --seed=-1: expected a number from 0 to 9223372036854775807' --seed=-1
usage 'dmeo is neither a mode nor a file: did you mean demo? see `etcdscope --help`' dmeo 1
usage 'invalid value --jobs=0: expected a number from 1 to 64' sim --jobs=0
usage 'invalid value --seeds=5..1: expected a number, or a range A..B with 0 <= A <= B < 2^64-1' sim --seeds=5..1
usage 'run requires a script: etcdscope run FILE... (- for standard input)' run
usage '--verify and --update are mutually exclusive' run --verify --update x
usage '--update cannot write to standard input: name the file' run --update -
usage 'invalid value --trace=some: expected story, raft or all' run --trace=some x
usage 'invalid value --write-out=yaml: expected simple, json, fields or table' run -w yaml x
advice='to record a session, type `record FILE` at the prompt'
usage "record is neither a mode nor a file: $advice" record x.scope
usage "--record is not an option of etcdscope without a mode: it applies to serve; $advice" --record x.scope
usage "--record is not an option of repl: it applies to serve; $advice" repl --record=x.scope
usage '--verify is not an option of etcdscope without a mode: it applies to run, run --endpoints' --verify
usage 'repl continues one script; to run several: etcdscope run FILE...' repl x y
usage 'expected one script; to run several: etcdscope run FILE...' a b
usage 'verify is an option of run: etcdscope run --verify FILE...' verify a
usage 'demo takes one number, name or file, and then a step: etcdscope demo 8 3' demo 1 2 3
usage 'invalid argument 5: sim takes only options, such as --seeds=A..B' sim 5
usage '--restore is not an option of run: it applies to demo, repl' run --restore x
usage 'theme requires --check: etcdscope theme --check NAME' theme dark
usage 'invalid value --check=x: expected off or step' run --check x
usage 'nothing: the script cannot be read (No such file or directory): see `etcdscope --help`' nothing

for mode in repl '--plain demo' 'run x' --version; do
	# shellcheck disable=SC2086
	try --theme=nope $mode
	is "status of --theme=nope $mode" $status 2
	has "$work/err" 'etcdscope: unknown theme nope: expected auto, dark'
done

# What arguments hold cannot act on the terminal, wherever messages go.
esc=$(printf '\033')
for arguments in "demo $esc[31m" "$esc[31m" "--$esc[31m" "--theme=$esc[31m" "run $esc[31m" "sim $esc[31m"; do
	# shellcheck disable=SC2086
	try $arguments
	is "status of an escape character" $status 2
	has "$work/err" '\x1b[31m'
	grep -q "$esc" "$work/err" && complain "an escape character got through: $(cat -v "$work/err")"
done

for members in 0 10 three; do
	try run --members=$members -
	is "status of --members=$members" $status 2
	has "$work/err" members
done

# Script errors: the file ends there, the next one runs; the status is 2.
printf 'put a 1\nget a\npit a\nget a\n' >"$work/bad"
printf 'put b 2\n' >"$work/good"
try run "$work/bad" "$work/good"
is 'status of a script error' $status 2
is 'output up to the error' "$(cat "$work/out")" 'OK
a
1
OK'
has "$work/err" "$work/bad:3: "
for line in 'put "a' 'put "\q"' 'txn' 'save x' 'back' 'source x' 'record x' 'demo 1' 'new --nothing=1' '|x'; do
	printf '%s\n' "$line" >"$work/bad"
	try run "$work/bad"
	is "status of $line" $status 2
	has "$work/err" "$work/bad:1: "
	[ "$(wc -l <"$work/err")" = 1 ] || complain "$line: more than one message: $(cat "$work/err")"
done
try run "$work/nowhere"
is 'status of a missing file' $status 2
has "$work/err" "$work/nowhere: "
try run "$work"
is 'status of a folder' $status 2

# Files of other systems are read, and written again, as they are.
printf 'put a 1\r\nget a\r\n' >"$work/crlf"
printf '\357\273\277put a 1\nget a\n' >"$work/mark"
printf '\377\376p\0u\0t\0 \0a\0 \0001\0\r\0\n\0g\0e\0t\0 \0a\0\r\0\n\0' >"$work/utf16"
for form in crlf mark utf16; do
	try run "$work/$form"
	is "status of a script ($form)" $status 0
	is "output of a script ($form)" "$(cat "$work/out")" 'OK
a
1'
	try run --update "$work/$form"
	try run --verify "$work/$form"
	is "output of an updated script ($form)" "$(cat "$work/out")" '1 passed, 0 failed'
done
is 'line ends after --update' "$(sed 's/^# recorded by [a-z 0-9.]*/#/' "$work/crlf" | od -An -c | tr -d ' \n')" \
	'setetcd3.6\r\nputa1\r\n|OK\r\ngeta\r\n|a\r\n|1\r\n#\r\n'
is 'line ends of UTF-16 after --update' "$(head -c 2 "$work/utf16" | od -An -tx1)" ' ff fe'
"$ETCDSCOPE" repl <"$work/crlf" >"$work/out" 2>"$work/err"
is 'status of typed lines with CR LF' $? 0

# Blanks at the ends of lines cannot be seen, and mean nothing.
printf 'txn  \nmod("a") = "0" \n  \nput a 1 \n\t\n\nend \t\nget a  \n' >"$work/blanks"
try run "$work/blanks"
is 'output of a script with blanks at the ends of lines' "$(cat "$work/out")" 'SUCCESS

OK
a
1'

# An error of the server is a result.
printf 'get a --rev=99\nput b 1\n' >"$work/error"
try run "$work/error"
is "status of a server's error" $status 0
is "a server's error" "$(cat "$work/out")" 'Error: etcdserver: mvcc: required revision is a future revision
OK'

# Commands of the screen do nothing, quit ends.
printf 'focus store\nplay\ntheme dark\nput a 1\nquit\nput b 1\n' >"$work/screen"
try run "$work/screen"
is 'status with commands of the screen' $status 0
is 'output with commands of the screen' "$(cat "$work/out")" OK

# Standard output that cannot be written.
if [ -w /dev/full ]; then
	for arguments in --help --version "run $work/good" "--plain $work/good" 'theme --check dark' 'sim --seeds=1'; do
		# shellcheck disable=SC2086
		"$ETCDSCOPE" $arguments >/dev/full 2>"$work/err" </dev/null
		is "status of $arguments on a full disk" $? 1
		has "$work/err" 'standard output cannot be written'
	done
fi
XDG_STATE_HOME=$work/state
export XDG_STATE_HOME
for arguments in --version "run $work/good" repl --plain "--plain $work/good"; do
	# shellcheck disable=SC2086
	"$ETCDSCOPE" $arguments <"$work/good" >&- 2>"$work/err"
	is "status of $arguments with standard output closed" $? 1
	has "$work/err" 'standard output cannot be written'
done
"$ETCDSCOPE" repl <&- 2>"$work/err"
is 'status of repl with standard input closed' $? 2
has "$work/err" 'standard input cannot be read'
"$ETCDSCOPE" run "$work/good" 2>&- >"$work/out"
is 'status with standard error closed' $? 0
"$ETCDSCOPE" run - <&- 2>"$work/err"
is 'status with standard input closed' $? 2
finish
