#!/usr/bin/env python3
"""Runs random workloads on a real etcd, and compares `undelete` with what the live member showed.

    open_undelete.py --etcdscope=PROGRAM --etcd=FOLDER [--count=N] [--seed=FIRST] [--keep=FOLDER]

It fails if a value is wrong or missing without a warning that names its key, or if `verify` finds fault with the files.
"""

import argparse
import base64
import collections
import json
import random
import re
import shutil
import sys

from open_harness import Etcd, b64, cleanup, offline_tool, options, run, until, workspace
from open_recovery import attempt

KEYS = [b"k%d" % n for n in range(7)]
FLAGS = ["--bcrypt-cost=4", "--heartbeat-interval=10", "--election-timeout=50"]
VERDICTS = "right", "right but warned", "wrong or missing but warned", "silently wrong"


class Workload:
    """A member, and the states that its clients have seen.  Every put has a value of its own."""

    def __init__(self, seed):
        self.random, self.name = random.Random(seed), "seed%d" % seed
        self.style = self.random.choice(["kubernetes", "mixed"])
        self.tokens, self.leases, self.serial = {}, [], 0
        self.live, self.last, self.seen = {}, {}, collections.defaultdict(list)
        self.in_wal = set()  # the keys whose last put is in the WAL

    def post(self, path, user="root", **body):
        return self.member.post(path, token=self.tokens.get(user), **body)

    def observe(self):
        response = self.post("kv/range", key=b64(b"k"), range_end=b64(b"l"))
        self.revision = int(response["header"]["revision"])
        self.live = {base64.b64decode(kv["key"]): kv for kv in response.get("kvs", [])}
        for key, kv in self.live.items():
            if kv["mod_revision"] not in self.seen[key]:
                self.seen[key].append(kv["mod_revision"])
                self.last[key] = base64.b64decode(kv["value"])
                self.in_wal.add(key)

    def start(self, member):
        self.member, self.tokens = member.start(flags=FLAGS), {}
        until(member.responds, member.name)
        self.log_in()

    def log_in(self):
        for user in "root", "app":
            self.tokens[user] = self.member.post("auth/authenticate", name=user, password="pw").get("token")

    def enable_auth(self):
        for user in "root", "app":
            self.post("auth/user/add", name=user, password="pw")
            self.post("auth/role/add", name=user)
            self.post("auth/user/grant", user=user, role=user)
        self.permit(*KEYS[:3])
        self.post("auth/enable")
        self.log_in()

    def permit(self, *keys):
        for key in keys:
            self.post("auth/role/grant", name="app", perm={"permType": 2, "key": b64(key)})

    def write(self, key, deletes):
        if deletes:
            return {"request_delete_range": {"key": b64(key)}}
        self.serial += 1
        lease = self.random.choice(self.leases[-3:]) if self.leases and self.random.random() < 0.15 else 0
        return {"request_put": {"key": b64(key), "value": b64(b"v%d" % self.serial), "lease": lease}}

    def guarded(self, key):
        """A transaction of kube-apiserver, whose cache is sometimes stale."""
        mod = self.live[key]["mod_revision"] if key in self.live else 0
        if self.random.random() < 0.15:
            mod = self.random.choice([0] + self.seen[key][-3:])
        return "kv/txn", {"compare": [{"key": b64(key), "target": "MOD", "mod_revision": mod}],
                          "success": [self.write(key, mod and self.random.random() < 0.35)],
                          "failure": [{"request_range": {"key": b64(key)}}]}

    def plain(self, key):
        if self.random.random() < 0.6:
            return "kv/put", self.write(key, False)["request_put"]
        return "kv/deleterange", {"key": b64(key), "range_end": b64(self.random.choice([b"", b"", b"", b"k4"]))}

    def transaction(self, key):
        compare = self.random.choice([{"target": "VALUE", "value": b64(self.last.get(key, b"none"))},
                                      {"target": "CREATE", "create_revision": 0},
                                      {"target": "VERSION", "result": "GREATER", "version": 1}])
        success, failure = ([self.write(k, self.random.random() < 0.3) for k in self.random.sample(KEYS, self.random.randrange(3))]
                            for _ in range(2))
        return "kv/txn", {"compare": [{"key": b64(key), **compare}], "success": success, "failure": failure}

    def step(self):
        key, chance = self.random.choice(KEYS), self.random.random()
        if chance < 0.04:
            self.leases.append(len(self.leases) + 1)
            self.post("lease/grant", ID=self.leases[-1], TTL=3600)
        elif chance < 0.07 and self.leases:
            self.post("lease/revoke", ID=self.random.choice(self.leases[-3:]))
        elif chance < 0.10:
            self.post("kv/compaction", revision=self.revision - self.random.randrange(3), physical=True)
        elif chance < 0.12 and self.tokens["root"]:
            self.permit(key)
        else:
            kinds = [self.guarded] if self.style == "kubernetes" else [self.guarded, self.plain, self.transaction]
            path, body = self.random.choice(kinds)(key)
            self.post(path, self.random.choice(["root", "root", "app", None]), **body)
        self.observe()

    def steps(self, fewest, most):
        self.observe()
        for _ in range(self.random.randint(fewest, most)):
            self.step()

    def save(self, path):
        self.member.ctl(*(["--user=root:pw"] if self.tokens["root"] else []), "snapshot", "save", path)

    def play(self):
        """Leaves a data directory, and a copy of its database from before the last requests."""
        is_restored = self.random.random() < 0.75
        self.start(Etcd(self.name + "-origin" * is_restored))
        if self.style == "mixed" and self.random.random() < 0.5:
            self.enable_auth()
        if is_restored:
            self.steps(5, 30)
            self.save(self.name + "-origin.db")
            self.member.kill()
            successor = Etcd(self.name)
            run(offline_tool(), "snapshot", "restore", self.name + "-origin.db", *successor.identity())
            self.start(successor)
            self.in_wal.clear()
        self.steps(10, 80)
        self.save(self.name + "-early.db")
        self.steps(3, 20)
        self.post("kv/put", key=b64(b"end"))
        self.post("kv/compaction", revision=self.revision + 1, physical=True)
        for lease in 1001, 1002:  # the WAL records the commit index with the next entry
            self.post("lease/grant", ID=lease, TTL=3600)
        self.save(self.name + "-late.db")
        self.member.kill()

    def judge(self, wanted, required, selection):
        """Yields each key's verdict.  `wanted` has the right values; None stands for any."""
        done = attempt("-w", "json", self.name, "undelete", "k", "--prefix", "--exclude=", selection)
        assert done.returncode in (0, 2), done
        script = json.loads(done.stdout or "{}").get("script", "")
        got = dict(re.findall(rb'^put -- "(\w+)" "(\w*)"', script.encode(), re.M))
        for key in sorted(got.keys() | required):
            if wanted.get(key, b"") is not None:
                warned = b"WARNING: %s:" % key in done.stderr
                yield key, VERDICTS[warned if got.get(key) == wanted.get(key) else 3 - warned]

    def verdicts(self):
        for database in "late", "early":
            with open("%s-%s.db" % (self.name, database), "rb") as snapshot, open(self.name + "/member/snap/db", "wb") as db:
                db.write(snapshot.read()[:-32])  # without its SHA-256
            verified = attempt(self.name, "verify")
            assert not verified.returncode and b"database lacks its" not in verified.stdout, (self.name, database, verified)
            skipped = dict.fromkeys(self.live)  # the script leaves existing keys alone
            for key, verdict in self.judge({**self.last, **skipped}, self.in_wal, "--since=1"):
                yield "deleted keys", database, key, verdict
            for key, verdict in self.judge({key: self.last[key] for key in self.live}, self.live.keys(), "--rev=end"):
                yield "--rev=end", database, key, verdict


