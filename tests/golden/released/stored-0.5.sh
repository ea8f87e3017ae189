# The formats that release ff96ca87 added: the hand-in file, escapes in recordings, the course's progress and the journal's
# `reset-stepping`.  That release wrote every file in the directory ff96ca87.  e2e/web/released-link opens its link.txt.
set -eu
cp tests/golden/released/ff96ca87/* "$TMPDIR"
cd "$TMPDIR"

# The last column has messages, which may be reworded.
"$ETCDSCOPE" run --grade=csv solutions.scope | cut -d , -f 1-7 >grades
cut -d , -f 1-7 report.csv | diff - grades

"$ETCDSCOPE" run --verify escapes.scope

# A cell's number opens the same commands.  Its story may change.
sed -n '/^| [^#]/s/^| //p' whatif-rejected.scope >opened
"$ETCDSCOPE" run whatif-rejected.scope | grep -v '^#' | diff opened -

# Demos 1 and 2 were played, so the course resumes elsewhere than for a new user.
resumed() { "$ETCDSCOPE" --plain demo course </dev/null; }
resumed >new-user
mkdir -p "$XDG_CONFIG_HOME/etcdscope"
mv settings.json "$XDG_CONFIG_HOME/etcdscope"
resumed >returning-user
! grep 'Exercise 1 ' new-user || exit 1
grep -q 'Exercise 1 ' returning-user || { echo 'the course does not resume at exercise 1' && exit 1; }

# Commands were typed in the middle of a step of demo 8.  Without the record they would inherit its `stepping on`, and not finish.
mkdir -p "$XDG_STATE_HOME/etcdscope"
mv journal-1 "$XDG_STATE_HOME/etcdscope"
printf '%s\n' 'show counters' 'stepping off' 'get /a -w json' 'get /b' 'branch' | "$ETCDSCOPE" --restore repl |
	grep -v '^note: ' | diff expected.txt -
