# `save`, `export` and `record` lose nothing that a user has written: see authored.py.
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
exec python3 -B tests/e2e/cli/authored.py -v
