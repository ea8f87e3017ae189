# Doubtful lines at a prompt and in files: see lines.py.
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
exec python3 -B tests/e2e/cli/lines.py -v
