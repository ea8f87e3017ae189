# Mistakes and their correction: see corrections.py.
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
exec python3 -B tests/e2e/cli/corrections.py -v Undo UndoAndSave CutStep UndoInsideScript TextWithoutCommand FileDiffers Source Stepping Continuing StartUp
