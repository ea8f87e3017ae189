# Work on exercises whose tips have changed.  Release b1c7320e wrote a home whose session was killed in exercise 17 of the course,
# after a rejected `resume S3`.  It then restored and solved that exercise, and wrote saved.scope, solutions.scope and report.csv.
. tests/e2e/cli/expect.inc
. tests/golden/released/labels.inc
cp -R tests/golden/released/b1c7320e/course "$work"
cd "$work/course" || exit 1
export XDG_CONFIG_HOME="$PWD/config" XDG_STATE_HOME="$PWD/state" XDG_DATA_HOME="$PWD/data"
without_comments() { sed '/^#/d; s/ --etcd=3.4$//' "$1"; }

is 'the grades of the file that was handed in' "$("$ETCDSCOPE" run --grade=csv solutions.scope | tr -d '\r')" "$(cat report.csv)"
is 'the solved exercises' "$(echo exercise | "$ETCDSCOPE" repl | grep -c ' solved ')" 18
# Its kept solutions name no release, so outside a session they need the step that keeps etcd 3.4.
cp -R data/etcdscope/solutions upgraded
sed -i.old 's/^exercise .*/& --etcd=3.4/' upgraded/*.scope
verify_except_labels saved.scope upgraded/*.scope
is 'the status of --verify' $? 0
try demo course
has "$work/out" 'Exercise 17 '

# The exercise has no file, so the advice on exit names only the kept work.
cp -R . "$work/copy"
in_copy() { XDG_STATE_HOME="$work/copy/state" XDG_DATA_HOME="$work/copy/data" XDG_CONFIG_HOME="$work/copy/config" "$ETCDSCOPE" "$@" >"$work/out" 2>&1; }
in_copy --restore repl </dev/null
has "$work/out" "\`etcdscope $work/copy/state/etcdscope/work-1.scope\` opens them again"
printf '%s\n' heal 'wait 1' | in_copy --plain "$work/copy/state/etcdscope/work-1.scope"
has "$work/out" 'Solved with 5 commands'

printf '%s\n' heal 'wait 1' 'save restored.scope' 'save --solutions again.scope' | "$ETCDSCOPE" --restore repl >"$work/out" 2>&1
has "$work/out" 'Solved with 5 commands'
is 'the restored session' "$(without_comments restored.scope | grep -v '^| note')" "$(without_comments saved.scope | grep -v '^| note')"
is 'the new file to hand in' "$(without_comments again.scope)" "$(without_comments solutions.scope)"
try demo course
has "$work/out" 'Demo 19 '
finish
