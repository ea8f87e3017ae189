#!/usr/bin/env python3
"""Verifies the scripts, exercises and themes of a release, as they were, with today's program.

usage: compare.py PROGRAM RELEASE

RELEASE.tar.gz beside this file is a `git archive` of that commit, or was written by free_play.py.  Each line that `run --verify` reports
must be listed with a reason in tests/golden/corrected, and each listed line must still differ.
A script that today's tree has unchanged is left to its own test.
"""

import collections
import os
import pathlib
import subprocess
import sys
import tarfile
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[2]  # scripts name tests/fixtures
VERIFIED = "demos", "demos/incidents", "tests/golden/scripts", "tests/golden/cluster", "tests/golden/incidents"
NOTES = ": note: ran line", "etcdscope: still running"  # of a transcript; on a busy machine


def corrections(release):
    """The diff lines of tests/golden/corrected, by script."""
    lines, name, reason = collections.defaultdict(list), None, None
    for line in (HERE.parent / "corrected").read_text("utf-8").split("\n"):
        if line.startswith("= "):
            reason = line
        elif line.startswith(("-", "+")):
            if not reason:
                sys.exit("tests/golden/corrected: %s has a line without a reason" % name)
            lines[name].append(line)
        elif line and not line.startswith("#"):
            name, reason = line, None
    return {name.split(":")[1]: diff for name, diff in lines.items() if name.startswith(release + ":")}


def net_change(diff):
    """A diff without the lines that only moved, since those depend on the diff algorithm."""
    added, removed = (collections.Counter(line[1:] for line in diff if line[0] == sign) for sign in "+-")
    return added - removed, removed - added


def exercise_problems(program, path, listed):
    """An exercise must open, and a solution must pass today's exercise of that name, unless it is listed."""
    is_solution = path.parent.name == "solutions"
    done = subprocess.run([program, *(["run", "--grade", path] if is_solution else ["repl"])], cwd=ROOT,
                          input="demo %s\n" % path, capture_output=True, encoding="utf-8")
    return [] if done.returncode == (1 if listed else 0) else [done.stdout + done.stderr]


def problems(program, path, listed):
    """Lines that describe what is wrong with one file; empty if nothing is."""
    if "exercises" in path.parts[-3:]:
        return exercise_problems(program, path, listed)
    is_bug = path.parent.name == "bugs"
    mode = ["theme", "--check"] if path.suffix == ".json" else ["run"] if is_bug else ["run", "--verify"]
    done = subprocess.run([program, *mode, path], cwd=ROOT, stdin=subprocess.DEVNULL, capture_output=True, encoding="utf-8")
    if is_bug:
        return [] if done.returncode == 1 and " is broken: " in done.stdout else ["(violates no invariant)"]
    diff = [line for line in done.stdout.split("\n") if line.startswith(("-|", "+|", "-~", "+~"))]
    messages = [line for line in done.stderr.splitlines() if not any(note in line for note in NOTES)]
    if done.returncode == (1 if listed else 0) and not messages and net_change(diff) == net_change(listed):
        return []
    return (diff or [done.stdout]) + ["(exit status %d, %d lines listed) %s" % (done.returncode, len(listed), done.stderr)]


def is_verified_elsewhere(name, path):
    """Whether the file is unchanged in today's tree, where `demo/verify` or `golden/` verifies it."""
    today = ROOT / name
    return os.path.dirname(name) in VERIFIED and today.is_file() and today.read_bytes() == path.read_bytes()


def main(program, release):
    listed, failed = corrections(release), 0
    with tarfile.open(HERE / (release + ".tar.gz")) as archive, tempfile.TemporaryDirectory() as directory:
        archive.extractall(directory)
        names = sorted({member.name for member in archive if member.isfile()} | set(listed))
        for name in names:
            path = pathlib.Path(directory, name)
            if name not in listed and is_verified_elsewhere(name, path):
                continue
            found = problems(pathlib.Path(program).resolve(), path, listed.get(name, []))
            if found:
                failed += 1
                print(release + ":" + name, *found, "", sep="\n")
    print("%d files, %d with listed corrections, %d with other differences" % (len(names), len(listed), failed))
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if len(sys.argv) == 3 else __doc__)
