#!/usr/bin/env python3
"""`etcdscope open` and `snapshot save --to-host` beside real members on loopback.

    open.py --etcdscope=PROGRAM --etcd=FOLDER [--keep=FOLDER] [CASE...]
"""

import argparse
import base64
import contextlib
import glob
import json
import os
import random
import shlex
import shutil
import subprocess
import threading

import open_corrupt_values
import open_incidents
import open_recovery
import open_undelete
from open_harness import (ALL, Etcd, b64, cleanup, offline_tool, options, ours, restored, run, same, tests, until, workspace,
                          zero_pages)


def real_status(path):
    return run(offline_tool(), "snapshot", "status", path, "-w", "json")


def hash_of(line):
    return line.split()[-1]


def reading():
    """A random history: the snapshot, and the log alone, answer as the member does."""
    m, chance = Etcd("reading").start().ready(), random.Random(1)
    m.post("lease/grant", ID=7, TTL=3600)
    for _ in range(300):
        key = b"/%d/%d" % (chance.randrange(4), chance.randrange(20))
        if chance.random() < 0.2:
            m.post("kv/deleterange", key=b64(key), range_end=b64(key + b"5"))
        else:
            m.put(key, chance.randbytes(chance.choice([1, 40, 900, 9000])), lease=chance.choice([0, 7]))
    m.ctl("compact", "--physical", "100")
    m.ctl("user", "add", "alice:hush-hush")
    m.ctl("snapshot", "save", "reading.db")
    for line in ['get "" --prefix', "get /1/ --prefix --rev=100", "get /1 /3 --rev=180 --keys-only --limit=5",
                 "get /2 --from-key --sort-by=MODIFY --order=DESCEND --limit=4", "get / --prefix --sort-by=CREATE --limit=3",
                 "lease list", "user list"]:
        same(line, ours("reading.db", line), m.ctl(*shlex.split(line)))
    same("JSON", ours("reading", 'get "" --prefix -w json --limit=9'), m.ctl(*ALL, "--limit=9"))
    for path in "reading.db", "reading/member/wal":
        same("hashkv of " + path, hash_of(ours(path, "endpoint hashkv")), hash_of(m.ctl("endpoint", "hashkv")))
    same("status", ours("reading.db", "snapshot status -w json"), real_status("reading.db"))
    log = ours("reading", "wal\nentry")
    assert b"user add alice" in log and b"hush" not in log
    numbers = json.loads(ours("reading.db", "show numbers -w json"))
    for estimate in "size_after_defrag", "size_after_compact_and_defrag":
        m.ctl("defrag")
        size = int(m.post("maintenance/status")["dbSize"])
        assert abs(numbers[estimate] - size) < size / 10, (estimate, numbers[estimate], size)
        m.ctl("compact", "--physical", str(numbers["revision"]), check=False)
    for line in "user add root:pw", "user grant-role root root", "auth enable", "put by-nobody 1", "put by-root 1 --user=root:pw":
        m.ctl(*line.split(), check=False)
    keys = m.ctl("get", "by-", "--prefix", "--user=root:pw")  # its login records the commit of the puts
    same("a log with a refused put", ours("reading/member/wal", "get by- --prefix"), keys)


def undeleting():
    """Awkward bytes come back.  Kubernetes' objects, and what exists again, are left alone."""
    m = Etcd("undeleting").start().ready()
    names = [path[:-4] for path in glob.glob(tests + "/fixtures/kubernetes/*.b64")]
    for name in names:
        m.put(b"/registry/" + os.path.basename(name).encode(), base64.b64decode(open(name + ".b64").read()))
    for key, value in (b"-k", b"--v"), (b"a\0\n'\"$x`) =\\", bytes(range(256))), (b"empty", b""), (b"end", b"\nEND\n"):
        m.put(key, value)
    before = m.values()
    revision = int(json.loads(m.ctl("del", "", "--prefix", "-w", "json"))["header"]["revision"])
    m.ctl("snapshot", "save", "undeleting.db")
    m.put(b"-k", b"newer")
    ours("undeleting.db", 'undelete "" --prefix --since=1 --out=undelete.sh')
    output = run("sh", "undelete.sh", "--endpoints", m.url, check=False).decode()
    same("the script's output", (output.count("Kubernetes object"), output.splitlines()[0], output.splitlines()[-1]),
         (len(names), 'skipped, because it exists: "-k"', "keys: 4, restored: 3, skipped: 1"))
    plain = {key: value for key, value in before.items() if not base64.b64decode(key).startswith(b"/registry/")}
    same("after undelete", m.values(), {**plain, b64(b"-k"): b64(b"newer")})
    m.ctl("snapshot", "save", "undeleted.db")
    run("sh", "-s", "--", "--endpoints", m.url, text=ours("undeleted.db", "diff end %d --script" % revision))
    same("after diff --script", m.values(), {})


