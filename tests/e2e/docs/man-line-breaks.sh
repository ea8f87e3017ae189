# No manual page breaks a line inside a flag, and the legend has the same marks as `help legend`.
. tests/e2e/cli/expect.inc
command -v mandoc >/dev/null || { echo 'mandoc is not installed' && exit 77; }

plain() { sed "s/.$(printf '\b')//g"; }
broken_flags() { plain | grep -E -- '--[a-z][^ ]*-$'; }

for width in 60 69 78 98; do
	mandoc -Tascii -Owidth=$width man/*.[1-9] | broken_flags && complain "mandoc breaks a flag at $width columns"
done
if command -v groff >/dev/null; then
	for page in man/*.[1-9]; do
		groff -mdoc -Tascii -P-c -rLL=78n "$page" 2>/dev/null | broken_flags && complain "groff breaks a flag in $page"
	done
else
	echo 'skip: groff is not installed'
fi

mandoc -Tutf8 man/etcdscope.1 | expand >"$work/page"
has "$work/page" "$(echo 'help legend' | "$ETCDSCOPE" repl | grep -o '^─[^ ]* [^ ]*' || echo 'a mark that begins with a dash')"
finish
