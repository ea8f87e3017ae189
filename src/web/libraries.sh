#!/bin/sh
# The sources of cJSON, libmd and libyaml, which are compiled along for the page since the compiler for WebAssembly knows no installed libraries:
# libraries.sh DIR unpacks what is needed of Debian's source packages into it, as DIR/cjson/cJSON.[ch] and DIR/sha1.[ch], DIR/sha2.[ch], DIR/yaml.h, DIR/yaml/.
set -eu
dir=$1
[ ! -e "$dir/ready" ] || exit 0
command -v apt-get >/dev/null || {
	echo "make web takes the sources of cJSON, libmd and libyaml from Debian's packages, with apt-get: put cjson/cJSON.c, cjson/cJSON.h, sha1.c, sha1.h, sha2.c, sha2.h, yaml.h, yaml/*.[ch] into $dir and touch $dir/ready" >&2
	exit 1
}
mkdir -p "$dir/cjson" "$dir/yaml" "$dir/packages/lists/partial"
dir=$(cd "$dir" && pwd)
cd "$dir/packages"
. /etc/os-release
echo "deb-src [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] http://deb.debian.org/debian ${VERSION_CODENAME:-stable} main" >sources.list
apt() { apt-get -q -o Dir::Etc::SourceList="$PWD/sources.list" -o Dir::Etc::SourceParts=/dev/null -o Dir::State::Lists="$PWD/lists" -o APT::Sandbox::User="$(id -un)" "$@"; }
{ apt update && apt source --download-only cjson libmd libyaml; } >log 2>&1 || { tail -n 3 log >&2 && exit 1; }
for archive in *.orig.tar.*; do
	case $archive in *.asc) ;; *) tar xf "$archive" ;; esac
done
cp "$(find . -name cJSON.c | head -n 1)" "$(find . -name cJSON.h | head -n 1)" "$dir/cjson"
for file in sha1.c sha2.c sha1.h sha2.h local-link.h; do
	cp "$(find . -path "*libmd*" -name $file | head -n 1)" "$dir"
done
cp ./*yaml*/include/yaml.h "$dir"
cp ./*yaml*/src/*.[ch] "$dir/yaml"
# Its configure would write these; the program does not ask for them.
printf '#define YAML_VERSION_%s\n' 'STRING ""' 'MAJOR 0' 'MINOR 0' 'PATCH 0' >>"$dir/yaml/yaml_private.h"
touch "$dir/config.h" "$dir/ready"
