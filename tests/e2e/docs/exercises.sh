# Each example of the exercises' manual page is solved by the commands that the rendered page gives, and not by an empty attempt.
set -eu
command -v mandoc >/dev/null || { echo 'mandoc is not installed' && exit 77; }
page=$PWD/man/etcdscope-exercises.7
cd "$TMPDIR"
mkdir exercises solved empty

# An example is indented below a sentence that ends with its solution in quotes.
mandoc -Tascii -Owidth=500 "$page" | sed "s/.$(printf '\b')//g" | expand | awk '
/^[A-Z]/ { is_example = /EXAMPLES/; next }
!is_example || !NF { next }
match($0, /`[^`]*.:$/) { solution = substr($0, RSTART + 1, RLENGTH - 3); file = ++count ".scope"; margin = 0; next }
!margin { margin = match($0, /[^ ]/) }
match($0, /[^ ]/) >= margin { print substr($0, margin) >("exercises/" file) }
$1 == "#!" && $2 == "exercise" {
	print "exercise " $3 >("empty/" file)
	print "exercise " $3 "\n" solution >("solved/" file)
}'

"$ETCDSCOPE" run --grade --exercises=exercises solved | grep -x '4 passed, 0 failed, 0 rejected'
"$ETCDSCOPE" run --grade --exercises=exercises empty | grep -x '0 passed, 4 failed, 0 rejected'
