#!/bin/sh
# What --plain tells after ENTER, `goto` and `back`, in two demos: see plain_steps.py.
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
exec python3 -B tests/e2e/cli/plain_steps.py -v Quick
