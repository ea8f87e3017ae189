# The simulator matches the first recordings of real 3.6 clusters, except those in differences.tsv, and the README of
# this suite has today's figures.
set -eu
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
figures=$(mktemp)
trap 'cat "$figures"; rm -f "$figures"' EXIT
recordings=tests/conformance/cluster/recordings.py
cases=$(for file in tests/conformance/etcdctl/3.?/*.scope; do echo "${file##*/}"; done | sort -u | grep -c .)
{
	echo "etcdctl: $cases distinct cases"
	$recordings count 3.4 3.5
	$recordings count 3.6
	$recordings count 3.7
	$recordings defaults "$ETCDSCOPE" 3.6
	$recordings compare "$ETCDSCOPE" 3.6
} >"$figures"
while read -r figure; do
	grep -qxF "    $figure" tests/conformance/README.md || { echo "tests/conformance/README.md lacks \"$figure\"" && exit 1; }
done <"$figures"
