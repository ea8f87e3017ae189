# `make install` in a fresh clone without tests/ and .ci/, in a path with a space.  The program plays a demo from any directory, and
# `make uninstall` leaves nothing behind.
set -u
git rev-parse --verify -q HEAD >/dev/null 2>&1 || { echo 'this tree is no clone of a repository' && exit 77; }
dir=$(mktemp -d "/tmp/etcdscope clone.XXXXXX") # outside of this tree, where the program would find the tree's demos
trap 'rm -rf "$dir"' EXIT
step() { "$@" >"$dir/log" 2>&1 || { tail -n 20 "$dir/log" && exit 1; }; }
step git clone -q "file://$(git rev-parse --show-toplevel)" "$dir/clone"
rm -rf "$dir/clone/tests" "$dir/clone/.ci"
build=${WORK%/test} && build=${build#"$ROOT"/}
# If the sources are the same, this build's objects save minutes.
if [ -z "$(git status --porcelain src Makefile)" ]; then
	step mkdir -p "$dir/clone/$build/obj"
	step cp "$build/.flags" "$dir/clone/$build"
	step cp -R "$build/obj/src" "$dir/clone/$build/obj"
	grep -rl --include='*.d' '/tests/' "$build/obj/src" && echo 'these sources need a header of tests/' && exit 1
else
	export CFLAGS=-O0
fi
step ${MAKE:-make} -C "$dir/clone" -j2 B="$build" FAST=no PREFIX="$dir/usr" install
mv "$dir/clone" "$dir/moved"
sed '1s/.*/# Demo 3: Installed - and found/' "$dir/moved/demos/03-compaction.scope" >"$dir/usr/share/etcdscope/demos/03-compaction.scope"
(cd / && "$dir/usr/bin/etcdscope" demo 3 </dev/null) >"$dir/out" 2>&1 || { cat "$dir/out" && exit 1; }
grep -q '^Demo 3 Installed' "$dir/out" || { head "$dir/out" && exit 1; }
step ${MAKE:-make} -C "$dir/moved" B="$build" PREFIX="$dir/usr" uninstall
left=$(find "$dir/usr" -type f)
[ -z "$left" ] || { echo "left behind: $left" && exit 1; }
