# A lesson that is typed, with slips, equals the same lesson as a file.
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
exec python3 -B tests/e2e/cli/typed_lessons.py -v
