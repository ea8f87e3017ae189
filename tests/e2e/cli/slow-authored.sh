# More random sessions of authored.py.
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
SESSIONS=100 exec python3 -B tests/e2e/cli/authored.py -v RandomSessions
