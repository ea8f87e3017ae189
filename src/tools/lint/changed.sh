#!/bin/sh
# Prints the C files that clang-tidy must analyse, given that all files of COMMIT have passed: changed.sh COMMIT OBJECT-DIRECTORY FILE...
#
# These are the new and changed files, and for each new or changed header at least one file that includes it.  The compiler's .d files
# name the headers; a C file that has none is printed.  All files are printed if the settings in a .clang-tidy have changed, or if git
# does not know COMMIT.
set -u
commit=$1 objects=$2
shift 2

if ! changed=$({ git diff --name-only --relative "$commit" -- && git ls-files --others --exclude-standard; } 2>/dev/null) ||
	! git diff --quiet -I '^#' "$commit" -- '*.clang-tidy'; then
	printf '%s\n' "$@"
	exit
fi

CHANGED=$changed OBJECTS=$objects awk '
# Whether the analysis of a C file would cover something that is pending.  Nothing that it covers is pending afterwards.
function covers(file,    list, line, words, i, status, found) {
	list = ENVIRON["OBJECTS"] "/" substr(file, 1, length(file) - 1) "d"
	while ((status = (getline line <list)) > 0) {
		while (sub(/[^ \/.]+\/\.\.\//, "", line)) {}
		for (i = split(line, words, " "); i; i--)
			if (words[i] in pending) {
				delete pending[words[i]]
				found = 1
			}
	}
	close(list)
	return found || status < 0
}
BEGIN {
	for (i = split(ENVIRON["CHANGED"], names, "\n"); i; i--)
		changed[names[i]] = pending[names[i]] = 1
	for (i = 1; i < ARGC; i++)
		if (ARGV[i] in changed) {
			covers(ARGV[i])
			print ARGV[i]
		}
	for (i = 1; i < ARGC; i++)
		if (!(ARGV[i] in changed) && covers(ARGV[i]))
			print ARGV[i]
}' "$@"
