"""Cases of open.py: `snapshot save` on members whose WAL does not begin at entry 1, and whose database has a corrupt value.

RESCUE_SEEDS sets the number of random histories.
"""

import base64
import glob
import json
import os
import pathlib
import random
import re
import shutil

from open_harness import ALL, Etcd, b64, options, ours, restored, run, same, until, zero_pages
from open_recovery import PAGE, attempt, put_if, put_request, revision_of, successor

LEASE, SHA256_SIZE = 5, 32


class History:
    """Writes to a member.  All values differ, so each can be found in the database."""

    def __init__(self, name):
        self.member, self.count = Etcd(name + "-origin").start(flags=["--snapshot-count=5"]).ready(), 0
        self.member.post("lease/grant", ID=LEASE, TTL=3600)
        self.first_logged = 0  # the first value that the WAL has

    def value(self):
        self.count += 1
        return b"value-%05d" % self.count

    def mod_revision(self, key):
        return int(self.member.post("kv/range", key=b64(key)).get("kvs", [{}])[0].get("mod_revision", 0))

    def put(self, key):
        self.member.put(key, self.value())

    def put_with_lease(self, key):
        self.member.put(key, self.value(), lease=LEASE)

    def delete(self, key):
        self.member.post("kv/deleterange", key=b64(key))

    def update(self, key):
        """Creates or updates the key as Kubernetes does."""
        assert put_if(self.member, key, self.value(), target="MOD", mod_revision=self.mod_revision(key))

    def guarded_delete(self, key):
        assert put_if(self.member, key, None, target="MOD", mod_revision=self.mod_revision(key))

    def conflict(self, key):
        before = self.mod_revision(key)
        self.update(key)
        assert not put_if(self.member, key, self.value(), target="MOD", mod_revision=before)

    def conflicting_delete(self, key):
        before = self.mod_revision(key)
        self.update(key)
        assert not put_if(self.member, key, None, target="MOD", mod_revision=before)

    def guard_another_key(self, key):
        guard = {"key": b64(key), "target": "MOD", "mod_revision": self.mod_revision(key)}
        assert self.member.post("kv/txn", compare=[guard], success=[put_request(b"guarded", self.value())])["succeeded"]

    def compact(self, key):
        self.member.post("kv/compaction", revision=revision_of(self.member.post("kv/range", key=b64(key))), physical=True)

    def restore(self, name):
        self.member = successor(self.member, name)
        self.first_logged = self.count + 1

    def purge_wal(self):
        """Fills the first WAL file with puts that fail, and removes it as etcd does once a Raft snapshot covers it."""
        files = self.member.name + "/member/wal/*.wal"
        while len(glob.glob(files)) < 2:
            self.member.ctl("put", "filler", "--lease=404", text=bytes(1500000), check=False)
        first, second = sorted(glob.glob(files))
        begins = int(second[-20:-4], 16)
        until(lambda: self.member.post("lease/grant", TTL=3600) and
              any(int(path[-21:-5], 16) > begins for path in glob.glob(self.member.name + "/member/snap/*.snap")), "a Raft snapshot")
        os.remove(first)
        self.first_logged = self.count + 1

    def renew_heartbeat(self):
        """Values are compared with the WAL only after a few writes that it has certainly made."""
        for _ in range(4):
            self.update(b"heartbeat")

    def stop(self):
        """Returns what etcd last served."""
        values = self.member.values()
        self.member.ctl("snapshot", "save", self.member.name + ".db")
        self.member.kill()
        return values

    def reset_database(self):
        """Undoes any corruption.  A member's database has no SHA-256 that would reveal the next one."""
        database = pathlib.Path(self.member.name, "member/snap/db")
        database.write_bytes(pathlib.Path(self.member.name + ".db").read_bytes()[:-SHA256_SIZE])
        return database

    def corrupt(self, value):
        database = self.reset_database()
        data = database.read_bytes()
        assert value in data
        database.write_bytes(data.replace(value, value.replace(b"value", b"vAlue")))

    def rescue(self, first_command=""):
        """Saves rescued.db, and returns the notes."""
        pathlib.Path("rescued.db").unlink(missing_ok=True)
        done = attempt(self.member.name, text=b"%s\nsnapshot save rescued.db\n" % first_command.encode())
        assert done.returncode == 0, done
        return done.stderr.decode()


