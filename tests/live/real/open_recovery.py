"""Cases of open.py: rescues and undelete on members whose WAL holds requests that failed."""

import glob
import json
import os
import re
import shutil
import subprocess

from open_harness import ALL, Etcd, b64, offline_tool, options, ours, restored, run, same, tests, until, zero_pages

PAGE = os.sysconf("SC_PAGE_SIZE")


def attempt(*args, text=b""):
    return subprocess.run([options.etcdscope, "open", *args], input=text, capture_output=True, timeout=120)


def notes(*args):
    done = attempt(*args)
    assert done.returncode == 0, done
    return done.stderr


def encoded(**values):
    return {b64(key.encode()): b64(value.encode()) for key, value in values.items()}


def revision_of(response):
    return int(response["header"]["revision"])


def put_if(m, key, value, **condition):
    """Returns whether it succeeded.  Without a value it deletes."""
    request = {"request_put": {"key": b64(key), "value": b64(value)}} if value else {"request_delete_range": {"key": b64(key)}}
    return m.post("kv/txn", compare=[{"key": b64(key), **condition}], success=[request]).get("succeeded", False)


def compact(m, *flags):
    m.ctl(*flags, "put", "last", "1")
    revision = m.ctl(*flags, "get", "last", "-w", "fields").split(b'"ModRevision" : ')[1].split()[0]
    m.ctl(*flags, "compact", "--physical", revision.decode())


def successor(m, name):
    """A restored copy, whose WAL does not begin at the first revision."""
    m.ctl("snapshot", "save", name + "-origin.db")
    m.kill()
    return restored(name, name + "-origin.db")


def enable_auth(m):
    m.ctl("user", "add", "root:pw")
    m.ctl("user", "grant-role", "root", "root")
    m.ctl("auth", "enable")


