#!/bin/sh
# Writes a C file with the headings of the man pages, which `help WORDS` searches.
#
# usage: manual-headings.sh PAGE...   defines builtin_manual_headings, as src/session/interactive/builtin.h declares it
set -eu
cat <<END
/* Made from the man pages by src/tools/build/manual-headings.sh. */
#include "session/interactive/builtin.h"

const char builtin_manual_headings[] = ""
END
LC_ALL=C awk '
function print_entry(title, context)
{
	printf "\t\"%s\\t\\t%s\\t%s\\n\"\n", page, title, context
}
FNR == 1 {
	page = FILENAME
	gsub(/.*\/|\.[1-9]$/, "", page)
}
/^\.(Nd|Sh|Ss) / {
	title = substr($0, 5)
	gsub(/\\&|["\\]/, "", title)
}
/^\.Nd / {
	print_entry(title, page)
}
/^\.Sh / {
	section = title ~ /^(NAME|SYNOPSIS|DESCRIPTION|SEE ALSO)$/ ? "" : title
	if (section)
		print_entry(title, page)
}
/^\.Ss / {
	print_entry(title, page " " section)
}' "$@" </dev/null
echo ';'
