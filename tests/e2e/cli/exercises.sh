# Exercises in the REPL, and the files, formats and exit statuses of `run --grade`.
. tests/e2e/cli/expect.inc
export XDG_DATA_HOME="$work/data" XDG_STATE_HOME="$work/state"
solutions=$XDG_DATA_HOME/etcdscope/solutions
swap="txn then 'put /primary db2' 'put /standby db1'"

repl() # lines
{
	printf '%s\n' "$@" | "$ETCDSCOPE" --members=5 repl >"$work/out" 2>"$work/err"
}

repl 'exercise 3' 'put /primary db2' back hint 'kill S1' 'get /primary' "$swap" "save $work/saved.scope"
has "$work/out" 'note: Failed: A reader could see this state'
has "$work/out" 'note: Hint 1 of 2: '
has "$work/err" '`kill S1` is not allowed in this exercise'
has "$work/out" 'note: Solved with 2 commands, par 1.'
is 'the solution' "$(grep -v '^[|#]' "$solutions/swap.scope")" "$(printf '%s\n' 'exercise swap --etcd=3.6' 'get /primary' "$swap")"
try run --verify "$solutions/swap.scope"
is 'the solution verifies' "$status" 0
try run --verify=all "$work/saved.scope"
is 'a saved attempt verifies' "$status" 0

repl 'demo e3' "$swap"
repl 'exercise swap' 'get /primary' "$swap" exercise
is 'the shortest solution stays' "$(grep -vc '^[|#]' "$solutions/swap.scope")" 2
is 'the solved exercises' "$(awk '$4 == "solved" { print $2 }' "$work/out")" swap

repl 'exercise counter' 'get /n' 'put /n $((VALUE+1))' submit back 'M=$MOD' \
	'txn if mod("/n") = $M then put /n $((VALUE+1))' 'retry if $TXN = FAILURE' submit
has "$work/out" 'note: Your program fails in 3 of 6 schedules.'
has "$work/out" 'note: Solved. Holds in all 25 schedules'
has "$solutions/counter.scope" 'M=$MOD'
try run --grade "$solutions"
is 'grading the solutions' "$status $(tail -n 1 "$work/out")" '0 2 passed, 0 failed, 0 rejected'

# One file to hand in.  It also has the solutions of other sessions, and of exercises that this one lacks.
printf '%s\n' 'exercise withdraw' 'get /a' quit 'put /a 1' >"$solutions/teachers.scope"
printf '%s\n' 'put /a 1' 'exercise exactly-once' 'get /n' txn '' 'put /n 6' '' '' end >"$solutions/exactly-once.scope"
echo '|x' >"$solutions/broken.scope"
repl 'exercise 14' "save --solutions $work/all.scope"
has "$work/err" 'broken is left out'
has "$work/err" 'exactly-once does not pass: '
is 'warnings about an exercise that is not open' "$(grep -c withdraw "$work/err")" 0
try run --grade=csv --exercises=tests/golden/released/b18db529/exercises "$work/all.scope"
is 'the file to hand in' "$(sed 1d "$work/out" | cut -d , -f 2,3 | tr -d '"' | xargs)" \
	'counter,pass exactly-once,fail swap,pass withdraw,fail'
repl "save $work/all.scope --solutions"
has "$work/err" "$work/all.scope already exists: add --force"
repl "save --solutions $work/mine" "save --solutions $work/mine" "save $work/mine"
has "$work/mine" 'exercise swap'
is 'refusals to replace the file to hand in' "$(grep -c 'already exists' "$work/err")" 1
repl 'put a 1' "save $work/played" "save --solutions $work/played"
has "$work/played" 'put a 1'
{ echo 'exercise old-value' && printf 'put a %0262100d\n' 1; } >"$solutions/old-value.scope"
repl "save --solutions $work/large.scope"
has "$work/err" 'no solution will count, since --grade says: the file is too large'
rm -r "$solutions"
repl "save --solutions $work/all.scope --force"
has "$work/err" 'no exercise is solved yet'
is "advice that fails in a students' page, which may have no exercise" "$(grep -c 'lists them' "$work/err")" 0
has "$work/all.scope" 'exercise swap'

