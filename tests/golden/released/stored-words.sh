#!/bin/sh
# What release 744d4d2b stored with lines that are now rejected opens whole.  The values are those that were typed into it.
# unit/released_lesson and e2e/web/released-storage open its page's storage and link.
# shellcheck source=tests/golden/released/restore.inc
. tests/golden/released/restore.inc
stored=$PWD/tests/golden/released/744d4d2b/words
probe='get "" --prefix'

has_store() # WHAT KEY VALUE...; the last lines of $work/out
{
	what=$1
	shift
	is "the store of $what" "$(tail -n $# "$work/out")" "$(printf '%s\n' "$@")"
}

# `late` is missing: its lease of 5 s expired during `wait 1 2s`.
has_typed_store()
{
	# shellcheck disable=SC2016
	has_store "$1" date '$(date)' job 'L&' last 1 list '1&&put' quote —anon shell 'it'\''s $(x) `y`' version '>=1.2'
}

repl() # LINE...
{
	printf '%s\n' "$@" | "$ETCDSCOPE" repl >"$work/out" 2>"$work/err"
}

restore 744d4d2b/words/killed "save $work/restored.scope" "$probe"
has "$work/out" 'restored 18 commands'
sed '/^Your .* are kept/d' "$work/out" >"$work/responses" && mv "$work/responses" "$work/out"
has_store 'the journal' a 1 b 2 detour 'a>b' hand '<in'
cd "$work" || exit 1
try run --verify restored.scope
is 'the status of the restored script' $status 0
sed '/^> demo/,$d' "$stored/killed.journal" >"$XDG_STATE_HOME/etcdscope/journal-1"
printf '%s\n' 'save typed.scope' "$probe" | "$ETCDSCOPE" --restore=journal-1 repl >"$work/out" 2>"$work/err"
has_typed_store 'the journal before its demo'
repl 'source typed.scope' "$probe"
has_typed_store 'its saved script'

{ cat "$stored/saved.scope" && echo "$probe"; } >saved.scope
{ yes '# A comment that makes the file too long to be read at once.' | head -n 6000 && cat saved.scope; } >long.scope
for file in saved.scope long.scope; do
	try run $file
	is "the status of $file" $status 0
	has_typed_store $file
done
repl 'source saved.scope'
has_typed_store source
repl 'demo saved.scope' 'goto end' 'save again.scope' "$probe"
has_typed_store demo
has again.scope "put version '>=1.2'"
try run --verify again.scope
is 'the status of the script that was saved again' $status 0

# The release wrote the output into a hand-written script.
cp "$stored/updated.scope" .
try run updated.scope
# shellcheck disable=SC2016
has_store 'the updated script' both 'S1 `x`'
try run --update saved.scope updated.scope
is 'the status of --update' $status 0
has saved.scope "put job 'L&'"
has updated.scope "then 'put a 1' || true; put b 2"
has updated.scope "etcdctl put quote '—anon'"
try run --verify saved.scope updated.scope
is 'the status of --verify after --update' $status 0

cp "$stored/hand-written.scope" .
for mode in --verify --update --verify; do
	try run $mode hand-written.scope
	is "the status of $mode of apostrophes and timeout" $status 0
done
has hand-written.scope "say \"S1's log; watch S2's\""

# The release took each word with a # as a key.
printf '%s\n' 'put #c 1' '| OK' 'put !b 2' '| OK' 'txn then del !a #b && del #b #d' '| SUCCESS' '|' '| 1' '| 1' \
	'# recorded by etcdscope 1.0.20' >signs.scope
for mode in --verify --update; do
	try run $mode signs.scope
	is "the status of $mode of number signs" $status 0
done
has signs.scope "txn then del !a '#b' && del #b '#d'"

{ cat "$stored/served.scope" && echo "$probe"; } >served.scope
try run served.scope
# shellcheck disable=SC2016
has_store 'the recording of serve' date '$(date)' shell 'it'\''s $(x) `y` >z' typed 'a>b' version '>=1.2'

# The release ran the first `new` as a command, and skipped the second as the value that get had printed.
cp "$stored/transcript.scope" .
for mode in --verify --update --verify; do
	try run $mode transcript.scope
	is "the status of $mode of the transcript" $status 0
done
is 'the lines that run as new' "$(grep -c '^new --etcd=3.4;$' transcript.scope)" 1

try run --grade "$stored/hand-in.scope"
is 'the status of --grade' $status 0
export XDG_DATA_HOME="$work/data"
mkdir -p data/etcdscope/solutions
cp "$stored/solution.scope" data/etcdscope/solutions/canceled-watch.scope
repl 'save --solutions hand-in.scope'
try run --grade hand-in.scope
is 'the status of the stored solution' $status 0

# Only an old solution loses head after a watch.
kept=data/etcdscope/solutions/catch-up.scope
hands_in() # WHAT LINES_WITH_HEAD
{
	repl 'save --solutions --force heads.scope'
	is "the filters of $1" "$(grep -c '| head -1' heads.scope)" "$2"
}
repl 'exercise catch-up' 'watch /other | head -1' 'watch /jobs/ --prefix --rev=5'
hands_in 'a new solution' 1
grep -v '^# recorded' $kept >unnamed.scope && mv unnamed.scope $kept
hands_in 'a solution that names no release' 0

# Nothing else is migrated: not a hand-written file, this release's, or a pipe.
is_rejected()
{
	is "the status of $1" $status 2
	has "$work/err" 'the word >=1.2'
}
grep -v '^# recorded' "$stored/saved.scope" >plain.scope
sed "s/^# recorded.*/# recorded by etcdscope 1.0.21/" "$stored/saved.scope" >current.scope
for file in plain.scope current.scope; do
	try run $file
	is_rejected $file
done
for mode in 'run -' 'run --verify -' repl; do
	# shellcheck disable=SC2002,SC2086
	cat "$stored/saved.scope" | "$ETCDSCOPE" $mode >"$work/out" 2>"$work/err"
	status=$?
	is_rejected "a pipe into $mode"
done
finish