def writing():
    """A real member starts from the simulator's snapshot, and can compact it."""
    version = run("etcdctl", "version").split()[2][:3].decode()
    lines = ["set etcd " + version, "lease grant 3600", "put leased 1 --lease=1"]
    lines += ["put k%d @repeat(%d,x)" % (i % 300, 1 + i * 37 % 6000) for i in range(1000)]
    lines += ["del k1 --prefix", "compact 200", "snapshot save sim.db --to-host", "snapshot status sim.db -w json", "endpoint hashkv"]
    status, hashkv = run(options.etcdscope, "run", "-", text="\n".join(lines).encode()).splitlines()[-2:]
    for field in "hash", "revision", "totalKey":
        same(field, json.loads(status)[field], json.loads(real_status("sim.db"))[field])
    m = restored("writing", "sim.db")
    same("hashkv", hash_of(hashkv), hash_of(m.ctl("endpoint", "hashkv")))
    assert b"[leased]" in m.ctl("lease", "timetolive", "1", "--keys")
    m.ctl("compact", "--physical", "1003")
    same("keys", len(m.values()), 190)


def running():
    """A member writes all the time: each look shows one revision exactly, and finds no damage."""
    lines = ["set etcd 3.4"] + ["put k%d @repeat(100,x)" % i for i in range(20000)] + ["snapshot save busy.db --to-host"]
    run(options.etcdscope, "run", "-", text="\n".join(lines).encode())
    m, stop = restored("running", "busy.db"), threading.Event()

    def write():
        while not stop.wait(0.002):
            m.put(b"k%d" % random.randrange(20000), os.urandom(500))

    writer = threading.Thread(target=write)
    writer.start()
    cleanup.callback(writer.join)
    cleanup.callback(stop.set)
    for _ in range(3):
        answer = json.loads(ours("running", 'get "" --prefix -w json\nverify').splitlines()[0])
        same("keys", answer["kvs"], json.loads(m.ctl(*ALL, "--rev=%d" % answer["header"]["revision"]))["kvs"])


def parting():
    """A leader is left alone with an entry, and the others go on without it."""
    cluster = [Etcd(name) for name in ("S1", "S2", "S3")]
    for m in [m.start(cluster) for m in cluster]:
        m.ready().put(b"k", m.name.encode())
    states = {m: m.ready().post("maintenance/status") for m in cluster}
    leader = next(m for m in cluster if states[m]["leader"] == states[m]["header"]["member_id"])
    others = [m for m in cluster if m is not leader]
    for m in others:
        m.kill()
    with contextlib.suppress(OSError):
        leader.put(b"k", b"ghost", timeout=0.5)
    leader.kill()
    for m in [m.start(cluster) for m in others]:
        m.ready().put(b"k", b"later")
    for m in others:
        m.kill()
    report = json.loads(ours("S1 S2 S3", "compare -w json"))
    with open(glob.glob(leader.name + "/member/wal/*.wal")[0], "rb") as wal:
        appended = b"ghost" in wal.read(1 << 20)  # on a slow machine it may have stepped down first
    same("logs", report["logs"]["result"], "conflict" if appended else "shorter")
    first = report["logs"]["first_difference"]
    assert first > int(states[leader]["raftIndex"]), report
    same("the lone entry lies behind it", b"put k ghost" in ours("S1 S2 S3", "log %d" % first), appended)
    same("names", [m["name"] for m in report["members"]], ["S1", "S2", "S3"])
    assert all(pair["result"] != "conflict" for pair in report["stores"])


def write_like_kubernetes(m, chance, count):
    """Guarded creates, updates and deletes.  A third of them name an older revision, and fail."""
    seen = {}
    for n in range(count):
        key = b64(b"/k/%d" % chance.randrange(12))
        current = int(m.post("kv/range", key=key).get("kvs", [{"mod_revision": 0}])[0]["mod_revision"])
        seen.setdefault(key, []).append(current)
        named = chance.choice(seen[key]) if chance.random() < 0.3 else current
        deletes = named and chance.random() < 0.3
        request = {"request_delete_range": {"key": key}} if deletes else {"request_put": {"key": key, "value": b64(b"v%d" % n)}}
        m.post("kv/txn", compare=[{"target": "MOD", "key": key, "mod_revision": named}], success=[request])


