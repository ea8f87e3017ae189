"""`open` on a real member that was started with --force-new-cluster after a crash."""

import signal
import unittest

from harness import Member, SeriesCase, end_process, freeze_process, until
from realetcd import free_ports
from wire import encode

NOTE = "the database has a write that the log lacks"
OLDER = {"a": "old-value", "b": "older-value", "c": "other-value", "d": "d", "e": "e"}
PUT = "KV/Put", {1: "a", 2: "new-value"}


def wal_of(member):
    with next(member.data.glob("member/wal/*.wal")).open("rb") as wal:
        return wal.read(1 << 16)


def leads(member):
    status = member.status()
    return status.get("leader") == status["header"]["member_id"]


def contents(member):
    lines = member.ctl("get", "", "--prefix").splitlines()
    return dict(zip(lines[::2], lines[1::2]))


def corrupt_older_value(member):
    database = member.data / "member/snap/db"
    database.write_bytes(database.read_bytes().replace(b"older-value", b"wrong-value"))


class Forced34(SeriesCase):
    def write_older_keys(self, members):
        """Returns a client of the first member, which leads."""
        members[0].lead(members)
        client = members[0].client()
        for key, value in OLDER.items():
            until(lambda: client.start("KV/Put", {1: key, 2: value}).status()[0] == 0)
        return client

    def append_without_quorum(self, members, client, requests):
        """Freezes the followers.  Returns the streams of the requests, or None if the leader has not appended them all."""
        leader, *followers = members
        for follower in followers:
            freeze_process(follower.process)
        streams = []
        for request in requests:
            streams.append(client.start(*request))
            message = encode(request[1])
            until(lambda: message in wal_of(leader) or not leads(leader))
            if message not in wal_of(leader):
                return None
        return streams

    def try_crash(self, requests, commits):
        """Returns the members, or None if an election has interfered."""
        first, *followers = members = self.cluster(3)
        client = self.write_older_keys(members)
        streams = self.append_without_quorum(members, client, requests)
        wal = wal_of(first)
        if streams and commits:
            for follower in followers:
                follower.process.send_signal(signal.SIGCONT)
            streams = [stream for stream in streams if stream.status()[0] == 0]
        client.call("Maintenance/Hash", {})  # commits the database
        for member in members:
            end_process(member.process)
        return members if streams and len(streams) == len(requests) and wal_of(first) == wal else None

    def force(self, *requests, commits=True):
        """Returns three members.  The first runs alone, after the flag has discarded the requests.

        A leader writes the commit index to its WAL only with the next entry or vote, and here none follows."""
        first, *_ = members = until(lambda: self.try_crash(requests, commits), "a crash without an election")
        first.flags.append("--force-new-cluster")
        first.start()
        first.wait()
        first.expect("discarding")
        return members

    def finish(self, member):
        """Writes one more key, and stops the member.  Returns all that it served."""
        member.fill(["later"])
        served = contents(member)
        member.stop()
        return served

    def assert_verify(self, member, status, has_note):
        result, text = self.etcdscope("open", member.data, "verify")
        self.assertEqual((result, NOTE in text), (status, has_note), text)
        self.assertNotIn("unchecked", text)
        return text

    def assert_saves(self, member, expected, *arguments):
        """Real etcd restores the snapshot, and serves those keys."""
        restored = Member(self, "restored", free_ports(2), "http", self.programs)
        snapshot = restored.data.with_suffix(".db")
        status, text = self.etcdscope("open", *(arguments or [member.data]), "snapshot", "save", snapshot)
        self.assertEqual(status, 0, text)
        restored.flags = ["--initial-cluster=restored=" + restored.peer_url, "--heartbeat-interval=10", "--election-timeout=100"]
        restored.ctl("snapshot", "restore", snapshot, "--name=restored", "--data-dir=%s" % restored.data, restored.flags[0],
                     "--initial-advertise-peer-urls=" + restored.peer_url)
        restored.start()
        restored.wait()
        self.assertEqual(contents(restored), expected)
        end_process(restored.process)

    def assert_corruption_is_rescued(self, member, served, has_note):
        corrupt_older_value(member)
        text = self.assert_verify(member, 1, has_note)
        self.assertRegex(text, "key b: no WAL entry has its put")
        self.assertNotRegex(text, "key [^b]:|repeated")
        self.assert_saves(member, served)

    def test_an_applied_put(self):
        first, *_ = members = self.force(PUT)
        backup = self.directory / "backup.db"
        first.ctl("snapshot", "save", backup)
        served = self.finish(first)
        self.assertEqual(served["a"], "new-value")
        self.assertIn("added later may not get", self.assert_verify(first, 0, has_note=True))
        self.assert_saves(first, served)
        self.assert_saves(first, served, backup, "--wal-dir=%s" % first.data)
        text = self.etcdscope("open", *(member.data for member in members), "compare")[1]
        self.assertIn("m1 once held 1 entry that --force-new-cluster discarded", text)
        self.assertNotIn("later leader", text)
        self.assertIn("put a new-value", self.etcdscope("open", first.data, "log", "--for=a")[1])
        self.assert_corruption_is_rescued(first, served, has_note=True)

    def test_an_uncommitted_put(self):
        first = self.force(PUT, commits=False)[0]
        served = self.finish(first)
        self.assertEqual(served["a"], "old-value")
        self.assert_verify(first, 0, has_note=False)
        self.assert_saves(first, served)
        self.assert_corruption_is_rescued(first, served, has_note=False)

    def test_an_applied_deletion_that_was_compacted(self):
        first = self.force(("KV/DeleteRange", {1: "a"}))[0]
        first.ctl("compact", "--physical", str(first.client().put("c", "later")))
        served = self.finish(first)
        self.assertNotIn("a", served)
        self.assert_verify(first, 0, has_note=True)
        self.assertRegex(self.etcdscope("open", first.data, "deleted")[1], "del a .*old-value")
        self.assert_corruption_is_rescued(first, served, has_note=True)

    def test_an_applied_txn_whose_retry_failed(self):
        """The log without the discarded entry gives the same revision, and another value."""
        def create(value):
            return "KV/Txn", {1: {2: 1, 3: "lock", 5: 0}, 2: {2: {1: "lock", 2: value}}}
        first = self.force(create("first"))[0]
        first.client().call(*create("second"))
        served = self.finish(first)
        self.assertEqual(served["lock"], "first")
        self.assert_verify(first, 0, has_note=True)
        self.assert_saves(first, served)

    def test_more_applied_entries_than_the_flag_writes(self):
        """The database stays ahead of the new entries, and skips the first write."""
        first = self.force(*(("KV/Put", {1: "k%d" % i, 2: "new-value"}) for i in range(5)))[0]
        first.client().start("KV/Put", {1: "skipped"}, **{"grpc-timeout": "1S"}).status()
        until(lambda: b"skipped" in wal_of(first))
        served = self.finish(first)
        self.assertEqual((served["k4"], "skipped" in served), ("new-value", False))
        self.assertIn("put skipped", self.etcdscope("open", first.data, "log", "--for=skipped")[1])
        self.assert_verify(first, 0, has_note=True)
        self.assert_corruption_is_rescued(first, served, has_note=True)

    def try_election(self):
        """Returns a member whose entry a later leader has overwritten, or None."""
        first, *others = members = self.cluster(3)
        is_staged = self.append_without_quorum(members, self.write_older_keys(members), [PUT])
        for member in members:
            end_process(member.process)
        for group in (others, [first]) if is_staged else ():
            for member in group:
                member.start()
            for member in group:
                member.wait()
        return first if is_staged else None

    def test_an_election_explains_no_write(self):
        member = until(self.try_election, "an uncommitted entry")
        self.assertEqual(self.finish(member)["a"], "old-value")
        self.assert_verify(member, 0, has_note=False)
        text = self.etcdscope("open", member.data, "compare")[1]
        self.assertIn("that a later leader overwrote", text)
        self.assertNotIn("--force-new-cluster", text)
        database = member.data / "member/snap/db"
        database.write_bytes(database.read_bytes().replace(b"old-value", b"new-value"))
        self.assert_verify(member, 1, has_note=False)


class Forced35(Forced34):
    series = "3.5"


if __name__ == "__main__":
    unittest.main()