def wrong_keys(values):
    """The keys in which rescued.db differs from the values."""
    rescued = {kv["key"]: kv.get("value") for kv in json.loads(run(options.etcdscope, "open", "rescued.db", *ALL))["kvs"]}
    return {base64.b64decode(key).decode() for key, _ in values.items() ^ rescued.items()}


def doubtful_keys(notes):
    return set(" ".join(re.findall("may have failed:(.*)", notes)).split())


def rescuing_guarded_writes():
    """The row that a guarded write has made does not refute that write."""
    h = History("guarded")
    for key in b"recreated", b"updated", b"guard":
        h.put(key)
    h.restore("guarded")
    h.renew_heartbeat()
    h.delete(b"recreated")
    for key in (b"recreated", b"updated", b"guard") * 3:
        h.update(key)
    h.guard_another_key(b"guard")
    values = h.stop()
    for key in b"recreated", b"updated", b"guard":
        h.corrupt(ours(h.member.name + ".db", "get %s --print-value-only" % key.decode()).strip())
        for first_command in "", "replay":
            h.rescue(first_command)
            same("after corrupting %s and %r" % (key, first_command), wrong_keys(values), set())
    same("what etcd restores", restored("guarded-rescued", "rescued.db").values(), values)


def rescuing_doubtful_keys():
    """The WAL cannot show that a lease from before it still existed, so these puts are not written over the older rows."""
    h = History("doubtful")
    keys = [b"key%d" % n for n in range(30)]
    for key in keys:
        h.put_with_lease(key)
    h.member.put(b"filler", bytes(3 * PAGE))
    h.restore("doubtful")
    for key in keys:
        h.member.put(key, b"on a lost page" * 20, lease=LEASE)
    values = h.stop()
    zero_pages(h.reset_database(), b"on a lost page")
    doubtful = doubtful_keys(h.rescue())
    wrong = wrong_keys(values) & set(map(bytes.decode, keys))
    assert len(wrong) > 10, wrong
    same("wrong keys that are not named", wrong - doubtful, set())


def random_history(seed):
    chance, h = random.Random(seed), History("history%d" % seed)
    keys = [b"key%d" % n for n in range(8)]
    actions = [h.update] * 6 + [h.conflict, h.conflicting_delete, h.guarded_delete, h.guard_another_key, h.compact]
    actions += [h.put, h.put_with_lease, h.delete] * (seed % 2)

    def write(count):
        for _ in range(count):
            chance.choice(actions)(chance.choice(keys))

    write(15)
    if seed % 5 == 2:
        h.purge_wal()
    else:
        h.restore("history%d" % seed)
    h.renew_heartbeat()
    write(30)
    return h


def rescuing_random_histories():
    """Each key whose last write is in the WAL is corrupted in turn.  Every key is then right or named, unless the
    corruption is not found, which may happen only in the oldest keys: those that the notes count as not checked."""
    for seed in range(1, 1 + int(os.environ.get("RESCUE_SEEDS", 3))):
        h = random_history(seed)
        by_age = h.member.ctl("get", "", "--prefix", "--sort-by=MODIFY", "--print-value-only").split()
        values, repaired = h.stop(), 0
        for age, value in enumerate(by_age):
            if int(value[-5:]) < h.first_logged:
                continue
            h.corrupt(value)
            notes = h.rescue()
            unchecked = re.search(r"not checked: \D*(\d+)", notes)
            if "corrupt" not in notes and unchecked and age < int(unchecked[1]):
                continue
            wrong = wrong_keys(values)
            same("seed %d, %s: wrong keys that are not named" % (seed, value), wrong - doubtful_keys(notes), set())
            repaired += not wrong
        assert repaired, seed
        shutil.rmtree(h.member.name)


CASES = rescuing_guarded_writes, rescuing_doubtful_keys, rescuing_random_histories
