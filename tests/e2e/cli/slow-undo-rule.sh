# An undone command leaves no trace, for each kind of command and session: see corrections.py.
command -v UndoRule
exec python3 -B tests/e2e/cli/corrections.py -v UndoRule
