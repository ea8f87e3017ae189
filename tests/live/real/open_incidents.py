"""Cases of open.py: incidents in which an answer of `open` could do harm."""

import base64
import glob
import json
import os
import shutil
import struct
import types

from open_harness import ALL, Etcd, ours, restored, run, same, until, zero_pages
from open_recovery import PAGE, attempt, compact, enable_auth, encoded, notes, put_if, revision_of, successor


def undeleting_a_patroni_cluster():
    """After `del --prefix` the configuration returns, but no lock and nothing that was deleted on purpose."""
    m = Etcd("patroni").start().ready()
    for lease, key in (1, b"/pg/members/old"), (2, b"/pg/leader"):
        m.post("lease/grant", ID=lease, TTL=3600)
        m.put(key, b"x", lease=lease)
    for key in b"/pg/config", b"/pg/failover":
        m.put(key, b"x")
    m.post("lease/revoke", ID=1)
    m.ctl("del", "/pg/failover")
    m.ctl("del", "/pg/", "--prefix")
    m.ctl("snapshot", "save", "patroni.db")
    compact(m)
    for done in [attempt(path, "undelete", "/pg/", "--prefix") for path in ("patroni.db", m.name)]:  # from the database, and the WAL
        assert b"never expire: 1 (/pg/leader)" in done.stderr and b"at revision 8: 1; --since=1" in done.stderr, done
        run("sh", "-s", "--", "--endpoints", m.url, text=done.stdout)
        same("the keys", m.values(), encoded(**{"/pg/config": "x", "last": "1"}))
    same("a second script", attempt(m.name, "undelete", "/pg/", "--prefix").stdout, b"")
    assert put_if(m, b"/pg/leader", b"replica", target="CREATE", create_revision=0)
    done = attempt("patroni.db", "undelete", "/pg/leader")
    assert b'put -- "/pg/leader"' in done.stdout and b"will now never expire: 1" in done.stderr, done
    same("all keys", attempt("patroni.db", "undelete", "/pg/", "--prefix", "--since=1", "--exclude=").stdout.count(b"\nput -- "), 4)
    assert b"never expire: 1" in notes("patroni.db", "undelete", "/pg/", "--prefix", "--rev=7")


def leases_of(m):
    return {base64.b64decode(kv["key"]).decode(): kv.get("lease", 0) for kv in json.loads(m.ctl(*ALL))["kvs"]}


def rolling_back_leased_keys():
    """`diff --script` keeps a lease that the key still has, and makes a key permanent only on request."""
    m = Etcd("rollback").start().ready()
    for lease, key in (1, b"lock/1"), (2, b"changed"), (3, b"expires"):
        m.post("lease/grant", ID=lease, TTL=3600)
        revision = revision_of(m.put(key, b"old", lease=lease))
    m.post("lease/revoke", ID=1)
    m.put(b"changed", b"new", lease=2)
    m.put(b"expires", b"new", lease=3)
    m.ctl("snapshot", "save", "rollback.db")
    m.post("lease/revoke", ID=3)
    done = attempt("rollback.db", "diff", "end", str(revision), "--script")
    assert b"never expire: 1 (lock/1)" in done.stderr, done
    same("the expired key", run("sh", "-c", 'sh -s -- "$@"; echo $?', "sh", "--endpoints", m.url, text=done.stdout),
         b'skipped, because it has changed: "expires"\nwritten: 1, already applied: 0, skipped: 1\n1\n')
    same("the keys", (m.values(), leases_of(m)), (encoded(changed="old"), {"changed": 2}))
    m.ctl("lock", "lock", "true")
    run("sh", "-s", "--", "--endpoints", m.url, text=ours("rollback.db", "diff end %d lock/1 --script" % revision))
    same("the named key", leases_of(m), {"changed": 2, "lock/1": 0})


