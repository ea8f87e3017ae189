#!/bin/sh
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
grep --version 2>&1 | grep -q '^grep (GNU grep)' || { echo 'GNU grep is not installed' && exit 77; }
printf '\303\251\n' | LC_ALL=C.UTF-8 grep -q '^.$' || { echo 'the locale C.UTF-8 is not installed' && exit 77; }
test=$PWD/tests/e2e/cli/filters.py
cd "$TMPDIR" && exec python3 "$test" 60
