#!/bin/sh
# The CPU time of a put relative to libraft's (put.c), as the median of alternating pairs.
#
# usage: ratio.sh BENCHMARK [PAIRS]
#        ratio.sh -n	only check for libraft
#
# BENCHMARK is an etcdscope-bench.  Exit status 77: libraft is missing.
set -eu
benchmark=$1 pairs=${2-11}
work=$(mktemp -d) && trap 'rm -rf "$work"' EXIT
if ! ${CC:-cc} -std=c23 -D_GNU_SOURCE -O2 -o "$work/put" "${0%/*}/put.c" -lraft 2>"$work/log"; then
	echo "skipped: this needs libraft 0.15 (Debian 12: apt-get install libraft-dev); $(grep -m 1 -E 'error|cannot' "$work/log")"
	exit 77
fi
[ "$benchmark" != -n ] || exit 0

export LC_ALL=C RUNS=3
for _ in $(seq "$pairs"); do
	ours=$("$benchmark" put | head -n 1)
	theirs=$("$work/put")
	echo "$ours $theirs" | awk '{ printf "etcdscope %.2f us, libraft %.2f us, ratio %.3f\n", $2, $5, $2 / $5 }' | tee -a "$work/pairs"
done
awk '{ print $NF }' "$work/pairs" | sort -n | awk '{ ratio[NR] = $1 } END { print "median ratio " ratio[int((NR + 1) / 2)] }'