def compare_seeds(seeds):
    """Returns the number of keys for each style, selection and verdict."""
    counts = collections.Counter()
    for seed in seeds:
        workload = Workload(seed)
        with cleanup:
            workload.play()
        for selection, database, key, verdict in workload.verdicts():
            counts[workload.style, selection, verdict] += 1
            if verdict == VERDICTS[-1]:
                print("seed %d, %s, %s database: %s is silently wrong" % (seed, selection, database, key.decode()), flush=True)
        for directory in () if options.keep else (workload.name, workload.name + "-origin"):
            shutil.rmtree(directory, ignore_errors=True)
    return counts


def undeleting_random_workloads():
    counts = compare_seeds([1, 9, 16, 36])
    assert {VERDICTS[0]} <= {verdict for _, _, verdict in counts} <= set(VERDICTS[:-1]), counts


if __name__ == "__main__":
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("--count", type=int, default=100)
    parser.add_argument("--seed", type=int, default=1)
    with workspace(parser):
        totals = compare_seeds(range(options.seed, options.seed + options.count))
    for group in sorted({key[:2] for key in totals}):
        print("%s, %s:" % group, ", ".join("%d %s" % (totals[(*group, verdict)], verdict) for verdict in VERDICTS))
    sys.exit(any(verdict == VERDICTS[-1] for _, _, verdict in totals))