def rescuing_failed_requests():
    """Failed transactions change no intact row, and the result verifies."""
    m = Etcd("failed-origin").start().ready()
    stale = {key: revision_of(m.put(key, b"old")) for key in (b"k", b"victim", b"gone")}
    m.put(b"k", b"good")
    m.put(b"victim", b"kept")
    m.ctl("del", "gone")
    m = successor(m, "failed")
    m.put(b"filler", b"x" * 3 * PAGE)
    for key, value in (b"k", b"STALE"), (b"victim", None), (b"gone", b"STALE"):
        assert not put_if(m, key, value, target="MOD", mod_revision=stale[key])
    for n in range(12):
        m.put(b"f%d" % n, b"%d" % n * (PAGE // 4))
        if n == 6:
            assert put_if(m, b"created", b"on the lost page", target="MOD", mod_revision=0)
    m.ctl("snapshot", "save", "failed.db")
    values = m.values()
    m.kill()
    shutil.copy("failed.db", "failed/member/snap/db")
    zero_pages("failed/member/snap/db", b"on the lost page")
    assert b"may have failed: k victim gone created\n" in notes("failed", "snapshot", "save", "failed-rescued.db")
    ours("failed-rescued.db", "verify")
    same("rescued keys", restored("failed-rescued", "failed-rescued.db").values(), values)


def rescuing_lost_buckets():
    """Writes that only the WAL has are kept although their user is lost.  A key whose lease is lost is named."""
    m = Etcd("buckets-origin").start(flags=["--bcrypt-cost=4"]).ready()
    lease = int.from_bytes(b"LEASE", "big")
    for n in range(PAGE // 50):
        m.post("lease/grant", ID=lease + n, TTL=3600)
    m.post("auth/user/add", name="u" * (PAGE // 4), password="pw")
    m = successor(m, "buckets")
    m.put(b"stored", b"1")
    enable_auth(m)
    m.ctl("--user=root:pw", "snapshot", "save", "buckets.db")
    m.ctl("--user=root:pw", "put", "leased", "2", "--lease=%x" % lease)
    m.ctl("--user=root:pw", "put", "plain", "3")
    m.ctl("put", "anonymous", "4", check=False)
    m.kill()
    shutil.copy("buckets.db", "buckets/member/snap/db")
    for marker in b"LEASE", b"u" * 100:
        zero_pages("buckets/member/snap/db", marker)
    warnings = notes("buckets", "snapshot", "save", "locked-out.db")
    assert b"applied without a permission check" in warnings and b"never expire: 1 (leased)" in warnings and b"locked out" in warnings, warnings
    assert b"no user has the root role" in ours("locked-out.db", "verify")
    m = Etcd("new-cluster").start().ready()
    run("sh", "-s", "--", "--endpoints", m.url, text=ours("locked-out.db", "undelete '' --prefix --rev=end"))
    same("copied keys", m.values(), encoded(stored="1", plain="3"))
    run("sh", "-s", "--", "--endpoints", m.url, text=ours("locked-out.db", "undelete leased"))
    same("with the named key", m.values(), encoded(stored="1", leased="2", plain="3"))


def rescuing_across_gap():
    """The last acknowledged write follows a corrupt record and the recorded commit index."""
    cluster = [Etcd("gap%d" % n) for n in range(3)]
    for m in [m.start(cluster) for m in cluster]:
        m.ready()
    m.ctl("snapshot", "save", "gap.db")
    for key, value in (b"before", b"1"), (b"hole", b"CORRUPT"), (b"skipped", b"2"), (b"after", b"3"), (b"last", b"4"):
        m.put(key, value)
    for member in cluster:
        member.kill()
    shutil.copy("gap.db", m.name + "/member/snap/db")
    with open(glob.glob(m.name + "/member/wal/*.wal")[0], "r+b") as wal:
        wal.seek(wal.read(1 << 16).index(b"CORRUPT"))
        wal.write(b"X")
    assert b"To keep them" not in notes(m.name, "snapshot", "save", "gap-rescued.db")
    values = restored("gap-rescued", "gap-rescued.db").values()
    assert encoded(before="1", after="3", last="4").items() <= values.items(), values


def rescuing_from_wal_alone():
    """A permission with an empty key allows no write, and the snapshot has the version of the WAL."""
    m = Etcd("alone").start(flags=["--bcrypt-cost=4"]).ready()
    for line in "user add app:pw", "role add app", "user grant-role app app", "put secret kept":
        m.ctl(*line.split())
    m.post("auth/role/grant", name="app", perm={"permType": 2, "key": "", "range_end": b64(b"z")})
    enable_auth(m)
    m.ctl("--user=app:pw", "put", "secret", "by-app", check=False)
    wanted = m.ctl("--user=root:pw", "get", "secret")
    m.kill()
    ours("alone/member/wal", "snapshot save alone.db")
    version = run("etcdctl", "version").split()[2][:3]
    assert b"snapshot of etcd " + version in ours("alone.db", "status")
    m = restored("alone-again", "alone.db", wait=False)
    until(lambda: m.ctl("--user=root:pw", "get", "secret", check=False) == wanted, "the same value")


def undeleting_rejected_writes():
    """An anonymous put is not restored, whether or not the WAL begins at entry 1."""
    for m in Etcd("anonymous").start().ready(), restored("anonymous-restored", tests + "/fixtures/plain.db"):
        m.put(b"/cfg/a", b"good")
        enable_auth(m)
        assert "header" not in m.put(b"/cfg/a", b"anonymous")
        m.ctl("--user=root:pw", "del", "/cfg/a")
        compact(m, "--user=root:pw")
        ours(m.name, "undelete /cfg/a --out=%s.sh" % m.name)
        run("env", "ETCDCTL_USER=root:pw", "sh", m.name + ".sh", "--endpoints", m.url)
        same("the value", m.ctl("--user=root:pw", "get", "/cfg/a"), b"/cfg/a\ngood\n")


def undeleting_after_restore():
    """Revision counts expose a failed transaction; keys that are older than the WAL need the backup."""
    m = Etcd("partial-origin").start().ready()
    stale = revision_of(m.put(b"/cfg/a", b"old"))
    m.put(b"/app/old", b"1")
    m = successor(m, "partial")
    for key in b"/cfg/undecided", b"/cfg/a":
        m.put(key, b"good")
        assert not put_if(m, key, b"failed", target="MOD", mod_revision=stale)
        m.ctl("del", key.decode())
        m.put(b"survives after " + key, b"")
    m.put(b"/app/new", b"2")
    values = m.values()
    m.ctl("del", "/app/", "--prefix")
    m.ctl("compact", "--physical", str(stale))
    assert b"WARNING" not in notes("partial", "deleted", "/app/", "--prefix")
    compact(m)
    assert b'put -- "/cfg/a" "good"' in ours("partial", "undelete /cfg/a")
    assert b"in that case it was good" in notes("partial", "undelete", "/cfg/undecided")
    assert b"range deletion" not in notes("partial", "undelete", "/cfg/", "--prefix")
    for command in "deleted", "undelete":
        assert b"undelete --missing-in=DIR" in notes("partial", command, "/app/", "--prefix")
    for script in ours("partial", "undelete /app/ --prefix"), ours("partial-origin.db partial", "undelete /app/ --prefix --missing-in=partial"):
        run("sh", "-s", "--", "--endpoints", m.url, text=script)
    same("after both scripts", m.values(), {**values, **encoded(last="1")})


def put_request(key, value, **more):
    return {"request_put": {"key": b64(key), "value": b64(value), **more}}


def undeleted(m, key, *flags):
    """Returns the value in the script, or None, and the warnings."""
    done = attempt(m.name, "undelete", key, *flags)
    found = re.search(rb'^put -- "\w+" "(\w*)"', done.stdout, re.M)
    return found and found[1], b"\n".join(re.findall(rb"WARNING: .*", done.stderr))


def undeleting_uncertain_requests():
    """Each key's last value is "right".  It is restored, or a warning names the key."""
    m = Etcd("uncertain-origin").start().ready()
    m.post("lease/grant", ID=5, TTL=3600)
    m.put(b"leased", b"old", lease=5)
    stale, current, existing = (revision_of(m.put(key, b"right")) for key in (b"conflict", b"conflict", b"exists"))
    m.put(b"old", b"1")
    m = successor(m, "uncertain")
    assert not put_if(m, b"conflict", b"failed", target="MOD", mod_revision=stale)
    assert put_if(m, b"conflict", None, target="MOD", mod_revision=current)
    assert not put_if(m, b"exists", b"failed", target="MOD", mod_revision=0)
    assert put_if(m, b"exists", None, target="MOD", mod_revision=existing)
    assert put_if(m, b"twice", None, target="MOD", mod_revision=revision_of(m.put(b"twice", b"right")))
    m.put(b"else", b"stale")
    m.post("kv/txn", compare=[{"key": b64(b"old"), "target": "VALUE", "value": b64(b"2")}], failure=[put_request(b"else", b"right")])
    m.put(b"nolease", b"right")
    assert "header" not in m.put(b"nolease", b"failed", lease=7)
    for key in "twice", "else", "nolease":
        m.ctl("del", key)
    assert "header" not in m.put(b"twice", b"failed", lease=8)
    m.put(b"leased", b"right", ignore_lease=True)
    m.post("lease/revoke", ID=5)
    compact(m)
    m.post("lease/grant", ID=9, TTL=3600)
    same("twice", undeleted(m, "twice", "--prefix"), (b"right", b""))
    for key in "else", "leased":
        same(key, undeleted(m, key)[0], b"right")
    for key in "conflict", "exists", "nolease":
        value, warnings = undeleted(m, key)
        assert value == b"right" or b"WARNING: %s:" % key.encode() in warnings, (key, value, warnings)


def undeleting_unapplied_requests():
    """Rejected requests that the database has not applied change nothing."""
    m = Etcd("unapplied-origin").start(flags=["--bcrypt-cost=4"]).ready()
    m.put(b"k", b"right")
    enable_auth(m)
    m.ctl("--user=root:pw", "snapshot", "save", "unapplied-origin.db")
    m.kill()
    m = restored("unapplied", "unapplied-origin.db", wait=False)
    until(m.responds, m.name)
    token = m.post("auth/authenticate", name="root", password="pw")["token"]
    m.put(b"stored", b"1", token=token)
    m.ctl("--user=root:pw", "snapshot", "save", "unapplied.db")
    assert "header" not in m.post("kv/deleterange", key=b64(b"k"))
    assert "header" not in m.post("kv/txn", token=token, success=[put_request(b"k", b"failed"), put_request(b"h", b"", lease=7)])
    for key in b"y", b"z":
        m.put(key, b"1", token=token)
    m.kill()
    shutil.copy("unapplied.db", "unapplied/member/snap/db")
    same("k", undeleted(m, "k", "--rev=end"), (b"right", b""))


def undeleting_kubernetes_traffic():
    """Conflicts and repeated creates cause no warning, even for objects that are older than the WAL."""
    m = Etcd("traffic-origin").start().ready()
    mods = {key: revision_of(m.put(key, b"old")) for key in (b"heartbeat", b"updated")}
    m = successor(m, "traffic")

    def write(key, value):
        before = mods.get(key, 0)
        assert put_if(m, key, value, target="MOD", mod_revision=before)
        assert not put_if(m, key, b"failed", target="MOD", mod_revision=before)
        mods[key] = revision_of(m.post("kv/range", key=b64(key)))

    for _ in range(5):
        write(b"heartbeat", b"renewed")
    for value in b"right", None:
        for key in b"updated", b"created":
            write(key, value)
    compact(m)
    m.post("lease/grant", ID=9, TTL=3600)
    for key in "updated", "created":
        same(key, undeleted(m, key), (b"right", b""))


def rolling_forward():
    """A backup and the later WAL give the member's keys and revisions; a backup from before a restore is rejected."""
    m = Etcd("forward").start().ready()
    for n in range(10):
        m.put(b"old%d" % n, b"1")
    m.ctl("snapshot", "save", "forward-origin.db")
    m.kill()
    shutil.rmtree(m.name)
    run(offline_tool(), "snapshot", "restore", "forward-origin.db", *m.identity())
    m.start().ready()
    for n in range(20):
        revision = revision_of(m.put(b"new%d" % n, b"2"))
        if n == 5:
            m.ctl("snapshot", "save", "forward.db")
    assert put_if(m, b"new19", b"3", target="MOD", mod_revision=revision)
    m.ctl("del", "old3")
    kvs = json.loads(m.ctl(*ALL))["kvs"]
    m.kill()
    os.remove("forward/member/snap/db")
    assert b"WARNING" not in notes("forward.db", "--wal-dir=forward", "snapshot", "save", "rolled.db")
    same("the keys", json.loads(restored("rolled", "rolled.db").ctl(*ALL))["kvs"], kvs)
    assert b"does not continue" in attempt("forward-origin.db", "--wal-dir=forward", "snapshot", "save", "wrong.db").stderr


def restoring_alarm():
    """A restore keeps a NOSPACE alarm, which rejects puts and lease grants from the WAL's first entry on."""
    m = Etcd("alarm").start().ready()
    m.post("maintenance/alarm", action="ACTIVATE", alarm="NOSPACE", memberID=m.post("maintenance/status")["header"]["member_id"])
    m = successor(m, "alarm-restored")
    assert b"until `etcdctl alarm disarm`" in ours("alarm-restored-origin.db", "verify")
    assert "header" not in m.put(b"k", b"v")
    assert "header" not in m.post("lease/grant", ID=7, TTL=999)
    m.ctl("alarm", "disarm")
    assert "header" in m.put(b"other", b"v")
    assert "header" not in m.post("kv/put", key=b64(b"leased"), value=b64(b"v"), lease=7)
    m.ctl("del", "k")
    compact(m)
    same("the rejected put", undeleted(m, "k")[0], None)
    assert b"WARNING" not in ours(m.name, "verify")


CASES = (rescuing_failed_requests, rescuing_lost_buckets, rescuing_across_gap, rescuing_from_wal_alone,
         undeleting_rejected_writes, undeleting_after_restore, undeleting_uncertain_requests,
         undeleting_unapplied_requests, undeleting_kubernetes_traffic, rolling_forward, restoring_alarm)
