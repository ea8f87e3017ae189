#!/usr/bin/env python3
"""Records the logs of real clusters in the situations of conformance/logs: logs.py ETCD_DIRECTORY SERIES [NAME...]"""

import json
import os
import pathlib
import signal
import sys

import scope
from cluster import Cluster, ClusterRun, stop_all

RECORDINGS = pathlib.Path(__file__).resolve().parents[2] / "conformance/logs"
LOG_FLAGS = ["--logger=zap", "--log-outputs=stderr", "--log-level=info"]


def log_of(cluster, name):
    return pathlib.Path(cluster.dir, name + ".log")


def with_names(cluster, value):
    """Replaces the member IDs in a string, and makes its paths relative."""
    if not isinstance(value, str):
        return value
    for member_id, name in cluster.known:
        value = value.replace(member_id, name).replace(str(int(member_id, 16)), name)
    return value.replace(cluster.dir + "/", "")


def distinct_lines(cluster, name, offset):
    """Yields a member's lines from a byte offset on, without those that repeat a level and a message."""
    seen = set()
    for line in log_of(cluster, name).read_bytes()[offset:].decode().splitlines():
        fields = json.loads(line) if line.startswith('{"level"') else None
        if fields and (fields["level"], fields["msg"]) not in seen:
            seen.add((fields["level"], fields["msg"]))
            yield {"member": name} | {k: with_names(cluster, v) for k, v in fields.items() if k not in ("ts", "caller", "stacktrace")}


def record(script):
    """Runs `new FLAGS; COMMAND; ...` on a real cluster.  Returns the lines that its members logged after they had started."""
    new, *commands = script.split("; ")
    cluster = Cluster(new.split()[1:] + LOG_FLAGS)
    try:
        run = ClusterRun(cluster.wait(), asks_progress=False)
        offsets = {name: log_of(cluster, name).stat().st_size for name in cluster.names}
        for command in commands:
            run.one(scope.Command(command))
        return [line for name in cluster.process for line in distinct_lines(cluster, name, offsets.get(name, 0))]
    finally:
        cluster.stop()


def main(directory, series, *names):
    signal.signal(signal.SIGTERM, stop_all)
    os.environ["PATH"] = os.path.abspath(directory) + os.pathsep + os.environ["PATH"]
    (RECORDINGS / series).mkdir(exist_ok=True)
    for line in (RECORDINGS / "situations.txt").read_text().splitlines():
        name, script = line.split(": ", 1)
        if name in names or not names:
            lines = [json.dumps(fields, separators=(",", ":")) + "\n" for fields in record(script)]
            (RECORDINGS / series / (name + ".jsonl")).write_text("".join(lines))
            print("%s %s: %d lines" % (series, name, len(lines)), flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
