# --verify compares, --update rewrites, --transcript prints; comments and blank lines stay.
. tests/e2e/cli/expect.inc
release="# recorded by $("$ETCDSCOPE" --version | cut -d ' ' -f 1,2)"

cat >"$work/a.scope" <<'END'
# A story.
set etcd 3.6
put a 1
| OK

# What is there?
get a
| a
# and its value:
| 1
txn
mod("a") = "2"

put a 2


end
| SUCCESS
|
| OK
END
cp "$work/a.scope" "$work/good"
try run --verify "$work/a.scope"
is 'status of a file that is right' $status 0
is 'output for a file that is right' "$(cat "$work/out")" '1 passed, 0 failed'
try run --update "$work/a.scope"
cmp "$work/a.scope" "$work/good" || complain '--update changes a file that is right'

# A changed line, a lost one, one too many: each is found, shown and mended.
sed 's/^| 1$/| 2/' "$work/good" >"$work/a.scope"
try run --verify "$work/a.scope"
is 'status of a changed line' $status 1
is 'a changed line' "$(cat "$work/out")" "--- $work/a.scope
+++ $work/a.scope (as it runs now)
@@ -6,8 +6,8 @@
 # What is there?
 get a
 | a
+| 1
 # and its value:
-| 2
 txn
 mod(\"a\") = \"2\"
 
0 passed, 1 failed"
for edit in '/^| OK$/d' '/^| 1$/d' '/^|$/d' '3a\
| more' '$a\
| more'; do
	sed "$edit" "$work/good" >"$work/a.scope"
	try run --verify "$work/a.scope"
	is "status of $edit" $status 1
	is "last line of $edit" "$(tail -n 1 "$work/out")" '0 passed, 1 failed'
	try run --update "$work/a.scope"
	is "status of --update after $edit" $status 0
	try run --verify "$work/a.scope"
	is "status after --update of $edit" $status 0
	is "comments after $edit" "$(grep '^#' "$work/a.scope")" "$(grep '^#' "$work/good" && echo "$release")"
done

# A file without anything recorded: nothing recorded means none expected, unless it prints.
printf 'put a 1\n' >"$work/none"
try run --verify "$work/none"
is 'status of nothing recorded' $status 1
is 'nothing recorded' "$(cat "$work/out")" "$work/none: nothing recorded: run --update
0 passed, 1 failed"
printf 'wait 1\nkill S3\n' >"$work/silent"
try run --verify "$work/silent" "$work/good"
is 'status of a silent script' $status 0
is 'a silent script' "$(cat "$work/out")" '2 passed, 0 failed'
printf '|' >"$work/pipe"
try run --verify "$work/pipe" "$work/good"
is 'status with a broken script' $status 2
is 'last line with a broken script' "$(tail -n 1 "$work/out")" '1 passed, 1 failed'

# Traces: compared if the file has any, written by --update --trace.
printf '#? one\nput a 1\n\n#? two\nget a\n' >"$work/t.scope"
try run --update --trace "$work/t.scope"
has "$work/t.scope" '| OK'
has "$work/t.scope" '~ 0.000 S1 append 2 term 1 put a'
try run --verify "$work/t.scope"
is 'status of a trace that is right' $status 0
sed 's/append 2 term 1/append 3 term 1/' "$work/t.scope" >"$work/t2.scope"
try run --verify "$work/t2.scope"
is 'status of a changed trace' $status 1
try run --transcript --trace "$work/t.scope"
cmp "$work/out" "$work/t.scope" || complain 'the transcript differs from the recording'

# The transcript of a recording is the recording; of a bare script, what --update writes before the release line.
try run --transcript "$work/good"
cmp "$work/out" "$work/good" || complain 'the transcript of a good file differs'
grep -v '^|' "$work/good" >"$work/bare"
try run --transcript "$work/bare"
{ cat "$work/out" && echo "$release"; } >"$work/transcript"
try run --update "$work/bare"
cmp "$work/bare" "$work/transcript" || complain '--update and --transcript differ'

# --update: a file that is not written stays as it was; no temporary file is left; the mode is kept.
printf 'put a 1\n' >"$work/mode"
chmod 664 "$work/mode"
(umask 077 && "$ETCDSCOPE" run --update "$work/mode")
is 'mode after --update' "$(ls -l "$work/mode" | cut -c2-10)" rw-rw-r--

# A file with two names has the new text under both.
echo 'put a 1' >"$work/first"
ln "$work/first" "$work/second"
try run --update "$work/first"
has "$work/second" '| OK'
is 'text after --update' "$(cat "$work/mode")" 'set etcd 3.6
put a 1
| OK
'"$release"
# A file that is itself mounted can be written, but not replaced.
if unshare -rm true 2>/dev/null; then
	printf 'put a 1\n' >"$work/mounted"
	unshare -rm sh -c 'mount --bind "$1" "$1" && exec "$ETCDSCOPE" run --update "$1"' sh "$work/mounted"
	is 'status of --update of a mounted file' $? 0
	is 'text of a mounted file' "$(cat "$work/mounted")" 'set etcd 3.6
put a 1
| OK
'"$release"
fi
is 'temporary files' "$(ls "$work" | grep tmp)" ''
printf 'put a 1\npit\n' >"$work/broken"
cp "$work/broken" "$work/before"
try run --update "$work/broken"
is 'status of --update of a broken script' $status 2
cmp "$work/broken" "$work/before" || complain '--update wrote a broken script'
printf 'put a 1' >"$work/no-newline"
try run --update "$work/no-newline"
is 'a last line without newline' "$(cat "$work/no-newline")" 'set etcd 3.6
put a 1
| OK
'"$release"
# Explanatory output may differ only in a recording of another release.
verifies() # status, flag, lines of the script
{
	expected=$1 flag=$2
	shift 2
	printf '%s\n' "$@" >"$work/old.scope"
	try run "$flag" "$work/old.scope"
	is "$flag of: $*" $status "$expected"
}
for command in help why 'show members | head -1' 'wait --help' kubectl 'kubectl rollout' 'kubectl help get' 'kubectl get --help'; do
	verifies 0 --verify "$command" '| old wording'
	has "$work/out" 'old.scope:1: note: explanatory output differs'
	verifies 0 --verify "$command" '| old wording' '# recorded by etcdscope 0.1.9'
	verifies 1 --verify "$command" '| old wording' "$release"
	verifies 1 --verify=all "$command" '| old wording'
done
# The simulator's number of events may change with a release, but not the verdict of `check`.
verifies 0 --verify 'new --check=step' check '| all rules hold (99999 events checked)' '# recorded by etcdscope 0.4.0'
verifies 1 --verify=all 'new --check=step' check '| all rules hold (99999 events checked)' "$release"
verifies 1 --verify 'new --check=step' check '| a rule is broken (0 events checked)' '# recorded by etcdscope 0.4.0'
# Any other result is compared, whichever release recorded it.
for version in 0.2.0 0.4.0 1.0.1; do
	verifies 1 --verify 'lock L &' '| r1: L/1' '| r1: ' 'lock L --endpoints=S2 &' 'kill S2' 'interrupt r1' jobs \
		'| r2    pending   lock L --endpoints=S2' "# recorded by etcdscope $version"
	has "$work/out" '+| r2    waiting '
	verifies 1 --verify wait '| Error: old wording' "# recorded by etcdscope $version"
done
# One note says why a recording of another release may fail.
verifies 1 --verify 'put a 1' '| KO' 'put a 2' '| KO' '# recorded by etcdscope 0.4.0'
is 'notes on the release' "$(grep -c "note: recorded by etcdscope 0.4.0, and this is ${release##* }.*NEWS.md.*--update" "$work/out")" 1
verifies 1 --verify 'put a 1' '| KO' '# recorded by etcdscope 1.100.0'
is 'notes on a newer release' "$(grep -c 'note: recorded by' "$work/out") $(grep -c corrected "$work/out")" '1 0'
verifies 1 --verify 'put a 1' '| KO' "$release"
is 'notes on this release' "$(grep -c note: "$work/out")" 0
verifies 0 --verify 'put a 1' '| OK' '# recorded by etcdscope 0.4.0'
is 'notes on a recording that passes' "$(grep -c note: "$work/out")" 0
# A demo's screen has a title and steps, which `run` lacks.
verifies 0 --verify 'show screen | head -1' '| a title' "$release"
verifies 1 --verify=all 'show screen | head -1' '| a title' "$release"
verifies 0 --verify 'put a 1 --cacert=x' '| note: --cacert is ignored' '| OK'
verifies 1 --verify 'put a 1 --cacert=x' '| note: --cacert is ignored' '| KO'
verifies 0 --verify 'wait 1' '| note: old advice'
verifies 1 --verify 'put a "note: new"' '| OK' 'get a' '| a' '| note: old'
verifies 1 --verify 'put a "\x6eote: new"' '| OK' 'get a' '| a'
verifies 1 --verify 'put a "note: --new"' '| OK' 'get a' '| a'
verifies 1 --verify 'put a "note: new"; get a' '| OK' '| a'
verifies 1 --verify 'put -- a -h' '| KO'
verifies 1 --verify 'kubectl version --client' '| old result'
verifies 1 --verify 'kubectl rollout mistyped' '| old error'
verifies 1 --verify 'show counters' '| old numbers'
verifies 1 --verify 'bug removed-since' 'put a 1' '| OK'
for command in 'kill S9' 'net --delay=x' 'disk S1 --slow' 'get a --endpoints=S9' 'drop w7'; do
	verifies 0 --verify "$command" '| Error: old wording'
	verifies 1 --verify "$command" '| Error: old wording' "$release"
	verifies 1 --verify "$command" '| OK'
done
verifies 0 --verify 'kill S9; put a 1' '| Error: old wording' '| OK'
verifies 1 --verify 'kill S9; put a' '| Error: old wording' '| Error: old wording'
verifies 1 --verify 'kill S2' '| Error: old wording'
verifies 0 --verify 'kill S1 S2' 'wait leader' '| interrupted: old wording'
verifies 0 --verify 'show members' '| old drawing'
for command in put 'get a --rev=9' 'get a --slow' 'lease revoke x' 'kubectl get --slow'; do
	verifies 1 --verify "$command" '| Error: old wording'
done
verifies 1 --verify 'put a 1' '| OK '
has "$work/out" 'The line above ends in white space'
verifies 2 --verify=some 'put a 1' '| OK'
verifies 0 --update '# recorded by etcdscope 0.1.9' 'put a 1'
is 'the release after --update' "$(grep '^#' "$work/old.scope")" "$release"

# A script's screen shows its last command, as the repl's does.
printf '%s\n' 'put a 1' 'watch a --rev=2' 'show screen' >"$work/screen.scope"
try run "$work/screen.scope"
has "$work/out" '> watch a --rev=2'
is 'the screen of a pipe' "$(sed '' "$work/screen.scope" | "$ETCDSCOPE" run -)" "$(cat "$work/out")"

# Control characters beyond ASCII are recorded as escapes.
printf '%s\n' 'put a "x\xc2\x9by\xe2\x80\xaez"' 'get a' "save $work/saved.scope" "export $work/exported.scope" | "$ETCDSCOPE" repl >/dev/null 2>&1
for file in saved exported; do
	is "raw bytes in $file.scope" "$(LC_ALL=C grep -c '[^ -~]' "$work/$file.scope")" 0
	has "$work/$file.scope" '|"x\xc2\x9by\xe2\x80\xaez"'
done
# So are those that were typed in a command, which must still write the same bytes.
c=$(printf '\302\233\342\200\256\033')
printf '%s\n' "# $c" "put a$c x$c" "#? $c" "put 'b $c' \"y\\t$c\"" "put c @repeat(2,$c)" "etcdctl put d \$'z$c\\xff'" "get a$c | grep $c" \
	"txn if value(\"a$c\") = \"x$c\" then put e $c" "txn if 'value(\"a$c\") = \"x$c\"' then 'put f $c'" \
	txn "value(\"b $c\") != \`$c\`" '' "put g$c 'x $c'" "put h \"\\n$c\"" "put i @repeat(2,$c)" '' end \
	'watch -i' "watch j$c" end "put j$c 1" 'get "" --prefix --hex' "save $work/typed.scope" | "$ETCDSCOPE" repl >"$work/typed" 2>&1
is "failures among the typed commands" "$(grep -c 'Error\|FAILURE' "$work/typed")" 0
is 'raw bytes in typed.scope' "$(LC_ALL=C grep -c '[^ -~]' "$work/typed.scope")" 0
try run --verify=all "$work/typed.scope"
is "--verify of typed control characters: $(cat "$work/out")" $status 0
printf '%s\n' "# $c" "whatif put a $c | head -1" >"$work/raw.scope"
printf '%s\n' "demo $work/raw.scope" "save $work/lesson.scope" | "$ETCDSCOPE" repl >/dev/null
is 'raw bytes in lesson.scope' "$(LC_ALL=C grep -c '[^ -~]' "$work/lesson.scope")" 0
try run --verify=all "$work/lesson.scope"
is "--verify of a lesson with control characters: $(cat "$work/out")" $status 0
# Plain mode reads a lesson's whatif as a list, but records its table.
echo 'whatif put a 1' >"$work/whatif.scope"
printf '%s\n' 'goto end' "save $work/listed.scope" | "$ETCDSCOPE" demo "$work/whatif.scope" >"$work/listed"
has "$work/listed" 'Row 0, '
try run --verify=all "$work/listed.scope"
is "--verify of a whatif that plain mode saved: $(cat "$work/out")" $status 0
# A recording of 0.4 has these characters without escapes.  It opens, and --update escapes them.
verifies 0 --update 'put a "x\xc2\x9by"' '| OK' 'get a' '| a' "$(printf '| x\302\233y')" '# recorded by etcdscope 0.4.0'
has "$work/old.scope" '|"x\xc2\x9by"'
# A recording verifies after a copy has indented it, or an editor has trimmed its lines.
printf '%s\n' '#? Who waits?' 'lock m &' 'txn' '' 'put a 1' '' '' end 'help put' >"$work/copied.scope"
try run --update --trace "$work/copied.scope"
has "$work/copied.scope" '| r1: '
sed 's/^/	  /; s/[ 	]*$//' "$work/copied.scope" >"$work/trimmed.scope"
try run --verify=all "$work/trimmed.scope"
is 'an indented and trimmed recording' "$status $(cat "$work/out")" '0 1 passed, 0 failed'
is 'its output' "$("$ETCDSCOPE" run "$work/trimmed.scope")" "$("$ETCDSCOPE" run "$work/copied.scope")"
sed 's/SUCCESS/FAILURE/' "$work/trimmed.scope" >"$work/copied.scope"
try run --verify "$work/copied.scope"
is 'an indented recording that differs' "$status" 1
verifies 1 --verify '    put k a' '    | OK' '    del k' '    | 1' '    get k' '    | k' '    | a'
for demo in demos/13-*.scope demos/22-*.scope; do
	sed 's/^/    /' "$demo" >"$work/copied.scope"
	try run --verify "$work/copied.scope"
	is "$demo, indented" "$status $(cat "$work/out")" '0 1 passed, 0 failed'
done

printf '%s\n' '  lock m &' '  #? Who waits?' '  lock m &' '  jobs' >"$work/trimmed.scope"
is 'the set-up of an indented script' "$("$ETCDSCOPE" run "$work/trimmed.scope")" "$(cut -c3- "$work/trimmed.scope" >"$work/copied.scope" && "$ETCDSCOPE" run "$work/copied.scope")"

printf '  put a 1\n  | OK' >"$work/copied.scope"
is 'an indented script without its last newline' "$("$ETCDSCOPE" run "$work/copied.scope")" OK

printf '%s\n' '  put a "x' '  y"' '  get a --print-value-only' '  quit' '  txn' >"$work/copied.scope"
is 'an open block after quit' "$("$ETCDSCOPE" run "$work/copied.scope" | tail -n 1)" '  y'
printf '%s\n' '  put a @repeat(300000,x)' '  | OK' '  get a' >"$work/copied.scope"
try run --update "$work/copied.scope"
try run --verify "$work/copied.scope"
is 'a recording that has outgrown its indentation' "$status" 0

# --update keeps the indentation, and text that only looks like a record.
updates() # the script before and after, as printf's %b has them
{
	printf '%b\n' "$1" >"$work/copied.scope"
	try run --update "$work/copied.scope"
	is "--update of $1" "$(grep -v 'set etcd 3' "$work/copied.scope")" "$(printf '%b' "$2")"
	try run --verify "$work/copied.scope"
	is "--verify after --update of $1" "$status" 0
}
updates '  put a 1\n  | KO\n  del a\n  # recorded by etcdscope 0.4.0' "  put a 1\n  | OK\n  del a\n  | 1\n  $release"
updates 'put a 1\n\t| KO\n\n\tdel a' "\tput a 1\n\t| OK\n\n\tdel a\n\t| 1\n\t$release"
updates '  put a 1\r\n\r\n  | KO\r' "  put a 1\r\n\r\n  | OK\r\n  $release\r"
updates "  etcdctl put a 1\n  | KO\n  $release" "  etcdctl put a 1\n  | OK\n  $release"
updates '  put a 1\n  quit\n  | my | notes |' "  put a 1\n| OK\n  quit\n  | my | notes |\n$release"
verifies 0 --verify '  put a "x' '   y"' '  | OK' '  get a' '  | a' '  | x' '  |  y'
updates '  $ etcdctl put a 1\n  | x | y |' "  \$ etcdctl put a 1\n| OK\n  | x | y |\n$release"
updates '  get this\n  | x | y |\n  $ etcdctl put a 1' "  get this\n  | x | y |\n  \$ etcdctl put a 1\n| OK\n$release"
for text in 'OK\nSizes:\n\n    | x | y |\n    | 1 | 2 |' '    ~ 0.0 seconds' '  +---+\n  | x |' '\n  | x |' '  get this\n  | x |'; do
	updates "  etcdctl put a 1\n$text" "  etcdctl put a 1\n| OK\n$text\n$release"
done

# A quotation opens no block, also before the first prompt.
printf '%s\n' '> user add bob' '> txn' '$ etcdctl put a 1' '$ etcdctl get a --print-value-only' >"$work/copied.scope"
for mode in '' --transcript; do
	try run $mode "$work/copied.scope"
	is "quoted blocks $mode" "$status $(grep -c '^\(| \)\{0,1\}1$' "$work/out")" '0 1'
done

# A transcript whose watch -i has no end verifies.
printf '%s\n' 'etcdctl put a 1' 'etcdctl watch -i' 'watch a --rev=1' 'etcdctl put a 2' 'etcdctl watch -i' 'watch b' >"$work/copied.scope"
try run --update "$work/copied.scope"
try run --verify "$work/copied.scope"
is 'a recorded watch -i without end' "$status $(grep -c PUT "$work/copied.scope")" '0 2'
finish
