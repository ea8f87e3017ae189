# The sessions of etcdscope-commands(7), as a reader sees them, print what the page shows.
set -eu
command -v mandoc >/dev/null || { echo 'mandoc is not installed' && exit 77; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# A session begins with a prompt, and ends before a line that is indented less.
mandoc -Tascii man/etcdscope-commands.7 | sed "s/.$(printf '\b')//g" | awk -v work="$work" '
!NF { next }
{ column = match($0, /[^ ]/) }
column < start { start = 0 }
!start && $1 == ">" { start = column; count++ }
start { print substr($0, start) >(work "/session-" count) }'

[ -e "$work/session-5" ] || { echo 'fewer than five sessions were found' && exit 1; }
for session in "$work"/session-*; do
	sed -n 's/^> //p' "$session" | "$ETCDSCOPE" run - 2>&1 | sed 's/ *$//' | grep . >"$work/printed"
	grep -v '^> ' "$session" | diff -u - "$work/printed"
done
