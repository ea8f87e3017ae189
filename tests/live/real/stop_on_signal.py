#!/usr/bin/env python3
"""SIGTERM ends a rig and its members, even while it is starting a process or waiting for one.  The members here are `sleep`."""

import os
import pathlib
import subprocess
import sys

RIG = """
import cluster, signal, sys, time
cluster.start_etcd = lambda arguments, spawn, **options: spawn(["sleep", "30"], stdout=cluster.subprocess.DEVNULL)
signal.signal(signal.SIGTERM, cluster.stop_all)
real = cluster.Cluster()
print(*(member.pid for member in real.spawned), flush=True)
if sys.argv[1] == "starting":
    with cluster.LOCK:
        signal.raise_signal(signal.SIGTERM)
else:
    real.spawn(["sh", "-c", "sleep 0.2; kill $PPID; exec sleep 30"]).wait()
time.sleep(30)
"""


def exists(pid):
    try:
        os.kill(int(pid), 0)
    except ProcessLookupError:
        return False
    return True


for moment in "starting", "waiting":
    rig = subprocess.run([sys.executable, "-c", RIG, moment], cwd=pathlib.Path(__file__).parent, stdout=subprocess.PIPE, text=True, timeout=20)
    assert (rig.returncode, [exists(pid) for pid in rig.stdout.split()]) == (143, [False] * 3), (moment, rig)
