#!/usr/bin/env python3
"""Compares the simulator with recordings of real clusters, or makes a recording.

usage: recordings.py compare PROGRAM
       recordings.py record SERIES SCRIPT >SERIES/NAME.json
"""

import json
import os
import pathlib
import sys

HERE = pathlib.Path(__file__).resolve().parent
sys.dont_write_bytecode = True
sys.path.append(str(HERE.parents[1] / "live/real"))
import cluster
import compare
from real_cluster import parse_script, show

SIMULATIONS = 10  # per script, at most


def compare_all(program):
    """Prints the differences.  Returns true if a recording matches none of its simulations."""
    paths, differing = sorted(HERE.glob("*/*.json")), 0
    for path in paths:
        recording = json.loads(path.read_text())
        script = parse_script(path.parent.name + "/" + path.stem, recording["script"])
        found, _, _ = compare.nearest(program, path.parent.name, script.settings, script.commands, recording, SIMULATIONS)
        if found:
            differing += 1
            show(script, found)
    print("%d of %d equal" % (len(paths) - differing, len(paths)))
    return differing > 0


def record(series, path):
    os.environ["PATH"] = os.path.abspath("build/etcd-" + series) + os.pathsep + os.environ["PATH"]
    text = pathlib.Path(path).read_text("utf-8")
    script = parse_script(path, text)
    print(json.dumps({"script": text, **cluster.record(script.settings, script.commands)}))


if __name__ == "__main__":
    action = {("compare", 3): compare_all, ("record", 4): record}.get(("".join(sys.argv[1:2]), len(sys.argv)))
    sys.exit(action(*sys.argv[2:]) if action else __doc__)
