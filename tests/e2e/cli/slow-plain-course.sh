# The whole course, and the height of every step, with --plain at a terminal: see plain_advice.py.
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
exec python3 -B tests/e2e/cli/plain_advice.py -v Course Rows
