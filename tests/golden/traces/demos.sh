# Compares the trace of a demo with NAME.trace in this directory: the demo's commands, each followed by its output and its trace.
# To check one more demo, create its .trace file empty and run `make update`.  Demos with Kubernetes have none: it would be megabytes.
#
# usage: ETCDSCOPE=PROGRAM sh demos.sh [--update]
set -eu
actual=$(mktemp)
trap 'rm -f "$actual"' EXIT
status=0
for expected in tests/golden/traces/*.trace tests/golden/traces/incidents/*.trace; do
	name=${expected#tests/golden/traces/}
	"$ETCDSCOPE" run --transcript --trace "demos/${name%.trace}.scope" >"$actual"
	if [ "${1-}" = --update ]; then
		grep '^[^#]' "$actual" >"$expected"
	else
		grep '^[^#]' "$actual" | diff -u "$expected" - || status=1
	fi
done
exit $status
