#!/usr/bin/env python3
"""Runs the scenarios of scenarios.tsv in the simulator.  Each must have an outcome that real etcd gave.

usage: scenarios.py PROGRAM

An outcome is read from a transcript: a list of (command, the lines that all clients printed until the next command).  "During" and
"after" refer to the repair of the fault.
"""

import collections
import csv
import pathlib
import re
import subprocess
import sys
import tempfile

Scenario = collections.namedtuple("Scenario", "name commands real")
REPAIRS = ("heal", "restart", "resume-member")
ENDINGS = ("no leader", "expired or revoked", "session expired", "session is expired", "compacted", "request timed out", "observer lost",
           "code = Unavailable")


def load():
    """Returns the scenarios.  Those of a keep-alive end by reading its key."""
    with open(pathlib.Path(__file__).with_name("scenarios.tsv"), encoding="utf-8") as file:
        rows = list(csv.DictReader(file, delimiter="\t"))
    return [Scenario(row["scenario"], row["script"].split("; ") + final_commands(row["scenario"]),
                     {re.sub(r"^\d+x ", "", outcome) for outcome in row["real"].split(" | ")}) for row in rows]


def final_commands(name):
    return ["get k --endpoints=S3"] if name.startswith("keepalive/") else []


def first_line(transcript, client, pattern):
    """Returns when the client first printed a line that matches, and that line."""
    phase = "during"
    for command, lines in transcript:
        if command.split()[0] in REPAIRS:
            phase = "after"
        for line in lines:
            if line.startswith(client + ": ") and re.search(pattern, line):
                return phase, line
    return "never", ""


def fate(transcript, client):
    phase, line = first_line(transcript, client, "|".join(ENDINGS) + "|Error")
    reason = next((ending for ending in ENDINGS if ending in line), line)
    return "client ends %s (%s)" % (phase, reason) if line else "client runs"


def outcome(name, transcript):
    """Describes a run.  The first part of the scenario's name says which client is under test."""
    def when(client, pattern):
        return first_line(transcript, client, pattern)[0]

    kind = name.split("/")[0]
    if kind == "watch":
        return "v1 %s, v2 %s, %s" % (when("w1", r"\bv1\b"), when("w1", r"\bv2\b"), fate(transcript, "w1"))
    if kind == "keepalive":
        return "%s, key %s" % (fate(transcript, "r3"), "kept" if "k" in transcript[-1][1] else "gone")
    if kind == "holder":
        return "%s, waiter gets the lock %s" % (fate(transcript, "r1"), when("r2", ": L/"))
    if kind == "waiter":
        return "gets the lock %s, %s" % (when("r2", ": L/"), fate(transcript, "r2"))
    if kind == "observer":
        return "v1 %s, v2 %s, %s" % (when("r1", ": v1$"), when("r1", ": v2$"), fate(transcript, "r1"))
    raise ValueError("%s: unknown kind of client" % name)


def simulate(program, commands):
    """Returns the transcript of the commands, which must violate no invariant."""
    with tempfile.TemporaryDirectory() as directory:
        script = pathlib.Path(directory, "scenario.scope")
        script.write_text("\n".join([commands[0] + " --check=step", *commands[1:], ""]), "utf-8")
        subprocess.run([program, "run", "--update", script], check=True, stdout=subprocess.DEVNULL)
        transcript = []
        for line in script.read_text("utf-8").splitlines():
            if line.startswith("|"):
                transcript[-1][1].append(line[2:])
            elif not line.startswith("#"):
                transcript.append((line, []))
    return transcript


def main(program):
    scenarios, failed = load(), 0
    for scenario in scenarios:
        simulated = outcome(scenario.name, simulate(program, scenario.commands))
        if simulated not in scenario.real:
            failed += 1
            print("%s\n  simulator: %s\n  real etcd: %s" % (scenario.name, simulated, " | ".join(sorted(scenario.real))))
    print("%d of %d scenarios agree" % (len(scenarios) - failed, len(scenarios)))
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if len(sys.argv) == 2 else __doc__)
