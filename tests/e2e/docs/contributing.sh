# The worked change of CONTRIBUTING can still be followed: its test lacks only the note, and its patch applies.
. tests/e2e/cli/expect.inc
command -v patch >/dev/null || { echo 'patch is not installed' && exit 77; }
source=src/commands/simulator/stall.c
block() { awk -v wanted="$1" '/^```/ { n++; next } n == 2 * wanted - 1' .github/CONTRIBUTING.md; }

block 1 >"$work/test.scope"
if grep -qF "$(sed -n 's/^| note: //p' "$work/test.scope")" $source; then
	echo 'the example of CONTRIBUTING has been carried out in this tree' && exit 77
fi
try run --verify=all "$work/test.scope"
is 'the difference' "$(grep '^[-+]|' "$work/out")" "-$(grep '^| note: ' "$work/test.scope")"
block 2 | patch -s -F 0 -o "$work/patched.c" $source || complain 'the patch does not apply'
finish
