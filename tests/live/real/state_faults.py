"""Faults of state for corruptions.py: a removed member, and files from another member, time or cluster."""

import collections
import contextlib
import glob
import os
import shutil
import socket
import time

from open_harness import Etcd, cleanup, until
from realetcd import urlopen

FLAGS = "--heartbeat-interval=20", "--election-timeout=200", "--snapshot-count=25", "--unsafe-no-fsync"
SURVIVAL_SECONDS = 1.5
Copy = collections.namedtuple("Copy", "path member keys")


def put_keys(m, count):
    for _ in range(count):
        until(lambda: "header" in m.put(os.urandom(8).hex().encode(), b"v" * 100), "a put")


def stop(members):
    for m in members:
        m.process.terminate()
        m.process.wait()


def copy_all(members, keys, moment):
    """Stops the members."""
    time.sleep(1)  # followers learn the commit index with the next heartbeat
    stop(members)
    for m in members:
        path = "%s-%s" % (m.name, moment)
        shutil.copytree(m.name, path, ignore=shutil.ignore_patterns("*.tmp"))
        for file in glob.glob(path + "/member/wal/*") + [path + "/member/snap/db"]:
            os.truncate(file, 1 << 18)  # the rest is preallocated
        yield Copy(path, m, keys)


def run_for(members, puts):
    for m in [m.start(members, FLAGS) for m in members]:
        m.ready()
    put_keys(m, puts)
    return set(m.values())


def make_copies():
    """Returns copies of sound members at several times, and then one of a member that was removed."""
    cluster, stranger = [Etcd(name) for name in "abc"], [Etcd("stranger")]
    copies = []
    for members, puts, moment in (cluster, 3, "young"), (cluster, 40, "older"), (stranger, 3, "young"), (stranger, 90, "older"):
        copies += copy_all(members, run_for(members, puts), moment)
    keys, (a, _, c) = run_for(cluster, 40), cluster
    c_id = "%x" % int(c.post("maintenance/status")["header"]["member_id"])
    until(lambda: c.ctl("member", "remove", c_id, check=False) or c.process.poll() is not None, "the removal")
    until(lambda: c.process.poll() is not None, "the removed member to exit")
    copies += copy_all([a.ready(), cluster[1], c], keys, "after-removal")
    for m in cluster + stranger:  # the trials dial these ports, which must stay closed
        placeholder = cleanup.enter_context(socket.socket())
        placeholder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        placeholder.bind(("127.0.0.1", int(m.peer.rpartition(":")[2])))
    return copies


def add_received_snapshot(directory, donor, chance):
    """As if the member had crashed before it moved a leader's snapshot over its database."""
    index = max(glob.glob(directory + "/member/snap/*.snap"), default="-%016x.snap" % 1).rpartition("-")[2][:16]
    received = "%s/member/snap/%s.snap.db" % (directory, index)
    os.rename(directory + "/member/snap/db", received)
    shutil.copy(donor + "/member/snap/db", directory + "/member/snap/db")
    how = chance.choice(["whole", "cut", "older"])
    if how == "cut":
        os.truncate(received, chance.randrange(1, 20000))
    elif how == "older":
        shutil.copy(donor + "/member/snap/db", received)
    return how + " .snap.db, and db"


def mix(copies, directory, chance):
    """Makes the directory.  Returns the keys that its member had, and a description."""
    base, donor = chance.choice(copies), chance.choice(copies)
    shutil.copytree(base.path, directory)
    part = chance.choice(["snap/db", "snap/db", "wal/*", "snap/*.snap", "snap/*", "received", "lost db", "nothing"])
    if part == "received":
        part = add_received_snapshot(directory, donor.path, chance)
    elif part == "lost db":
        os.truncate(directory + "/member/snap/db", 0)
    else:
        for file in glob.glob("%s/member/%s" % (directory, part)):
            os.remove(file)
        for file in glob.glob("%s/member/%s" % (donor.path, part)):
            shutil.copy(file, "%s/member/%s" % (directory, os.path.dirname(part)))
    return base.keys, "%s with %s of %s" % (base.path, part, donor.path)


def survives_start(directory):
    """Without its peers a member cannot serve, but it reads its files and applies its log."""
    m = Etcd("trial")
    shutil.rmtree(m.name, ignore_errors=True)
    shutil.copytree(directory, m.name)

    def has_started():
        with contextlib.suppress(OSError):
            return m.process.poll() is not None or urlopen(m.peer + "/version", timeout=2).read()

    m.start(flags=FLAGS)
    until(has_started, "the start")
    time.sleep(SURVIVAL_SECONDS)
    survived = m.process.poll() is None
    m.kill()
    return survived
