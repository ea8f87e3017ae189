# The verdicts of the built-in exercises: see verdicts.py.
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
exec python3 -B tests/golden/exercises/verdicts.py -v
