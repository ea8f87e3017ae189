# What a teacher needs to write exercises, and the mistakes that are named.
. tests/e2e/cli/expect.inc
export XDG_DATA_HOME="$work/data" XDG_STATE_HOME="$work/state"
solutions=$XDG_DATA_HOME/etcdscope/solutions
mkdir "$work/own"
cd "$work" || exit 1

repl() # lines
{
	printf '%s\n' "$@" | "$ETCDSCOPE" repl >"$work/out" 2>"$work/err"
}

grades() # verdict, exercise, lines
{
	verdict=$1
	shift
	printf 'exercise ' >attempt.scope
	printf '%s\n' "$@" >>attempt.scope
	try run --grade --exercises=own attempt.scope
	has out ": $verdict $1: "
}

cat >own/transfer.scope <<'END'
# Move money
#! exercise transfer safe
put /to 0
#! setup put /from 25; LEFT=5
#! setup put /from 15; LEFT=5
#! setup put /from 7; LEFT=7
#? Move 10 from /from to /to, unless the balance is too low.  B withdraws 10 in the same way.
#! allow get, put, txn
#! rival get /from; stop if $VALUE < 10; put /from $((VALUE-10))
#! goal Each client moves 10 if it can.
#!   probe get /from -> /from $LEFT
#! never The balance is negative.
#!   probe get /from -> /from -*
END
move="txn if 'mod(\"/from\") = \"\$MOD\"' then 'put /from \$((VALUE-10))' 'put /to 10'"
grades pass transfer 'get /from' 'stop if 10 > $VALUE' "$move" 'retry if $TXN = FAILURE'
grades fail transfer 'get /from' "$move" 'retry if $TXN = FAILURE'
grades fail transfer 'get /from' 'V=$VALUE' 'M=$MOD' 'stop if $V < 10' \
	"txn if 'mod(\"/from\") = \"\$M\"' then 'put -- /from -1'" 'retry if $TXN = FAILURE' \
	"txn if 'value(\"/from\") = \"-1\"' then 'put /from \$((V-10))'"
has out 'The balance is negative.'

cat >own/queue.scope <<'END'
# Take the oldest job
#! exercise queue safe
#! setup put /q/b 1; put /q/a 1; put /q/c 1; NEWEST=/q/c
#! setup put /q/z 1; put /q/y 1; put /q/x 1; NEWEST=/q/x
#? Delete the oldest job.  B takes one too.
#! allow get, del, txn
#! rival get /q/ --prefix --sort-by=CREATE --limit=1; del $KEY
#! goal Only the newest job is left.
#!   probe get /q/ --prefix -> $NEWEST 1
END
oldest='get /q/ --prefix --sort-by=CREATE --limit=1'
grades pass queue "$oldest" "txn if 'mod(\"\$KEY\") = \"\$MOD\"' then 'del \$KEY'" 'retry if $TXN = FAILURE'
grades fail queue "$oldest" 'del $KEY'

cat >own/leader.scope <<'END'
# Become the leader
#! exercise leader safe
#? Create /leader with a new lease of at most 20 seconds, unless B has.
#! allow lease grant, txn
#! rival lease grant 60; txn if 'create("/leader") = "0"' then 'put /leader B --lease=$LEASE'
#! goal There is one leader, and yours expires.
#!   probe get /leader -> /leader B
#!   and not undisturbed
#!   or probe get /leader -> /leader A
#!   and probe wait 25; get /leader ->
END
grades pass leader 'lease grant 10' "txn if 'create(\"/leader\") = \"0\"' then 'put /leader A --lease=\$LEASE'"
grades fail leader 'lease grant 10' "txn if 'create(\"/leader\") = \"0\"' then 'put /leader A'"

printf '%s\n' '# A question' '#! exercise question predict' '#? Does a put of the same value make a revision?' \
	'#! goal Yes or no' '#!   answer yes' '#!   or answer y' >own/question.scope
