# Unfinished programs at a terminal: see unfinished.py.
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
exec python3 -B tests/e2e/cli/unfinished.py -v