def changes(path, since):
    listed = json.loads(ours(path, "history --since=%d -w json" % since))["changes"]
    return sorted((c["revision"], c["key"], c.get("value", "")) for c in listed)


def searching():
    """After a compaction the WAL gives the same history, from entry 1 and after a restored snapshot."""
    m, chance, since = Etcd("searching").start().ready(), random.Random(2), 1
    for _ in range(2):
        write_like_kubernetes(m, chance, 150)
        m.post("lease/grant", ID=7, TTL=3600)
        for key, lease in (b"leased", 7), (b"no such lease", 7), (b"/r/1", 0), (b"/r/2", 0):
            m.put(key, b"x", lease=lease)
            m.post("lease/revoke", ID=7)
        m.ctl("del", "/r/", "--prefix")
        revision = int(m.put(b"last", b"")["header"]["revision"])
        m.ctl("snapshot", "save", m.name + ".db")
        m.ctl("compact", "--physical", str(revision))
        same("history of " + m.name, changes(m.name, since), changes(m.name + ".db", since))
        m, since = restored(m.name + "-again", m.name + ".db"), revision + 1


def rescuing():
    """A member whose WAL does not begin at entry 1 loses a page, or gets an old database."""
    m = restored("rescuing", tests + "/fixtures/plain.db")
    m.ctl("snapshot", "save", "old.db")
    for n in range(60):
        m.put(b"key%d" % n, b"value%d " % n * 100)
    m.ctl("del", "key1", "--prefix")
    m.ctl("snapshot", "save", "new.db")
    values = m.values()
    m.kill()
    with open("new.db", "rb") as file:
        pages = list(iter(lambda: file.read(4096), b""))[:-1]
    with open("holed.db", "wb") as file:
        file.writelines(bytes(4096) if b"value30 " in page else page for page in pages)
    for name in "old", "holed":
        shutil.copy(name + ".db", "rescuing/member/snap/db")
        ours("rescuing", "snapshot save rescued-%s.db" % name)
        same("keys rescued from " + name, restored(name, "rescued-%s.db" % name).values(), values)
    if offline_tool() == "etcdutl":
        m = restored("bumped", "rescued-old.db", "--bump-revision=1000000000", "--mark-compacted")
        m.put(b"after", b"1")
        wanted = hash_of(m.ctl("endpoint", "hashkv"))
        m.ctl("snapshot", "save", "bumped.db")
        same("hashkv after a revision bump", hash_of(ours("bumped.db", "verify\nendpoint hashkv")), wanted)


def rescuing_passwords():
    """Users log in to the restored member with passwords that only the WAL had."""
    m = Etcd("passwords").start(flags=["--bcrypt-cost=4"]).ready()
    m.ctl("user", "add", "root:old")
    m.ctl("user", "grant-role", "root", "root")
    m.ctl("snapshot", "save", "before.db")
    m.post("auth/user/changepw", name="root", password="changed-secret")
    m.ctl("user", "add", "app:added-secret")
    m.ctl("user", "add", "like-a-hash:" + "$2-secret".ljust(60, "x"))
    m.ctl("user", "add", "certified", "--no-password")
    m.post("auth/user/changepw", name="certified", password="unused-secret")
    m.put(b"commits the entries before it", b"")
    m.kill()
    shutil.copy("before.db", "passwords/member/snap/db")
    os.rename("passwords/member/wal", "separate-wal")
    listed = ours("passwords --wal-dir=separate-wal", "snapshot save users.db\nuser list")
    same("users of the open database", listed.splitlines()[1:], [b"root"])
    with open("users.db", "rb") as file:
        assert b"-secret" not in file.read(), "the snapshot has a plain password"
    m = restored("users", "users.db")
    m.ctl("auth", "enable")
    for name, password, valid in ("root", "changed-secret", True), ("app", "added-secret", True), ("root", "old", False), ("app", "", False):
        same("login as %s:%s" % (name, password), "token" in m.post("auth/authenticate", name=name, password=password), valid)


def save_without_libxcrypt(path, snapshot):
    """Returns the warnings.  Empty files hide the installed library."""
    for name in "libcrypt.so.1", "libcrypt.so.2":
        open(name, "w").close()
    return subprocess.run([options.etcdscope, "open", path, "snapshot", "save", snapshot], check=True,
                          capture_output=True, env=dict(os.environ, LD_LIBRARY_PATH=".")).stderr


