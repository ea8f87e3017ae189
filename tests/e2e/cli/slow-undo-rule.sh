# An undone command leaves no trace, for each kind of command and session: see corrections.py.
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
exec python3 -B tests/e2e/cli/corrections.py -v UndoRule UndoOtherLines UndoOfAScriptsStep UndoOfADetour
