# Typed commands are kept at a load and at `quit`, also over a quota: see kept_work.py.
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
exec python3 -B tests/e2e/cli/kept_work.py -v
