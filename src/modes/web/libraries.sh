#!/bin/sh
# The sources of the libraries that are compiled along for the page, since the compiler for WebAssembly knows no installed ones:
# libraries.sh DIR unpacks what is needed of Debian's source packages of cJSON, libmd, libyaml and 7-Zip (its decoder of LZMA) into DIR.
set -eu
dir=$1
[ ! -e "$dir/ready" ] || exit 0
[ "${INSTALL_DEPS-}" != no ] || {
	echo 'the web page needs the sources of cJSON, libmd, libyaml and 7-Zip, and INSTALL_DEPS=no forbids downloading them' >&2
	exit 1
}
archive=$(src/tools/build/debian-archive.sh)
[ -n "$archive" ] || {
	echo "make web takes sources from Debian's archive, and apt knows none here: put the files that the end of $0 names into $dir" >&2
	exit 1
}
mkdir -p "$dir/cjson" "$dir/yaml" "$dir/lzma" "$dir/packages/lists/partial"
dir=$(cd "$dir" && pwd)
cd "$dir/packages"
. /etc/os-release
# Debian unstable has the code name of testing.
! grep -qs sid /etc/debian_version || VERSION_CODENAME=sid
echo "deb-src [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $archive ${VERSION_CODENAME:-stable} main" >sources.list
apt() { apt-get -q -o Dir::Etc::SourceList="$PWD/sources.list" -o Dir::Etc::SourceParts=/dev/null -o Dir::State::Lists="$PWD/lists" -o Dir::Cache="$PWD" -o APT::Sandbox::User="$(id -un)" "$@"; }
{ apt update && apt source --download-only cjson libmd libyaml 7zip; } >log 2>&1 || { tail -n 3 log >&2 && exit 1; }
for source in *.orig.tar.*; do
	case $source in *.asc) ;; *) tar xf "$source" ;; esac
done
cp "$(find . -name cJSON.c | head -n 1)" "$(find . -name cJSON.h | head -n 1)" "$dir/cjson"
for file in sha1.c sha2.c sha1.h sha2.h local-link.h; do
	cp "$(find . -path "*libmd*" -name $file | head -n 1)" "$dir"
done
# src/tools/package/notices.sh also reads packages/*yaml*/License.
cp ./*yaml*/include/yaml.h "$dir"
cp ./*yaml*/src/*.[ch] "$dir/yaml"
# Its configure would write these; the program does not ask for them.
printf '#define YAML_VERSION_%s\n' 'STRING ""' 'MAJOR 0' 'MINOR 0' 'PATCH 0' >>"$dir/yaml/yaml_private.h"
for file in LzmaDec.c LzmaDec.h 7zTypes.h Precomp.h Compiler.h; do
	cp "$(find . -path "*/C/$file" | head -n 1)" "$dir/lzma"
done
touch "$dir/config.h" "$dir/ready"
