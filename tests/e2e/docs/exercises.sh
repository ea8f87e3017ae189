# Each example of the exercises' manual page is solved by the commands that the page gives, and not by an empty attempt.
set -eu
page=$PWD/man/etcdscope-exercises.7
cd "$TMPDIR"
mkdir exercises solved empty

awk '
/^\.Sh/ { is_example = /EXAMPLES/ }
!is_example { next }
/^\.Ed/ { file = "" }
file { print >("exercises/" file) }
/^\.Ql .* :$/ { solution = substr($0, 5, length($0) - 6) }
/^\.Bd/ { file = ++count ".scope" }
/^#! exercise/ {
	print "exercise " $3 >("empty/" file)
	print "exercise " $3 "\n" solution >("solved/" file)
}' "$page"

"$ETCDSCOPE" run --grade --exercises=exercises solved | grep -x '4 passed, 0 failed, 0 rejected'
"$ETCDSCOPE" run --grade --exercises=exercises empty | grep -x '0 passed, 4 failed, 0 rejected'