def rescuing_leased_keys():
    """With the bucket `lease` or the whole database lost, a key keeps its lease only if the WAL has the grant."""
    m = Etcd("locks-origin").start().ready()
    lost = int.from_bytes(b"LEASE", "big")
    for n in range(PAGE // 50):
        m.post("lease/grant", ID=lost + n, TTL=3600)
    for n, key in enumerate([b"stored/1", b"inherited/1", b"revoked"]):
        m.put(key, b"1", lease=lost + n)
    m = successor(m, "locks")
    m.post("lease/grant", ID=7, TTL=1234)
    m.put(b"known", b"1", lease=7)
    m.ctl("snapshot", "save", "locks.db")
    m.post("lease/revoke", ID=lost + 2)
    m.put(b"inherited/1", b"2", ignore_lease=True)
    m.put(b"logged/1", b"1", lease=lost)
    assert put_if(m, b"revoked", b"free", target="CREATE", create_revision=0)
    m.put(b"end", b"1")
    m.kill()
    shutil.copy("locks.db", "locks/member/snap/db")
    zero_pages("locks/member/snap/db", (lost + 10).to_bytes(8, "big"))
    shutil.copytree("locks", "no-db", ignore=shutil.ignore_patterns("db"))
    for n, (path, first, named) in enumerate([("locks", b"", b"3 (inherited/1 logged/1 stored/1)"), ("locks", b"replay\n", b"3 (inherited/1 "),
                                              ("no-db", b"", b"2 (inherited/1 logged/1)")]):
        done = attempt(path, text=first + b"snapshot save locks-%d.db\n" % n)
        assert b"never expire: " + named in done.stderr, done
        m = restored("locks-%d" % n, "locks-%d.db" % n)
        same(path, leases_of(m), {"end": 0, "known": 7, "revoked": 0})
        same("the leases", m.post("lease/leases")["leases"], [{"ID": "7"}])
        same("the TTL", m.post("lease/timetolive", ID=7)["grantedTTL"], "1234")
        m.ctl("lock", "logged", "true")
        m.kill()


def undeleting_single_deletions():
    """A loop of deletions has no largest one, so all return, with a note."""
    m = Etcd("loop").start().ready()
    for command in ["put", "/r/1", "x"], ["put", "/r/2", "x"], ["del", "/r/1"], ["del", "/r/2"], ["snapshot", "save", "loop.db"]:
        m.ctl(*command)
    done = attempt("loop.db", "undelete", "/r/", "--prefix")
    assert done.stdout.count(b"\nput -- ") == 2 and b"several revisions, 4 to 5" in done.stderr and b"--since=5" in done.stderr, done
    same("the last one", attempt("loop.db", "undelete", "/r/", "--prefix", "--since=5").stdout.count(b"\nput -- "), 1)


def skip_entries(m, write):
    """Makes the member skip the entries of write(), as etcd 3.5.0 to 3.5.2 could after a crash.  Returns the right keys."""
    m.ctl("snapshot", "save", m.name + "-before.db")
    write()
    values, status = m.values(), m.post("maintenance/status")
    m.kill()
    with open(m.name + "-before.db", "rb") as snapshot:
        parts = snapshot.read()[:-32].split(b"consistent_index")
    with open(m.name + "/member/snap/db", "wb") as db:
        db.write(b"consistent_index".join(parts[:1] + [struct.pack(">Q", int(status["raftIndex"])) + part[8:] for part in parts[1:]]))
    m.start().ready()
    assert m.values() != values
    m.put(b"later", b"1")
    m.ctl("snapshot", "save", m.name + "-after.db")  # commits the backend
    m.kill()
    return {**values, **encoded(later="1")}


def verifying_skipped_entries():
    """Each kind of write is missed, whether or not the WAL begins at entry 1, and the rescue has it."""
    writes = {"create": lambda m, mod: put_if(m, b"new", b"2", target="MOD", mod_revision=0),
              "update": lambda m, mod: put_if(m, b"old", b"2", target="MOD", mod_revision=mod),
              "delete": lambda m, mod: put_if(m, b"old", None, target="MOD", mod_revision=mod),
              "put": lambda m, mod: m.put(b"new", b"2")}
    for name, write, is_restored in [(name, write, True) for name, write in writes.items()] + [("whole", writes["create"], False)]:
        m = Etcd("skipped-" + name).start().ready()
        mod = revision_of(m.put(b"old", b"1"))
        m = successor(m, m.name + "-restored") if is_restored else m
        m.put(b"first", b"1")
        values = skip_entries(m, lambda: write(m, mod))
        done = attempt(m.name, "verify")
        assert done.returncode == 1 and b"DAMAGED" in done.stdout and b"the database lacks its" in done.stdout, (name, done)
        assert b"WAL entry" in attempt(m.name, "history", "", "--prefix").stdout, name
        notes(m.name, "snapshot", "save", name + "-rescued.db")
        rescued = restored(name + "-rescued", name + "-rescued.db")
        same(name, rescued.values(), values)
        rescued.kill()


def verifying_rejected_entries():
    """What an alarm has rejected was not skipped, also while only one of two members' alarms is cleared."""
    for m in Etcd("alarms").start().ready(), successor(Etcd("alarms-origin").start().ready(), "alarms-restored"):
        for alarm in "NOSPACE", "CORRUPT":
            mod = revision_of(m.put(b"k", b"1"))
            for action, member in ("ACTIVATE", 1), ("ACTIVATE", 2), ("DEACTIVATE", 1):
                m.post("maintenance/alarm", action=action, alarm=alarm, memberID=member)
            assert "header" not in m.put(alarm.encode(), b"2") and not put_if(m, b"k", b"2", target="MOD", mod_revision=mod)
            m.post("maintenance/alarm", action="DEACTIVATE", alarm=alarm, memberID=2)
        m.put(b"end", b"1")
        m.ctl("snapshot", "save", m.name + ".db")
        m.kill()
        assert b"lacks" not in ours(m.name, "verify")


def verifying_a_new_database():
    """A member that has lost its directory exits with "has already been bootstrapped", and leaves an empty database."""
    cluster = [Etcd("bootstrapped%d" % n) for n in range(2)]
    for m in [m.start(cluster) for m in cluster]:
        m.ready()
    cluster[0].ready()  # it then knows that m has started
    m.kill()
    shutil.rmtree(m.name)
    m.start(cluster).process.wait(60)
    done = attempt(m.name, "verify")
    assert done.returncode == 1 and b"new and holds no data" in done.stdout and b"corrupt" not in done.stdout + done.stderr, done


def verifying_an_interrupted_snapshot():
    """A kill can leave an incomplete .snap file.  It is corruption only if the WAL records it."""
    m = Etcd("interrupted").start(flags=["--snapshot-count=10"]).ready()
    for n in range(12):
        m.put(b"k", b"%d" % n)
    until(lambda: glob.glob("interrupted/member/snap/*.snap"), "a Raft snapshot")
    m.put(b"after the snapshot", b"")
    status, values = m.post("maintenance/status"), m.values()
    m.process.terminate()
    m.process.wait()
    recorded = max(glob.glob("interrupted/member/snap/*.snap"))
    unrecorded = "interrupted/member/snap/%016x-%016x.snap" % (int(status["raftTerm"]), int(status["raftIndex"]))
    for size in 100, 0:
        shutil.copy(recorded, unrecorded)
        os.truncate(unrecorded, size)
        assert b"etcd does not need it" in ours(m.name, "verify")
        same("keys after a start", m.start().ready().values(), values)
        m.flush().kill()
    os.truncate(recorded, 0)
    assert b"DAMAGED" in attempt(m.name, "verify").stdout


def rescuing_without_authentication():
    m = Etcd("open-door").start(flags=["--bcrypt-cost=4"]).ready()
    for n in range(40):
        m.put(b"k%d" % n, b"x" * PAGE)
    enable_auth(m)
    m.ctl("--user=root:pw", "snapshot", "save", "locked.db")
    assert b"accept anyone" not in notes("locked.db", "snapshot", "save", "still-locked.db")
    with open("locked.db", "rb") as whole, open("cut.db", "wb") as cut:
        cut.write(b"".join(bytes(PAGE) if b"authEnabled" in page else page for page in iter(lambda: whole.read(PAGE), b""))[:-PAGE])
    assert b"will accept anyone" in notes("cut.db", "snapshot", "save", "unlocked.db")
    assert "header" in restored("unlocked", "unlocked.db").put(b"anonymous", b"1")


def counting_leases():
    m = Etcd("leases").start().ready()
    for _ in range(1000):
        m.post("lease/grant", TTL=3600)
    until(lambda: m.ctl("defrag"), "defrag")
    m.ctl("snapshot", "save", "leases.db")
    numbers = json.loads(ours("leases.db", "show numbers -w json"))
    assert numbers["leases"] == 1000 and 0.5 < numbers["size_of_leases"] / numbers["size_in_use"] < 1, numbers


def comparing_a_lagging_member():
    """Its --initial-cluster has other names for its peers, so its first entries differ from theirs."""
    first, second, lagging = cluster = [Etcd("named%d" % n) for n in range(3)]
    aliases = [types.SimpleNamespace(name="alias-" + m.name, peer=m.peer) for m in (first, second)]
    for m in first.start(cluster), second.start(cluster), lagging.start([*aliases, lagging]):
        m.ready()
    lagging.flush().kill()
    until(lambda: "header" in first.ready().put(b"later", b"1"), "a put")
    first.flush().kill()
    report = json.loads(attempt(first.name, lagging.name, "compare", "-w", "json").stdout)
    stores, = report["stores"]
    same("the results", (report["logs"]["result"], stores["result"], stores["diverged"]), ("shorter", "shorter", False))


def comparing_unapplied_requests():
    """Only a request that can raise the revision makes a member newer than its REVISION."""
    m = Etcd("newer").start().ready()
    m.post("lease/grant", ID=7, TTL=3600)
    m.put(b"leased", b"1", lease=7)
    os.makedirs("newer-copy/member/snap")
    os.symlink(os.path.abspath("newer/member/wal"), "newer-copy/member/wal")
    for line, warns in (("lease grant 3600", False), ("compact 2", False), ("role add r", False), ("alarm list", False),
                        ("put k 1", True), ("del k", True), ("txn", True), ("lease revoke 7", True)):
        m.put(b"records the applied index", b"")
        m.ctl("snapshot", "save", "newer.db")
        m.ctl(*line.split(), text=b"\nput k 2\n\n\n")
        shutil.copy("newer.db", "newer-copy/member/snap/db")
        same(line, b"may be newer" in ours("newer-copy newer.db", "compare"), warns)


CASES = (comparing_a_lagging_member, comparing_unapplied_requests,
         undeleting_a_patroni_cluster, rolling_back_leased_keys, rescuing_leased_keys,
         undeleting_single_deletions, verifying_skipped_entries, verifying_rejected_entries,
         verifying_a_new_database, verifying_an_interrupted_snapshot, rescuing_without_authentication, counting_leases)
