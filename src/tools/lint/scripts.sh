#!/bin/sh
# Runs pyflakes and shellcheck on the project's Python and shell files, and mypy on the Python under src/.
#
# The files of release 1f623311 are exempt.  `exempt` lists them, so that this works without the history.  Do not add to it.
set -u
cd "$(dirname "$0")/../../.." || exit 1
status=0

files() # SUFFIXES INTERPRETERS, both as alternatives of a regular expression
{
	{
		find .ci src tests -type f | grep -E "\.($1)\$"
		find .ci src tests -type f ! -name '*.*' -exec awk -v first="^#!.*[/ ]($2)\$" 'FNR == 1 && $0 ~ first { print FILENAME }' {} +
	} | grep -vxF -f src/tools/lint/exempt
}

check() # FILES COMMAND...
{
	list=$1
	shift
	[ -z "$list" ] || printf '%s\n' "$list" | xargs "$@" || status=1
}

python=$(files py python3)
check "$python" "$(command -v pyflakes3 || echo pyflakes)"
check "$(printf '%s\n' "$python" | grep '^src/')" mypy --disallow-untyped-defs --cache-dir=build/mypy --no-error-summary
check "$(files 'sh|inc' sh)" shellcheck --shell=sh --severity=warning --external-sources --format=gcc
exit $status
