#!/bin/sh
# usage: dist.sh BUILD LIBRARY...
#
# The last step of `make dist`: collects what has been built in build/dist.  The libraries are those in the standalone program.
set -eu
build=$1 dist=build/dist
shift
program=$build/fast/standalone/etcdscope
name=etcdscope-$("$program" --version | cut -d ' ' -f 2)

needed=$(readelf -d "$program" | sed -n 's/.*(NEEDED).*\[\(.*\)\]/\1/p' | grep -vE '^(lib[cm]\.so|ld-linux)' || true)
[ -z "$needed" ] || { echo "$program needs $needed" >&2 && exit 1; }
glibc=$(readelf -V "$program" | sed -n 's/.*Name: GLIBC_\(2\.[0-9]*\).*/\1/p' | sort -V | tail -n 1)
[ "${glibc#2.}" -le 34 ] || { echo "$program needs glibc $glibc, and src/tools/README.md promises 2.34" >&2 && exit 1; }
readelf -d "$program" | grep -q NOW && [ "$(readelf -W --dyn-syms "$program" | grep -cE '__(stack_chk_fail|memcpy_chk)')" = 2 ] ||
	{ echo "$program is not hardened" >&2 && exit 1; }

owner() { dpkg -S "$(realpath "$1")" | cut -d : -f 1; }

print_notices() # LIBRARY...
{
	echo "etcdscope's program and page contain other people's libraries.  These are their notices, and etcdscope's license."
	{
		for library; do owner "$(${CC:-cc} -print-file-name="lib$library.a")"; done
		echo libcjson-dev
		echo emscripten
	} | sort -u | while read -r package; do
		printf '\n==> %s <==\n' "$(dpkg-query -W -f '${source:Package} ${source:Version}' "$package")"
		cat "/usr/share/doc/$package/copyright"
	done
	for file in /usr/share/doc/*llhttp*/copyright build/node-llhttp/usr/share/doc/node-llhttp/copyright; do
		[ ! -e "$file" ] || { printf '\n==> llhttp <==\n' && cat "$file" && break; }
	done
	printf '\n==> etcdscope <==\n'
	cat NOTICE LICENSE
}

# Debian's notices give only the path of a common licence.
append_common_licenses() # FILE
{
	paths=$(grep -o '/usr/share/common-licenses/[[:alnum:].-]*[[:alnum:]]' "$1" | LC_ALL=C sort -u)
	for path in $paths; do
		printf '\n==> %s <==\n' "$path"
		cat "$path"
	done >>"$1"
}

rm -rf $dist && mkdir -p $dist
# With uncommitted changes, `stash create` names a commit that has them, so the source matches the programs.
git update-index -q --refresh # else it fails on a file that was only touched
changed=$(git stash create)
git archive --prefix="$name/" -o "$dist/$name.tar.gz" "${changed:-HEAD}"
cp "$build"/package/*.deb $dist
cp "$program" "$dist/$name-linux-$(uname -m)"
cp build/web/page.html "$dist/$name.html"
tar -C build --transform "s/^site/$name-site/" --sort=name --owner=0 --group=0 -czf "$dist/$name-site.tar.gz" site
print_notices "$@" >$dist/LICENSES.txt
append_common_licenses $dist/LICENSES.txt
(cd $dist && sha256sum -- * >../SHA256SUMS && mv ../SHA256SUMS .)
ls $dist/*
