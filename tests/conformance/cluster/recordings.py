#!/usr/bin/env python3
"""Compares the simulator with recordings of real clusters, or makes a recording.

usage: recordings.py compare PROGRAM SERIES...
       recordings.py defaults PROGRAM SERIES
       recordings.py count SERIES...
       recordings.py record SERIES SCRIPT >SERIES/NAME.json
"""

import csv
import json
import os
import pathlib
import sys

HERE = pathlib.Path(__file__).resolve().parent
sys.dont_write_bytecode = True
sys.path.append(str(HERE.parents[1] / "live/real"))
import cluster
import compare
import scope
from real_cluster import parse_script, show

SIMULATIONS = 10  # per script, at most


def known_differences():
    """Returns the names of the recordings that no simulation matches."""
    with open(HERE / "differences.tsv", encoding="utf-8") as file:
        return {row["recording"] for row in csv.DictReader(file, delimiter="\t")}


def load(series):
    """Yields each script of a series with its recording."""
    for path in sorted(HERE.glob(series + "/*.json")):
        recording = json.loads(path.read_text())
        yield parse_script(series + "/" + path.stem, recording["script"]), recording


def differences(program, series, script, recording, **options):
    return compare.nearest(program, series, script.settings, script.commands, recording, **options)[0]


def compare_series(program, series, known):
    """Prints the unexpected results and the counts.  Returns the number of unexpected results."""
    total = equal = unexpected = 0
    for script, recording in load(series):
        found = differences(program, series, script, recording, draws=SIMULATIONS)
        total += 1
        equal += not found
        if bool(found) != (script.name in known):
            unexpected += 1
            show(script, found)
            if not found:
                print("This recording matches now: remove it from differences.tsv.")
    print("%s: %d of %d recordings match one of %d varied simulations" % (series, equal, total, SIMULATIONS))
    return unexpected + (total == 0)


def compare_all(program, *series):
    """Returns true if a recording differs without being listed, or is listed without differing."""
    return sum(compare_series(program, one, known_differences()) for one in series) > 0


def count_scripts(*series):
    scripts = [(tuple(script.settings), scope.write(script.commands)) for one in series for script, _ in load(one)]
    print("%s: %d recordings of %d distinct scripts" % (", ".join(series), len(scripts), len(set(scripts))))


def count_with_defaults(program, series):
    matches = [not differences(program, series, *pair, draws=1, defaults=True) for pair in load(series)]
    print("%s: %d of %d recordings match one simulation with default settings" % (series, sum(matches), len(matches)))


def record(series, path):
    os.environ["PATH"] = os.path.abspath("build/etcd-" + series) + os.pathsep + os.environ["PATH"]
    text = pathlib.Path(path).read_text("utf-8")
    script = parse_script(path, text)
    print(json.dumps({"script": text, **cluster.record(script.settings, script.commands)}))


if __name__ == "__main__":
    actions = {"compare": compare_all, "defaults": count_with_defaults, "count": count_scripts, "record": record}
    action = actions.get("".join(sys.argv[1:2]))
    sys.exit(action(*sys.argv[2:]) if action and len(sys.argv) > 2 else __doc__)
