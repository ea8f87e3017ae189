#!/bin/sh
# `open` filters large output piece by piece.  The result must be that of the system's tools on the whole output.
set -eu
cd "$TMPDIR"
awk 'BEGIN {
	for (i = 1; i <= 600; i++) printf "put /key%04d %0400d-12-345\n", i, i
	print "snapshot save big.db --to-host"
}' | "$ETCDSCOPE" run --members=1 - >/dev/null
"$ETCDSCOPE" open big.db get / --prefix >whole

while read -r filter; do
	echo "$filter"
	sh -c "$filter" <whole | tr -d ' ' >expected
	printf 'get / --prefix | %s\n' "$filter" | "$ETCDSCOPE" open big.db | cmp expected -
done <<'END'
grep -oE '\Bey[0-9]+'
grep -oE '\Bey[0-9]+' | wc -l
grep -oE 'ke\B' | tail -n 500
grep -oE '\b[0-9]'
grep -oE '\By0001'
grep -oE '\By0600'
grep -v key
grep -c key
END
