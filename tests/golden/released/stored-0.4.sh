# The formats that release b18db529 added: `#! setup`, unfinished programs, the gradebook and the JSON of `whatif`.  That release wrote
# every file in the directory b18db529 except the exercise; whatif.json has each 19th run.
set -eu
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
cp -R tests/golden/released/b18db529/* "$TMPDIR"
cd "$TMPDIR"

# The last column has notes, which may be reworded.
"$ETCDSCOPE" run --grade=gradebook --exercises=exercises class | cut -d , -f 1-5 >actual.csv
cut -d , -f 1-5 gradebook.csv | diff - actual.csv

mkdir -p "$XDG_STATE_HOME/etcdscope"
mv unfinished "$XDG_STATE_HOME/etcdscope"
python3 - <<'END'
import json, os, pty, subprocess

program = os.environ["ETCDSCOPE"]

# Each run keeps its fields and its outcome.  Its script may hold the fault for another time.
runs = json.loads(subprocess.check_output([program, "repl"], input=b"whatif -w json put k v\n"))
by_cell = {(run["after"], run["fault"]): run for run in runs}
for old in json.load(open("whatif.json")):
    new = by_cell[old["after"], old["fault"]]
    assert set(old) <= set(new) and (old["response"], old["effect"]) == (new["response"], new["effect"]), (old, new)

# An unfinished program returns only at a terminal.
keyboard, terminal = pty.openpty()
os.write(keyboard, b"exercise counter\nsave back.scope\nquit\n")
subprocess.run([program, "repl"], stdin=terminal, stdout=terminal, check=True, timeout=600)
lines = [line for line in open("back.scope").read().splitlines() if line[:1] not in "|#"]
assert lines == ["exercise counter", "get /n", "V=$VALUE"], lines
END