# Solutions that cannot be stored are handed in too.  A file in a directory's place stops root as well.
handed_in() { "$ETCDSCOPE" run --grade=csv "$work/all.scope" | sed 1d | cut -d , -f 2,3,6 | tr -d '"' | sort | xargs; }
stale_read='partition S3; put /color blue; get /color --endpoints=S3 --consistency=s'
: >"$solutions"
repl 'exercise swap' 'get /primary' "$swap" 'exercise stale-read' "$stale_read" 'exercise swap' "$swap" \
	'exercise swap' 'get /primary' "$swap" exercise "save --solutions $work/all.scope --force"
has "$work/err" 'Type `save --solutions FILE` before you quit'
is 'the solutions in memory' "$(handed_in)" 'stale-read,pass,3 swap,pass,1'
is 'the exercises solved in memory' "$(awk '$4 == "solved" { print $2 }' "$work/out" | xargs)" 'swap stale-read'
rm "$solutions"
repl 'exercise stale-read' "$stale_read"
echo 'exercise swap' >"$solutions/swap.scope"
: >"$XDG_DATA_HOME/etcdscope/replaced"
repl 'exercise swap' "$swap" "save --solutions $work/all.scope --force"
is 'stored solutions and those in memory' "$(handed_in)" 'stale-read,pass,3 swap,pass,1'
is 'a failing solution that cannot be moved' "$(cat "$solutions/swap.scope")" 'exercise swap'
rm -r "$solutions" "$XDG_DATA_HOME/etcdscope/replaced"

repl 'exercise counter' 'get /n' 'put /n 6' submit 'branch b' 'put /x 1 &' "save $work/branch.scope"
has "$work/branch.scope" '# Counterexample for counter'
try run --verify "$work/branch.scope"
is 'a script saved in a counterexample verifies' "$status" 0

# A teacher's exercise, and a class with hostile names and files.
mkdir -p "$work/own" "$work/class/b" "$work/empty"
printf '%s\n' '# One key' '#! exercise one make' '#? Create /a.' '#! allow put' '#! goal It exists.' \
	'#!   probe get /a -> /a *' >"$work/own/one.scope"
repl "demo $work/own/one.scope" 'put /a 1'
has "$work/out" 'note: Solved with 1 command.'
cd "$work/class" || exit 1
printf 'exercise one\nput /a 1\n' >b/one.scope
printf 'exercise one\ndel "\033[2J"\n' >"$(printf '=a"\033.scope')"
cp ../own/one.scope c.scope
ln -s b/one.scope link.scope
mkfifo pipe.scope
echo 'not a script' >notes.txt
try run --grade=csv --exercises=../own =* b
is 'a rejection' "$status" 1
is csv "$(tr -d '\r' <"$work/out")" 'file,exercise,verdict,goals_met,goals,commands,par,schedules,line,message
"'"'"'=a""\x1b.scope","one","rejected",,1,,,,2,"`del ""\x1b[2J""` is not allowed in this exercise: expected put, wait, step"
"b/one.scope","one","pass",1,1,1,,,,'
try run --grade --exercises=../own .
is 'byte order' "$(cut -d: -f1 "$work/out" | tr '\n' ' ')" \
	'./=a"\x1b.scope ./b/one.scope ./c.scope ./link.scope ./pipe.scope 1 passed, 0 failed, 4 rejected '
has "$work/out" './pipe.scope: rejected: a link or special file is not opened'
try run --grade=json b
has "$work/out" '"exercise":null,"verdict":"rejected","goals_met":null'

echo '#! gaol x' >>../own/one.scope
for arguments in '--grade --exercises=../own b' '--grade --exercises=missing b' '--grade b missing' \
	'--grade ../empty' '--grade=xml b' '--grade --verify b' --grade; do
	# shellcheck disable=SC2086
	try run $arguments
	is "run $arguments" "$status $(wc -l <"$work/err") $(wc -c <"$work/out")" '2 1 0'
done
try run --grade --exercises=../own b
has "$work/err" 'one.scope:7: unknown keyword "gaol"'

