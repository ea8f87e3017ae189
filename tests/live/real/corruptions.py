"""Gives faults to real snapshots and data directories.  `verify` must not pass one that real etcd or etcdutl refuses,
and `snapshot save` must not lose a key without a warning.

    corruptions.py --etcdscope=PROGRAM --etcd=DIRECTORY [--count=500] [--seed=1] [--keep=DIRECTORY] [--passed-only]

Two of three faults change bytes; the others are those of state_faults.py.  A corrupted snapshot gets a matching SHA-256,
as one saved from a corrupt member has.  With --passed-only etcd sees only what `verify` passes.
"""

import argparse
import collections
import contextlib
import glob
import hashlib
import http.client
import json
import os
import pathlib
import random
import resource
import shutil
import subprocess
import sys
import time

import state_faults
from open_harness import ALL, Etcd, b64, options, run, tests, workspace

PAGE, SECTOR, DIGEST = 4096, 512, 32
QUICK = "--heartbeat-interval=5", "--election-timeout=25", "--snapshot-count=40", "--unsafe-no-fsync"
START_SECONDS = 20
VERDICT = "%s: verify %s, etcd %s, the rescue %s"
MEMORY_LIMIT = 2 << 30  # a corrupt length can make bbolt allocate without end


def make_directory():
    m = Etcd("sound").start(flags=QUICK).ready()
    m.post("lease/grant", ID=7, TTL=3600)
    for n in range(100):
        m.put(b"key%d" % (n % 40), b"v" * (n * 7), lease=7 * (n % 2))
    for line in "del key1 --prefix", "role add r", "user add u --no-password", "compact --physical 30", "snapshot save sound.db":
        m.ctl(*line.split())
    keys = set(m.values())
    m.process.terminate()
    m.process.wait()
    for path in glob.glob("sound/member/wal/*") + ["sound/member/snap/db"]:
        os.truncate(path, 1 << 18)  # the rest is preallocated
    return m.name, keys


