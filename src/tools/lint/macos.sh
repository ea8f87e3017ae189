#!/bin/sh
# usage: macos.sh DIRECTORY FLAGS FILE...
#
# Checks the syntax of C files against the headers of macOS.  It compiles and runs nothing.  DIRECTORY keeps the headers.
# They come from Zig, which ships them: MACOS_HEADERS names its lib/libc/include/any-macos-any, or micromamba fetches it.
# Without them, one line says why, and the exit status is 77.
set -u
directory=$1 flags=$2
shift 2
system=${MACOS_HEADERS:-$directory/system}
# The headers of the libraries are this machine's.  Only these are visible, so that no header of its C library is.
library_headers='cjson cmocka.h curses.h ev.h histedit.h llhttp.h ncurses_dll.h nghttp2 openssl sha1.h sha2.h term.h unctrl.h
	vterm.h vterm_keycodes.h yaml.h'

skip() { echo "the sources are not checked for macOS: $1" && exit 77; }

fetch_system_headers()
{
	command -v micromamba >/dev/null || skip "that needs Zig's headers, by micromamba or in MACOS_HEADERS=ZIG/lib/libc/include/any-macos-any"
	[ "${INSTALL_DEPS-}" != no ] || skip "INSTALL_DEPS=no forbids downloading Zig's headers"
	micromamba create -y -q -p "$PWD/$directory/zig" -c conda-forge --no-deps zig=0.13.0 >"$directory/log" 2>&1 ||
		skip "micromamba cannot install zig: see $directory/log"
	cp -R "$directory/zig/lib/zig/libc/include/any-macos-any" "$system" && rm -rf "$directory/zig"
}

link_library_headers() # prints the flags that find them
{
	n=0
	eval "${CC:-cc} $flags -E -v -x c /dev/null" 2>&1 | sed -n '/^#include </,/^End/s/^ \(\/.*\)/\1/p' | while read -r from; do
		n=$((n + 1))
		mkdir -p "$directory/libraries/$n"
		for name in $library_headers; do
			[ ! -e "$from/$name" ] || ln -s "$from/$name" "$directory/libraries/$n/"
		done
		printf ' -idirafter %s' "$directory/libraries/$n"
	done
}

mkdir -p "$directory" && rm -rf "$directory/libraries" || exit 1
[ -n "${MACOS_HEADERS-}" ] || [ -d "$system" ] || fetch_system_headers
[ -e "$system/Availability.h" ] || { echo "$system does not hold the headers of macOS" >&2 && exit 1; }
libraries=$(link_library_headers)

set -- "$@" -- -target arm64-apple-macos14 -nostdlibinc -isystem "$system"
eval "set -- \"\$@\" $flags $libraries" # reads quotes in the flags as make's shell does

# clang-tidy parses many files in one process, which takes half the time of the compiler.  It needs one check of its own.
config='{Checks: "-*,clang-diagnostic-*,misc-misleading-identifier", WarningsAsErrors: "*", HeaderFilterRegex: "(src|tests)/"}'
clang-tidy-22 --quiet --config="$config" "$@" >"$directory/log" 2>&1 && exit 0
echo 'with the headers of macOS:'
grep -v -e ' generated\.$' -e '^Error while processing' "$directory/log"
exit 1
