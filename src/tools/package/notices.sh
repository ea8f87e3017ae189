#!/bin/sh
# usage: notices.sh page DIRECTORY | notices.sh llhttp DIRECTORY
#
# Prints the notices of other people's code that is compiled in.  It fails if one is missing.
#   page    DIRECTORY has the sources that src/modes/web/libraries.sh has unpacked.
#   llhttp  DIRECTORY is usr/share/llhttp of Debian's node-llhttp.
set -eu

# Prints the first C comment that states a copyright or disclaims one.
source_comment()
{
	awk '/\/\*/ { text = "" } { text = text $0 "\n" } /\*\// && tolower(text) ~ /copyright|public domain/ { printf "%s", text; exit }'
}

# From a Debian copyright file, prints the paragraph on FILES and the text of the MIT licence, which Debian calls Expat.
debian_paragraphs() # FILES
{
	awk -v RS= -v files="$1" '
	$1 == "Files:" && $2 == files && /\nLicense: Expat/ { holders = $0 }
	/^License: Expat\n/ { licence = $0 }
	END { if (holders && licence) print holders "\n\n" licence }'
}

notice() # TITLE FILE FILTER...
{
	title=$1 file=$2 text=
	shift 2
	[ ! -f "$file" ] || text=$("$@" <"$file" | tr -d '\r')
	[ -n "$text" ] || { echo "the licence notice of $title is missing: expected it in $file" >&2 && exit 1; }
	printf '\n==> %s <==\n%s\n' "$title" "$text"
}

# Two parts of Emscripten need no notice: dlmalloc is in the public domain, and compiler-rt has LLVM's exception.
emscripten_notices()
{
	root=$(em-config EMSCRIPTEN_ROOT)
	musl=$root/system/lib/libc/musl
	if [ -e "$root/LICENSE" ]; then
		notice Emscripten "$root/LICENSE" cat
	else
		notice Emscripten "${root%/*}/doc/emscripten/copyright" debian_paragraphs '*'
	fi
	notice musl "$musl/COPYRIGHT" cat
	notice 'musl, qsort' "$musl/src/stdlib/qsort.c" source_comment
	notice 'musl, mathematical functions' "$musl/src/math/cos.c" source_comment
}

page_notices() # DIRECTORY
{
	notice cJSON "$1/cjson/cJSON.c" source_comment
	for licence in "$1"/packages/*yaml*/License; do
		notice libyaml "$licence" cat
	done
	for name in sha1.c sha2.c local-link.h; do
		notice "libmd, $name" "$1/$name" source_comment
	done
	notice '7-Zip, LZMA decoder' "$1/lzma/LzmaDec.c" source_comment
	emscripten_notices
}

case $#:${1-} in
2:page) page_notices "$2" ;;
2:llhttp) notice llhttp "${2%/*}/doc/node-llhttp/copyright" debian_paragraphs 'llhttp/*' ;;
*) sed -n '2s/^# //p' "$0" >&2 && exit 2 ;;
esac