def corrupt(data, chance):
    """Changes the bytearray where it is in use, and says how."""
    at = chance.choice([i for i, byte in enumerate(data) if byte and data[i - 1] != byte])
    how = chance.choice(["bit", "bit", "byte", "header", "header", "sector", "page", "copy", "cut"])
    if how == "header":
        at = min(at - at % PAGE + chance.randrange(80), len(data) - 1)
    if how in ("bit", "header"):
        data[at] ^= 1 << chance.randrange(8)
    elif how == "byte":
        data[at] ^= chance.randrange(1, 256)
    elif how == "cut":
        del data[at - at % SECTOR:]
    else:
        size = SECTOR if how == "sector" else PAGE
        at, other = at - at % size, chance.randrange(len(data) // size or 1) * size
        data[at:at + size] = data[other:other + size] if how == "copy" else bytes(size)
    return "%s at %d" % (how, at)


def corrupt_copy(original, copy, chance):
    if os.path.isfile(original):
        data = bytearray(pathlib.Path(original).read_bytes()[:-DIGEST])
        how = corrupt(data, chance)
        pathlib.Path(copy).write_bytes(data + hashlib.sha256(data).digest())
        return how
    shutil.copytree(original, copy)
    victim = max(pathlib.Path(copy).rglob(chance.choice(["db", "db", "*.wal", "*.wal", "*.snap"])))
    data = bytearray(victim.read_bytes())
    if chance.random() < 0.05:
        victim.unlink()
        return victim.name + " removed"
    how = corrupt(data, chance)
    victim.write_bytes(data)
    return victim.name + ": " + how


def succeeds(*words, text=b""):
    with contextlib.suppress(subprocess.TimeoutExpired):
        return subprocess.run(words, input=text, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, timeout=START_SECONDS).returncode == 0
    return False


def serves(m):
    deadline = time.time() + START_SECONDS
    while m.process.poll() is None and time.time() < deadline:
        with contextlib.suppress(OSError, ValueError, http.client.HTTPException):
            if "header" in m.put(b"probe", b"1", timeout=2):
                return True
        time.sleep(0.03)
    return False


def served_keys(path):
    """None: etcd refuses the path."""
    m = Etcd("trial")
    shutil.rmtree(m.name, ignore_errors=True)
    if os.path.isdir(path):
        shutil.copytree(path, m.name)
    elif not (succeeds("etcdutl", "snapshot", "status", path) and succeeds("etcdutl", "snapshot", "restore", path, *m.identity())):
        return None
    keys = None
    if serves(m.start(flags=QUICK)):
        keys = {kv["key"] for kv in json.loads(m.ctl(*ALL, check=False) or "{}").get("kvs", [])} - {b64(b"probe")}
    m.kill()
    return keys


def verify_passes(path):
    status = subprocess.run([options.etcdscope, "open", path], input=b"verify\n", capture_output=True).returncode
    assert status in (0, 1, 2), (path, status)
    return status == 0


def rescue(path, keys):
    """Returns the verdict on `snapshot save`."""
    pathlib.Path("rescued.db").unlink(missing_ok=True)
    done = subprocess.run([options.etcdscope, "open", path, "snapshot", "save", "rescued.db"], capture_output=True)
    assert done.returncode in (0, 2), (path, done)
    if done.returncode or b"WARNING" in done.stderr:
        return "warns or fails"
    if not (lost := keys - {kv["key"] for kv in json.loads(run(options.etcdscope, "open", "rescued.db", *ALL)).get("kvs", [])}):
        return "is complete"
    # A snapshot has nothing that confirms the name of a key with one version.
    is_undetectable = os.path.isfile(path) and (served := served_keys(path)) is not None and not lost & served
    return "lacks a key that it says it cannot check" if is_undetectable and b"not checked" in done.stderr else "LOSES KEYS"


def judge(path, keys, etcd_accepts):
    """Returns the verdicts of verify, etcd and the rescue."""
    ours = "passes" if verify_passes(path) else "fails"
    real = "not asked" if options.passed_only and ours == "fails" else "accepts" if etcd_accepts(path) else "refuses"
    return ours, real, rescue(path, keys)


def main():
    resource.setrlimit(resource.RLIMIT_DATA, (MEMORY_LIMIT, MEMORY_LIMIT))
    directory, written = make_directory()
    snapshots = sorted(glob.glob(tests + "/fixtures/*.db")) + [tests + "/fixtures/recovery/freelist.db", "sound.db"]
    keys = {path: served_keys(path) for path in snapshots + [directory]}
    copies = state_faults.make_copies()
    assert keys[directory] == written and None not in keys.values()
    for path in list(keys) + [copy.path for copy in copies[:-1]]:
        assert verify_passes(path), path
    print("%d sound files pass" % (len(keys) + len(copies) - 1), flush=True)
    counts = collections.Counter()
    for seed in range(options.seed, options.seed + options.count):
        chance, copy = random.Random(seed), "case-%d" % seed
        if seed % 3:
            original = directory if chance.random() < 0.4 else chance.choice(snapshots)
            how = "%s, %s" % (os.path.basename(original), corrupt_copy(original, copy, chance))
            verdict = "bytes", *judge(copy, keys[original], lambda path: served_keys(path) is not None)
        else:
            had, how = state_faults.mix(copies, copy, chance)
            verdict = "state", *judge(copy, had, state_faults.survives_start)
        counts[verdict] += 1
        if is_miss(verdict):
            print("MISSED seed %d: %s: %s" % (seed, how, VERDICT % verdict), flush=True)
        else:
            run("rm", "-r", copy)
    for verdict, n in sorted(counts.items()):
        print("%s: %d" % (VERDICT % verdict, n))
    return any(map(is_miss, counts))


def is_miss(verdict):
    return verdict[1:3] == ("passes", "refuses") or verdict[3] == "LOSES KEYS"


parser = argparse.ArgumentParser(usage=__doc__)
parser.add_argument("--count", type=int, default=500)
parser.add_argument("--seed", type=int, default=1)
parser.add_argument("--passed-only", action="store_true")
with workspace(parser):
    sys.exit(main())
