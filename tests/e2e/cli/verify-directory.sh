# `run --verify` and `run --update` take directories, and an updated script verifies without options.
. tests/e2e/cli/expect.inc
cd "$work" || exit 1

mkdir -p d/sub/deep d/.hidden d/named.scope empty/sub other
for name in d/a d/B d/sub/deep/c d/named.scope/e d/.h d/.hidden/i other/o; do
	echo 'put k v' >"$name.scope"
done
echo 'no script' | tee d/notes.txt >empty/notes.txt
ln -s ../other d/linked
ln -s ../other d/linked.scope
ln -s ../other/o.scope d/z.scope
mkfifo d/pipe.scope

try run --verify d/
is 'before the update' "$status $(tail -1 out)" '1 0 passed, 5 failed'
is 'the order' "$(sed -n 's/: nothing recorded.*//p' out | tr '\n' ' ')" \
	'd/B.scope d/a.scope d/named.scope/e.scope d/sub/deep/c.scope d/z.scope '
is 'the skipped links' "$(sed -n 's/^etcdscope: //; s/: note: this link to a directory was skipped.*//p' err | tr '\n' ' ')" 'd/linked d/linked.scope '
try run --update d
is 'the update' "$status $(cat d/.h.scope d/.hidden/i.scope d/notes.txt | tr '\n' ,)" '0 put k v,put k v,no script,'
try run --verify d d/a.scope other
is 'after the update' "$status $(cat out)" '0 7 passed, 0 failed'
(cd d/sub && try run --verify . && is 'the current directory' "$(cat "$work/out")" '1 passed, 0 failed' && finish) || failed=1

ln -s missing d/dangling.scope
try run --verify d
is 'an unreadable script' "$status $(cat out)" '2 5 passed, 1 failed'
has err d/dangling.scope

# Root reads every directory, unless it gives up its capabilities.
unprivileged=
[ "$(id -u)" != 0 ] || unprivileged='setpriv --bounding-set=-all --inh-caps=-all'
mkdir -m 0 other/closed
if $unprivileged true 2>/dev/null && ! $unprivileged ls other/closed 2>/dev/null; then
	$unprivileged "$ETCDSCOPE" run --verify other >out 2>err
	is 'an unreadable directory' "$? $(cat out)" '2 1 passed, 1 failed'
	has err 'other/closed: cannot be read (Permission denied)'
else
	echo 'skip: this user can read every directory'
fi
rmdir other/closed

for mode in --verify --update; do
	try run $mode other empty
	is "$mode without scripts" "$status $(cat out)" '2 '
	has err 'empty has no scripts'
done
try run other
is 'printing a directory' "$status" 2
try run --verify --endpoints=http://127.0.0.1:1 other
is 'a directory for a real cluster' "$status" 2
has err 'other is a directory: run --endpoints takes one script'

try run --verify d/linked
is 'a link as an operand' "$status $(cat out err)" '0 1 passed, 0 failed'

# Each rejected option has a line that replaces it.
advises() # option, line, the options that remain
{
	printf '%s\n' 'member list' 'put k v' >f.scope
	try run --update "$1" f.scope
	is "--update $1" "$status $(wc -l <f.scope)" '2 2'
	has err "\`$2\`"
	printf '%s\n' "$2" 'member list' 'kill leader' 'wait 2' >f.scope
	# shellcheck disable=SC2086 # no option is no word
	try run --update $3 f.scope
	try run --verify f.scope
	is "$2" "$status $(cat out)" '0 1 passed, 0 failed'
}
advises --members=5 'new --members=5 --seed=2' ''
advises --seed=2 'new --members=5 --seed=2' ''
advises --check=off 'set check off' ''
advises -wjson 'export ETCDCTL_WRITE_OUT=json' ''
advises --trace=raft 'trace raft' --trace
try run --update --members=3 -w simple --check=step f.scope
is 'options that change no output' "$status" 0

finish
