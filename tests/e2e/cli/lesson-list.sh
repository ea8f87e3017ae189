# --help leads to the course, the list of lessons and the manual.
. tests/e2e/cli/expect.inc
export XDG_DATA_HOME="$work/data" XDG_STATE_HOME="$work/state"

try --help
for text in 'etcdscope demo course' 'etcdscope demo list' 'More: man etcdscope' 'man etcdscope-exercises'; do
	has "$work/out" "$text"
done

try demo list
is 'status and errors of the list' "$status $(cat "$work/err")" '0 '
set -- demos/*.scope demos/incidents/*.scope demos/exercises/*.scope
is 'lessons in the list' "$(wc -l <"$work/out")" $#
has "$work/out" '8    Leader crash'
has "$work/out" 'i1   Incident 1 Missed update'
has "$work/out" 'e1   Count the revisions'
is 'the list at the prompt' "$(echo 'demo list' | "$ETCDSCOPE" repl)" "$(cat "$work/out")"

try demo nonesuch
is 'status of an unknown demo' $status 2
has "$work/err" '`demo list`'

# Control characters in the title, summary or file name of a user's demo are escaped.
mine=$XDG_DATA_HOME/etcdscope/demos
mkdir -p "$mine"
printf '# Demo 78: a\033[2J - b\007\302\233\nput a 1\n' >"$mine/$(printf 'c\033\nd').scope"
try demo list
has "$work/out" 'c\x1b\x0ad.scope a\x1b[2J: b\x07\xc2\x9b'

# Only regular files are demos. Reading a FIFO would block.
mkfifo "$mine/fifo.scope" && mkdir "$mine/directory.scope" && ln -s /dev/null "$mine/device.scope"
is 'the list beside special files' "$("$ETCDSCOPE" demo list)" "$(cat "$work/out")"

# A lesson's first line is listed as its title.  It selects nothing, so it hides no other name.
printf '# Counter\n#? Why?\nput a 1\n' >"$mine/mine.scope"
printf '# A sentence.\n#? Why?\nput a 1\n' >"$mine/sentence.scope"
printf '# No lesson\nput a 1\n' >"$mine/script.scope"
try demo list
for line in 'mine.scope Counter' 'sentence.scope sentence.scope' 'script.scope script.scope'; do
	has "$work/out" "$line"
done
try demo counter
has "$work/out" 'Exercise 4 '
try demo MINE
has "$work/out" 'Counter. Step 1 of 1.'

# A user's file or demo of that name still opens.
cd "$work" || exit 1
printf '# Demo 77: Mine\nput a 1\n' >list
try demo list
has out 'Demo 77 Mine'
mv list "$mine/list.scope"
try demo list
has out 'Demo 77 Mine'
finish