def rescuing_roles():
    """A role on a corrupt page is rebuilt from the WAL, and so is a later write that needed it."""
    m = Etcd("roles").start(flags=["--bcrypt-cost=4"]).ready()
    m.ctl("snapshot", "save", "no-users.db")
    for name in "root", "app":
        m.ctl("user", "add", name + ":secret")
        m.ctl("role", "add", name)
        m.ctl("user", "grant-role", name, name)
    page_filler = "x" * (os.sysconf("SC_PAGE_SIZE") // 2)
    m.ctl("role", "grant-permission", "app", "readwrite", "a", page_filler)
    m.ctl("role", "grant-permission", "app", "read", "z", "m", check=False)  # 3.5 logs and rejects it
    m.ctl("auth", "enable")
    m.ctl("--user=root:secret", "snapshot", "save", "roles.db")
    m.ctl("--user=app:secret", "put", "k", "kept")
    m.kill()
    shutil.copy("roles.db", "roles/member/snap/db")
    zero_pages("roles/member/snap/db", page_filler.encode())
    assert b"was rebuilt" in save_without_libxcrypt("roles", "rebuilt.db")
    m = restored("rebuilt", "rebuilt.db", wait=False)
    until(lambda: m.ctl("--user=app:secret", "get", "k", check=False) == b"k\nkept\n", "the write of app")

    shutil.copy("no-users.db", "roles/member/snap/db")
    warnings = save_without_libxcrypt("roles", "locked.db")
    wal_has_plain_passwords = offline_tool() == "etcdctl"
    same("the lockout warning", b"locked out" in warnings and b"libxcrypt" in warnings, wal_has_plain_passwords)


def matching_wal():
    """After a restore, --wal-dir accepts the new WAL and rejects the old one, even with the same member ID."""
    old = Etcd("unrestored").start().ready()
    old.ctl("snapshot", "save", "unrestored.db")
    old.kill()
    os.rename("unrestored", "original")
    for m in old, Etcd("renamed"):
        wal = "--wal-dir=%s-wal" % m.name
        run(offline_tool(), "snapshot", "restore", "unrestored.db", wal, *m.identity())
        assert b"no damage" in ours(m.name + " " + wal, "verify")
        done = subprocess.run([options.etcdscope, "open", m.name, "--wal-dir=original/member/wal", "verify"], capture_output=True)
        assert b"made by a restore" in done.stderr, done
    old.start(flags=["--wal-dir=unrestored-wal", "--snapshot-count=3"]).ready()
    for n in range(10):
        old.put(b"k", b"%d" % n)
    until(lambda: len(glob.glob("unrestored/member/snap/*.snap")) > 2, "a later Raft snapshot")
    old.kill()
    for _ in range(2):  # with the .snap file of the restore, and after etcd has purged it
        assert b"no damage" in ours("unrestored --wal-dir=unrestored-wal", "verify")
        done = subprocess.run([options.etcdscope, "open", "unrestored", "--wal-dir=original/member/wal", "verify"], capture_output=True)
        assert b"that this WAL does not record" in done.stderr, done
        os.remove(min(glob.glob("unrestored/member/snap/*.snap")))


def rolling_forward_elsewhere():
    """A backup is not rolled forward with the WAL of a later cluster that has the same member ID."""
    m = Etcd("recreated").start().ready()
    m.put(b"old", b"1")
    m.ctl("snapshot", "save", "recreated.db")
    m.kill()
    shutil.rmtree("recreated")
    m.start().ready()
    for _ in range(5):  # entries that change no key, up to the backup's applied index
        m.ctl("lease", "grant", "1000")
    m.put(b"new", b"1")
    m.kill()
    done = subprocess.run([options.etcdscope, "open", "recreated.db", "--wal-dir=recreated", "snapshot", "save", "mixed.db"],
                          capture_output=True)
    assert b"has applied other entries" in done.stderr and not os.path.exists("mixed.db"), done


parser = argparse.ArgumentParser(usage=__doc__)
parser.add_argument("cases", nargs="*")
with workspace(parser):
    for case in (reading, undeleting, writing, running, parting, searching, rescuing, rescuing_passwords, rescuing_roles,
                 matching_wal, rolling_forward_elsewhere, *open_recovery.CASES, *open_incidents.CASES,
                 *open_corrupt_values.CASES, open_undelete.undeleting_random_workloads):
        if not options.cases or case.__name__ in options.cases:
            with cleanup:
                case()
            print("ok", case.__name__)