grades pass question 'submit Yes'
grades fail question 'submit no'
grades fail question 'submit *'

printf '%s\n' '# Typo' '#! exercise typo make' '#? Write.' '#! allow put' '#! goal It commits.' \
	'#!   response put *' '#!   and trace S? commit 99' >typo.scope
repl 'demo typo.scope' 'put a 1' goals
has out '  6  match       response put *'
has out '  7  no match    and trace S? commit 99'

# A teacher's mistake is named with its line.
mistake() # lines from line 7, of which the first is wrong
{
	printf '%s\n' '# Slip' '#! exercise slip safe' '#? Put.' '#! allow put' '#! goal Done.' '#!   response put *' "$@" >slip.scope
	repl 'demo slip.scope'
	has err 'slip.scope:7: '
}
mistake '#!   and probe get /n -> /n $((NOPE+3))' '#! setup A=1'
mistake '#!   and probe get $A -> *' '#! setup A=/n' '#! setup B=/n'
mistake '#!   and response put /n $((A*2))' '#! setup A=1'
mistake '#! rival put /n $NOPE' '#! setup A=1'
mistake '#! setup put /n $NOPE'
mistake '#! rival put /n'
mistake '#! rival get /n; del'
mistake "#! rival txn if 'mod(/n) == 1' then 'put /n 1'"
printf '%s\n' '# Dollar' '#! exercise dollar safe' '#? Put.' '#! allow lease grant, put' '#! rival put /b 1 --lease=1' \
	'#! goal Done.' '#!   response put *' '#! tip No variable.' '#!   probe get /a -> /a $TEXT' >own/dollar.scope
grades pass dollar 'put /a 1'

# A copy of a built-in exercise.
stale='partition S3; put /color blue; get /color --endpoints=S3 --consistency=s'
printf '%s\n' '# Mine' '#! exercise stale-read make' '#? Put.' '#! allow put' '#! goal Done.' '#!   response put *' >mine.scope
repl 'demo mine.scope' 'put a 1' 'exercise 14' "$stale"
has "$XDG_DATA_HOME/etcdscope/replaced/stale-read.1.scope" 'put a 1'
has out 'note: Reference solution: partition S3; put /color blue; get'
repl 'demo mine.scope' 'put a 1' exercise
has err 'exercise 14 has the name stale-read'
has out '14  stale-read'
try run --grade "$solutions"
is 'the kept solution still passes' "$status" 0
: >"$solutions/swap.scope"
repl exercise
is 'an empty file solves nothing' "$(awk '$4 == "solved" { print $2 }' out)" stale-read

# Misplaced headings.
mkdir bad
for edit in 1G 1d '2s/^/ /'; do
	sed "$edit" typo.scope >bad/a.scope
	repl 'demo bad/a.scope'
	has err 'misplaced `#! exercise`'
	try run --grade --exercises=bad attempt.scope
	is "--exercises after sed $edit" "$status" 2
done
tr '\n' '\r' <typo.scope >bad/a.scope
try run --grade --exercises=bad attempt.scope
is 'CR line ends' "$status" 2
try run --grade attempt.scope
has out '--exercises=DIR'

# An exercise that is typed and saved.
repl '# Mine' '#! exercise typed make' 'put a 1' 'ask Put b.' '#! allow put' '#! goal It is there.' '#!   response put b *' 'save typed.scope'
repl 'demo typed.scope' 'put b 1'
has out 'note: Solved'

# The advice to replace a file names no other command, which could lack a flag such as --no-answers.
echo old | tee 'h w.html' >hw-main.scope
repl 'demo typed.scope' 'export "h w.html" --no-answers'
has err 'h w.html already exists: add --force to replace it'
repl 'put a 1' 'put a 2' back 'put a 3' 'save hw.scope --all'
has err 'hw-main.scope already exists: add --force to replace it'
finish
