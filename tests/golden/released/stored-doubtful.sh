#!/bin/sh
# A lesson with doubtful syntax, and with a container during a fault.  Release 55b0a0c3 recorded it with --update.  It
# also saved it with some piped commands, and was killed in it; store.json is what it then printed for the probe.
# shellcheck source=tests/golden/released/restore.inc
. tests/golden/released/restore.inc
stored=tests/golden/released/55b0a0c3/doubtful
probe='get "" --prefix -w json'

pairs() { grep '^{"header"' "$1" | tail -n 1 | sed 's/.*"kvs"//'; }

has $stored/store.json '"key":"bGFzdA=="' # last
restore 55b0a0c3/doubtful/killed "$probe" "save $work/restored.scope"
is 'the journal' "$(pairs "$work/out")" "$(pairs $stored/store.json)"

# The restored session is killed too.  Its journal names this release, and still has the container.
cp $stored/killed.journal "$XDG_STATE_HOME/etcdscope/journal-1"
mkfifo "$work/input"
"$ETCDSCOPE" --restore repl <"$work/input" >"$work/out" 2>&1 &
exec 3>"$work/input"
echo "save $work/before.scope" >&3
until [ -e "$work/before.scope" ]; do sleep 0.05; done
kill -KILL $! && wait
exec 3>&-
echo "$probe" | "$ETCDSCOPE" --restore repl >"$work/out" 2>&1
is 'the second journal' "$? $(pairs "$work/out")" "0 $(pairs $stored/store.json)"

for open in demo source; do
	printf '%s\n' "$open $stored/saved.scope" 'goto end' "$probe" "save $work/$open.scope" | "$ETCDSCOPE" repl >"$work/out" 2>&1
	is "$open of the saved script" "$(pairs "$work/out")" "$(pairs $stored/store.json)"
done
printf '%s\n' "demo $stored/updated.scope" 'goto end' 'put typed|key 1' "del 'typed|key'" 'put typed|kept 1' "$probe" \
	"save $work/opened.scope" | "$ETCDSCOPE" repl >"$work/out" 2>&1
is 'demo of the recording' "$(pairs "$work/out")" "$(pairs $stored/store.json)"
try run $stored/saved.scope
is 'run of the saved script' "$status $(pairs "$work/out")" "0 $(pairs $stored/store.json)"
try run --verify $stored/saved.scope $stored/updated.scope "$work/restored.scope" "$work/demo.scope" "$work/opened.scope"
is '--verify' "$(cat "$work/out")" '5 passed, 0 failed'

# --update names the container's line.  Without the container, it rewrites only the lines that are now rejected.
cp $stored/updated.scope "$work/f.scope"
try run --update "$work/f.scope"
is '--update with the container' "$status $(grep -c 'f.scope:31: a container' "$work/err")" '2 1'
sed 's/^docker exec etcd3 etcdctl //' $stored/updated.scope | tee "$work/before.scope" >"$work/f.scope"
try run --update "$work/f.scope"
is 'the rewritten lines' "$(grep -vxFf "$work/before.scope" "$work/f.scope" | grep -v '^# recorded')" "$(
	cat <<'EOF'
del 'a|b'
del $K'|y'
txn then del 'a;echo' done
as A get 'c&d' &
say "The \"leader\" lives"; put said $K
say "Tom" & put jerry 1
etcdctl put backslash a\b >/dev/null
etcdctl put $PAIR >/dev/null
as B put lines "1\n2" | head -0
EOF
)"
try run --verify=all "$work/f.scope"
is '--verify after --update' "$(cat "$work/out")" '1 passed, 0 failed'

recording() # lines
{
	printf '%s\n' 'put a 1' '| OK' "$@" '# recorded by etcdscope 1.0.23' >"$work/f.scope"
	try run --update "$work/f.scope"
}

recording 'as A put k a\b >/dev/null && get k' '| k' '| ab'
is 'a redirected condition' "$status $(grep -cx 'as A put k ab >/dev/null && get k' "$work/f.scope")" '0 1'

# These are not migrated: what that release rejected too, a write that was added later, and pasted output.
for line in 'get a >log' 'get a|b >=1' 'get a|b; frobnicate' 'txn then del a;echo done'; do
	recording "$line"
	is "an earlier recording with $line" "$status $(grep -c rewritten "$work/err")" '2 0'
done
recording '$ etcdctl get a' '| a' '| 1' a 'get a|b'
is 'a pasted value' "$status $(grep -cx 'get a|b' "$work/f.scope")" '0 1'

# Nor is a journal of this release, whose transcript has such a line that was skipped.
printf '%s\n' 'etcdscope journal 1' 'w 1.0.24' '> demo f.scope' '| $ etcdctl put a 1' '| OK' '| say Do not; del a' . '> goto end' . \
	>"$XDG_STATE_HOME/etcdscope/journal-1"
echo 'get a --print-value-only' | "$ETCDSCOPE" --restore repl >"$work/out" 2>"$work/err"
is 'a skipped line after --restore' "$(cat "$work/out")" 1

# A hand-in, and a solution in the data directory.
try run --grade $stored/hand-in.scope
has "$work/out" '2 passed, 0 failed, 0 rejected'
mkdir -p "$work/data/etcdscope/solutions"
cp $stored/counter.scope "$work/data/etcdscope/solutions"
echo "save --solutions $work/hand-in.scope" | XDG_DATA_HOME="$work/data" "$ETCDSCOPE" repl >"$work/out" 2>&1
try run --grade "$work/hand-in.scope"
has "$work/out" 'pass counter: 4 lines'
finish
