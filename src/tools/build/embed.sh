#!/bin/sh
# Writes a C file that holds files as text: the demos that the program falls back on when it finds neither a build
# tree nor an installed folder.
#
# usage: embed.sh NAME FILE...   defines builtin_NAME[] and builtin_nNAME, as src/session/interactive/builtin.h declares them
# Compile the result with --embed-dir=. in the same directory.
set -eu
name=$1
shift
cat <<END
/* Made from the files of $name/ by tools/embed.sh. */
#include "session/interactive/builtin.h"

const struct builtin builtin_$name[] = {
END
for f in "$@"; do
	cat <<END
	{.name = "${f##*/}", .length = $(($(wc -c <"$f"))), .text = (const char *)(const unsigned char[]){
#embed <$f> suffix(,)
	0}},
END
done
cat <<END
	{ .name = NULL },
};
const size_t builtin_n$name = $#;
END