grade() # lines
{
	printf '%s\n' "$@" >"$work/attempt.scope"
	try run --grade --exercises="$work/own" "$work/attempt.scope"
}

printf '%s\n' '# Flags' '#! exercise one make' '#? List one key.' '#! allow get' '#! goal It is listed.' \
	'#!   response get /a --prefix --limit=1' >"$work/own/one.scope"
grade 'exercise one' history 'get /a --limit 1 --prefix'
is 'flags in any order' "$status" 0
grade 'exercise old-value' 'get /password --consistency="a tiger b"' 'compact 4'
is 'an error that quotes its argument' "$status" 1
grade 'exercise counter' 'etcdctl get /n' 'etcdctl txn <<EOF' 'mod("/n") = "$MOD"' '' 'put /n $((VALUE+1))' '' '' EOF 'retry if $TXN = FAILURE'
is 'a here-document in a program' "$status" 0
for open in demo source; do
	repl "$open $work/attempt.scope" submit
	has "$work/out" 'note: Solved. Holds in all 25 schedules'
done
grade 'exercise swap' "$(printf '%05000d' 0)"
is 'a long word is cut' "$(grep -c '0\{201\}' "$work/out") $(grep -c '0\{200\}\.\.\.' "$work/out")" '0 1'
grade 'exercise counter' 'sudo etcdctl get /n' 'N=$((VALUE + 1))' "txn if 'mod(\"/n\") = \"\$MOD\"' then 'put /n \$N'" 'retry if $TXN = FAILURE'
is 'spaces in a sum' "$status" 0
grade 'exercise counter' N=60000000 R=@repeat txn '' 'put a $R($N,x)' '' '' end
has "$work/out" 'more than 1 MiB'
grade 'exercise swap' 'put a @repeat(100000,x)' "txn then $(yes "'get a'" | head -n 100 | tr '\n' ' ')"
has "$work/out" 'The attempt is too long'
grade 'exercise stale-read' 'net client S3 --delay=1s' 'get /color --endpoints=S3 &' 'wait 1.5' 'put /color blue' 'get /zzz' 'wait 2'
is 'a slow linearizable read is not stale' "$status" 1
grade 'exercise counter' '$ etcdctl get /n' '$ N=$((VALUE+1)) # a << b' 'sudo etcdctl put /n $((N + 0))'
has "$work/out" 'overwrote an increment'
repl 'exercise claim' 'put /owner A' submit
grade 'S1> exercise claim' 'S1> put /owner A' "$(sed '/^note: Your program/,$d' "$work/out")" 'S1> submit' \
	"$(sed -n '/^note: Your program/,$p' "$work/out")" \
	"S1> edit 1 txn if 'create(\"/owner\") = \"0\"' then 'put /owner A' 'put /started yes'" 'S1> submit'
has "$work/attempt.scope" 'as B txn'
is 'a transcript with a counterexample and an edit' "$status" 0
grade 'exercise swap' "x$(yes é | head -n 150 | tr -d '\n')"
has "$work/out" 'é..."'
grade 'exercise swap' 'kill S1'
repl "demo $work/attempt.scope"
has "$work/err" 'attempt.scope:2: `kill S1` is not allowed'
echo 'stop S1' >"$work/stop.scope"
try run "$work/stop.scope"
is 'stop outside a program' "$status" 2
has "$work/err" '`kill S1` stops a member'

for kind in predict make repair safe; do
	printf '%s\n' '# Bare' "#! exercise bare $kind" '#? Task' '#! goal G' '#!   probe get a -> a 1' >"$work/bare.scope"
	repl "demo $work/bare.scope" 'show screen'
	is "a notice before hint in $kind" "$(grep -c 'no hints' "$work/out")" 0
	repl "demo $work/bare.scope" hint 'show screen'
	is "the note and GOALS after hint in $kind" "$(grep -c 'This exercise has no hints' "$work/out")" 2
done
repl 'exercise 3' hint hint hint 'show screen'
is 'the notice after the last hint' "$(grep -c 'no hints' "$work/out")" 0
finish
