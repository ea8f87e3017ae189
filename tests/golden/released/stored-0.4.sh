# The formats that release b18db529 added: `#! setup`, unfinished programs, the gradebook and the JSON of `whatif`.  That release wrote
# every file in the directory b18db529 except the exercise; whatif.json has each 19th run, and whatif-cells.json has the
# lines that `whatif --open` printed for the moment of each row and the fault of each column.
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

# Each row and column keeps its number, whether it is still shown or not.
for table in json.load(open("whatif-cells.json")):
    cells = ["%d,1" % (i + 1) for i in range(len(table["rows"]))] + ["1,%d" % (i + 1) for i in range(len(table["columns"]))]
    script = [table["set_up"], "whatif " + table["command"], *("whatif --open=" + cell for cell in cells), ""]
    output = subprocess.check_output([program, "run", "-"], input="\n".join(script), text=True)
    steps = [step.splitlines()[1:] for step in output.split("#? ")[1:]]
    moments, faults = ["; ".join(lines) for lines in steps[0::3]], [lines[0] for lines in steps[1::3]]
    assert moments[:len(table["rows"])] == table["rows"] and faults[len(table["rows"]):] == table["columns"], (table, moments, faults)

# A recording of that JSON verifies, unless one of its runs now ends differently.
def verifies(runs):
    with open("json.scope", "w") as file:
        file.write("whatif -w json put k v\n| %s\n# recorded by etcdscope 0.4.0\n" % json.dumps(runs))
    return subprocess.run([program, "run", "--verify", "json.scope"], capture_output=True).returncode == 0

recorded = json.load(open("whatif.json"))
assert verifies(recorded) and not verifies([{**recorded[0], "effect": "none"}, *recorded[1:]])

# An unfinished program returns only at a terminal.
keyboard, terminal = pty.openpty()
os.write(keyboard, b"exercise counter\nsave back.scope\nquit\n")
subprocess.run([program, "repl"], stdin=terminal, stdout=terminal, check=True, timeout=600)
lines = [line for line in open("back.scope").read().splitlines() if line[:1] not in "|#"]
assert lines == ["exercise counter --etcd=3.6", "get /n", "V=$VALUE"], lines
END
