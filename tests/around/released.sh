# The scripts of the last release print what they printed, but for the lines of tests/corrected.
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
exec tests/released/compare.py "$ETCDSCOPE"
