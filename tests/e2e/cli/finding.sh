# `help WORDS` searches, and a lesson opens by words of its title or at a step.
# shellcheck source=tests/e2e/cli/expect.inc
. tests/e2e/cli/expect.inc
export XDG_STATE_HOME="$work/state" XDG_DATA_HOME="$work/data"

say() { printf '%s\n' "$@" | "$ETCDSCOPE" repl >"$work/out" 2>&1; }
results() { sed -En 's/^  ((help|demo|why|man) .*)/\1/p' "$work/out" | sed 's/  .*//'; }

while IFS=: read -r words line; do
	say "help $words"
	is "the first result of help $words" "$(results | head -n 1)" "$line"
done <<'END'
figure 8:demo e24
one-way partition:help cut
wtach:help watch
lease keepalive:help lease keep-alive
context deadline exceeded:why context deadline exceeded
etcd_server_has_leader:why etcdserver: no leader
END
say 'help limitations'
has "$work/out" SIMPLIFICATIONS
say 'help a the of to in is and leader member watch lease key a the of to in is and leader member watch lease key'
is 'results of a long question' "$(results | wc -l)" 6

# A command's full name gives its page.  An abbreviation does so only alone.
say 'help save a picture'
has "$work/out" 'Usage: save '
has "$work/out" 'See also:'
has "$work/out" '  help export '
is 'the page among its own results' "$(results | grep -c '^help save$')" 0
say 'help get --prefix'
is 'results after a flag' "$(grep -c 'See also' "$work/out")" 0
say 'help go back'
is 'pages for an abbreviation' "$(grep -c '^Usage' "$work/out")" 0
has "$work/out" '  help back '
say 'help make-mirror'
has "$work/out" 'is not simulated'

# A flag's name may be a common word, so it is not searched for as one.
say 'help --limit'
is 'the first command with --limit' "$(results | head -n 1)" 'help get'
say 'help --after=1s'
for command in kill restart pause resume partition cut heal; do
	is "$command among the commands with --after" "$(results | grep -c "^help $command\$")" 1
done
say 'help heal'
has "$work/out" '  --after=DURATION '

# A shell gets lines for a shell.
try help --snapshot-count
has "$work/out" 'set snapshot-count <'
try help figure 8
has "$work/out" '  etcdscope demo e24 '
try help packages fit dependencies
line=$(sed -n 's/^  etcdscope \(why .*\)/\1/p' "$work/out" | head -n 1)
eval "try $line"
is 'a title with an apostrophe' "$status $(head -n 1 "$work/out")" "0 etcd's Go packages do not fit their dependencies"
try open tests/fixtures/history-35.db help slow disk
has "$work/out" '  help fsync '
is 'results that open cannot show' "$(results | grep -cE '^(demo|why|man|help set |help disk$)')" 0

opened() # OPERAND...
{
	try demo "$@"
	head -n 1 "$work/out"
}
is 'words of a title' "$(opened rejoining follower)" 'Incident 14 Disruptive follower'
is 'a part of a file name' "$(opened leader)" 'Demo 8 Leader crash'
try demo two holders
is 'two titles' "$status $(cat "$work/err")" \
	'2 etcdscope: ambiguous demo two holders: expected i13 (Two holders of one lock) or e12 (Two holders of one lock)'
try demo leader-crsh
is 'a misspelt title' "$status $(cat "$work/err")" '2 etcdscope: unknown demo leader-crsh: did you mean 8 (Leader crash)?'

printf '# Three questions\n#? A\nput a 1\n#? B\nput a 2\n#? C\nput a 3\n' >"$work/own.scope"
try demo "$work/own.scope" 2
is 'the steps after step 2' "$(grep -o 'Step . of 3' "$work/out")" 'Step 3 of 3'
try demo i14 2
is 'the steps of an incident after step 2' "$(grep -o 'Step . of 3' "$work/out")" 'Step 3 of 3'
try demo "$work/own.scope" 4
is 'journals that a missing step leaves' "$(find "$XDG_STATE_HOME" -name 'journal-*')" ''
is 'a missing step' "$status $(cat "$work/err")" '2 etcdscope: there is no step 4: the last one is 3'
is 'a number in a title' "$(opened gone 410)" 'Demo 25 Kubernetes compaction'
finish
