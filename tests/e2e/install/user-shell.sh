# CDPATH and the settings of a real cluster reach neither a recipe of make nor a test.  A proxy's address does, for downloads.
. tests/e2e/cli/expect.inc
mkdir -p "$work/tree/tests/e2e/probe" "$work/other/tests" "$work/bin"
probe=$work/tree/tests/e2e/probe/variables.sh
echo "env | grep -E '^(CDPATH|ETCD_|ETCDCTL_|http_proxy)' | LC_ALL=C sort | xargs >'$work/seen'" >"$probe"
cluster='ETCDCTL_ENDPOINTS=127.0.0.1:1 ETCDCTL_USER=root:pw ETCD_WAL_DIR=wal'
kept='ETCD_DIR=programs ETCD_UNSUPPORTED_ARCH=arm64 http_proxy=http://127.0.0.1:1'

seen_by() # COMMAND...: prints the variables that the probe gets, or the command's output if the probe does not run
{
	rm -f "$work/seen"
	# shellcheck disable=SC2086 # lists of assignments
	env CDPATH="$work/other:." $cluster $kept "$@" >"$work/out" 2>&1
	cat "$work/seen" 2>/dev/null || cat "$work/out"
}

ln -s "$ROOT/src" "$work/tree"
cp tests/run "$work/tree/tests"
is tests/run "$(cd "$work/tree" && seen_by tests/run e2e/probe/variables)" "$kept"

echo "probe: ; @sh '$probe'" >"$work/probe.mk"
set -- "${MAKE:-make}" -f Makefile -f "$work/probe.mk" B="$work/build" SERVE=no
is 'a recipe' "$(seen_by "$@" probe)" "$kept"

printf '#!/bin/sh\nsh "%s"\n' "$probe" >"$work/bin/gdb" && chmod +x "$work/bin/gdb"
is 'make gdb' "$(seen_by PATH="$work/bin:$PATH" "$@" -o all gdb)" \
	'ETCDCTL_ENDPOINTS=127.0.0.1:1 ETCDCTL_USER=root:pw ETCD_DIR=programs ETCD_UNSUPPORTED_ARCH=arm64 ETCD_WAL_DIR=wal http_proxy=http://127.0.0.1:1'
finish
