#!/usr/bin/env python3
"""Stages cells of whatif on real etcd: those behind its conclusions for a keep-alive, a lock, the two kinds of read and a retry.

A cell's own script runs on a new cluster, and the result is put into the cell's words.  Real members give no control of single events,
so only the first row is staged: the fault comes before the request, or when the wait begins.
"""

import argparse
import collections
import concurrent.futures
import json
import re
import subprocess
import sys
import tempfile

import hosts
from client_faults import Stage

NOT_STAGED = "a fault after a chosen event; the time at which a lease ends, apart from its still living shortly before"
EARLY_SECONDS = 1.5  # before a lease's end, its key must still exist
ATTEMPTS = 3  # a real election can take longer than the simulated one

Table = collections.namedtuple("Table", "set_up command faults describe")


def lines_of(stage, client):
    prefix = client + ": "
    return [line[len(prefix):] for _, lines in stage.transcript for line in lines if line.startswith(prefix)]


def has_key(stage, key):
    return key in stage.cluster.etcdctl("get", key, "--keys-only", names=["S3"]).stdout.split()


def describe_lease(stage):
    return "lease lives" if has_key(stage, "k") else "ends"


def describe_lock(stage):
    """A holder still runs, and the key that it has printed exists."""
    holders = [name for name, process in stage.clients.items()
               if process.poll() is None and any(line.startswith("m/") and has_key(stage, line) for line in lines_of(stage, name))]
    return "%s holds m" % " and ".join(holders) if holders else "nobody holds it"


def describe_read(stage):
    put, get = (lines_of(stage, name) for name in stage.clients)
    read = get[1] if get[:1] == ["k"] else "error"
    if put != ["OK"]:
        return "error; " + read
    return "OK; " + read + (" (stale)" if read == "old" else "")


def describe_retry(stage):
    """The first put writes k, and the second one writes `again`."""
    cells = ["OK" if lines_of(stage, name) == ["OK"] else "error, " + ("stored" if has_key(stage, key) else "lost")
             for name, key in zip(stage.clients, ["k", "again"])]
    return "; ".join(cells)


def keep_alive(ttl, faults, seconds=1):
    set_up = ["lease grant %d" % ttl, "put k v --lease=1", "lease keep-alive 1 --endpoints=S2,S1,S3 &", "wait %g" % seconds]
    return Table(set_up, "wait 1", faults, describe_lease)


def read(flags):
    return Table(["put k old"], "put k new --endpoints=S1; get k --endpoints=S3" + flags, ["partition S3", "kill S3", "kill S2"], describe_read)


def retry(flags):
    return Table([], "put k v --endpoints=S1; put again v" + flags, ["cut client S1", "kill S1", "kill --power S1"], describe_retry)


TABLES = {
    "keep-alive": keep_alive(5, ["kill S2", "kill --power S2", "cut client S2", "partition client"]),
    "keep-alive-ttl15": keep_alive(15, ["kill --power S2", "partition S2", "kill S1"]),
    "forwarded-renewal": keep_alive(10, ["partition S1"], seconds=3),
    "lock": Table(["lock m --endpoints=S2 &", "lock m --endpoints=S3 &", "wait 1"], "wait 1",
                  ["kill S1", "kill S2", "cut client S2", "kill S3", "partition client"], describe_lock),
    "serializable": read(" --consistency=s"),
    "linearizable": read(""),
    "read-anywhere": Table(["put k old"], "put k new --endpoints=S1; get k", ["cut client S1"], describe_read),
    "retry-anywhere": retry(" --endpoints=S1,S2,S3"),
    "retry-there": retry(" --endpoints=S1"),
}


def first_run(table, fault, etcdscope):
    script = "\n".join(["new --etcd=3.5", *table.set_up, "whatif -w json " + table.command, ""])
    output = subprocess.run([etcdscope, "run", "-"], input=script, capture_output=True, encoding="utf-8", check=True).stdout
    return next(run for run in json.loads(output.splitlines()[-1]) if run["fault"] == fault)


def real_commands(run):
    """A request that is in flight when the fault comes is sent after it instead."""
    commands = [line for line in run["script"].splitlines() if not line.startswith("stepping") and line != "wait 0"]
    commands.remove(run["fault"])
    return [run["fault"], *commands]


def stage_run(table, run, programs):
    """Returns the real cell.  The process must have a network namespace to itself."""
    fault, *rest = real_commands(run)
    end = re.fullmatch(r"ends after ([\d.]+) s", run["cell"])
    with tempfile.TemporaryDirectory(prefix="etcdscope-hosts-") as directory:
        cluster = hosts.Hosts(programs, directory, 3)
        stage = Stage(cluster)
        try:
            cluster.boot()
            for command in [*table.set_up, fault]:
                stage.run(command)
            if end and fault != "partition client":
                early = float(end[1]) - EARLY_SECONDS
                stage.run("wait %f" % early)
                if not has_key(stage, "k"):
                    return "ends early"
                rest[0] = "wait %f" % (float(rest[0].split()[1]) - early)
            for command in rest:
                stage.run(command)
            return table.describe(stage)
        finally:
            stage.stop()
            cluster.stop()


def compare(name, fault, options):
    cell = first_run(TABLES[name], fault, options.etcdscope)["cell"]
    expected, real = re.sub(r" after [\d.]+ s$", "", cell), []
    while expected not in real and len(real) < ATTEMPTS:
        command = ["unshare", "--net", sys.executable, "-B", __file__, "--etcd", options.etcd, "--etcdscope", options.etcdscope,
                   "--inside", fault, name]
        real.append(subprocess.run(command, check=True, stdout=subprocess.PIPE, encoding="utf-8").stdout.strip())
    print("%s\t%s, %s: whatif says `%s`; real etcd gives %s" % ("ok" if expected in real else "FAIL", name, fault, cell, real), flush=True)
    return expected in real


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tables", nargs="*", default=list(TABLES), help="some of " + ", ".join(TABLES))
    parser.add_argument("--etcdscope", default="build/etcdscope")
    parser.add_argument("--etcd", default="build/etcd-3.5", help="the directory of etcd and etcdctl")
    parser.add_argument("--clusters", type=int, default=3, help="how many run at a time")
    parser.add_argument("--inside", metavar="FAULT", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if not TABLES.keys() >= set(options.tables):
        parser.error("expected tables among " + ", ".join(TABLES))
    if hosts.unavailable():
        print(hosts.unavailable())
        return 77
    if options.inside:
        table = TABLES[options.tables[0]]
        print(stage_run(table, first_run(table, options.inside, options.etcdscope), options.etcd))
        return 0
    cells = [(name, fault) for name in options.tables for fault in TABLES[name].faults]
    with concurrent.futures.ThreadPoolExecutor(options.clusters) as pool:
        agreed = sum(pool.map(lambda cell: compare(*cell, options), cells))
    print("%d of %d cells agree\nnot staged: %s" % (agreed, len(cells), NOT_STAGED))
    return 0 if agreed == len(cells) else 1


if __name__ == "__main__":
    sys.exit(main())
