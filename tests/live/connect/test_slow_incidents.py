"""Outages in which the verdict or an error must be right, and the lease and watch paths."""

import json
import re
import shutil
import struct
import time

from harness import Case, end_process, endpoints, until
from proxies import VersionRelay
from realetcd import Unavailable, free_ports, programs, urlopen
from served import main

NOSPACE, CORRUPT = 1, 2


class Outages(Case):
    def test_members_with_different_data_are_not_healthy(self):
        first, second, third = members = self.cluster(3)
        first.fill(["a"])
        until(lambda: third.status()["header"]["revision"] == 2)
        third.ctl("snapshot", "save", str(self.directory / "old.db"))
        first.fill(["skipped"])
        until(lambda: third.status()["header"]["revision"] == 3)
        index = struct.pack(">Q", third.status()["raftIndex"])
        end_process(third.process)
        start, *rest = (self.directory / "old.db").read_bytes()[:-32].split(b"consistent_index")
        (third.data / "member/snap/db").write_bytes(b"consistent_index".join([start] + [index + part[8:] for part in rest]))
        third.start()
        third.wait()
        self.assertNotIn("skipped", third.ctl("get", "skipped"))
        until(lambda: len({m.status()["raftAppliedIndex"] for m in members}) == 1)
        session = self.connect(members, "--plain")
        session.expect("revisions are 2 and 3(.*\n)+.*Verdict: DIVERGED: m[12], m[12] at revision 3; m3 at 2")
        self.assertNotIn("healthy", session.text)
        session.send("why\nshow screen\nendpoint hashkv\n")
        session.expect("minority is not ahead(.*\n)+.*why reconcile-members")
        session.expect(r"m3 .*rev(ision)? 2")
        hashes = session.expect(r"(?m)^http\S+, (\d+).*\nhttp\S+, (\d+).*\nhttp\S+, (\d+)").groups()
        self.assertTrue(hashes[0] == hashes[1] != hashes[2], hashes)

    def test_a_minority_that_is_ahead_is_named_under_writes(self):
        members = self.cluster(3)
        members[0].ctl("snapshot", "save", str(self.directory / "old.db"))
        for key in "abcdef":
            members[0].fill([key])
        members[0].ctl("snapshot", "save", str(self.directory / "new.db"))
        for member, backup in zip(members, ("new.db", "old.db", "old.db")):
            end_process(member.process)
            shutil.rmtree(member.data)
            member.ctl("snapshot", "restore", str(self.directory / backup), "--data-dir=%s" % member.data, "--name=" + member.name,
                       "--initial-advertise-peer-urls=" + member.peer_url, member.flags[0])
        for member in members:
            member.start()
        for member in members:
            member.wait()
        for member in members:
            member.catch_up()
        session, client = self.connect(members, "--plain", "--prefix=quiet"), members[0].client()
        until(lambda: client.put("k") and "DIVERGED" in session.text)
        for _ in range(20):
            client.put("k")
            time.sleep(0.1)
        session.send("why\n")
        ahead, behind = session.expect(r"DIVERGED: m1 at revision (\d+); m[23], m[23] at (\d+)\n  m1 is ahead of the majority").groups()
        self.assertEqual(int(ahead) - int(behind), 6)
        self.assertEqual(session.text.count("Verdict: DIVERGED"), 1)

    def test_writes_are_no_divergence(self):
        members = self.cluster(3)
        session, client = self.connect(members, "--plain", "--prefix=quiet"), members[0].client()
        until(lambda: client.put("k") and "healthy" in session.text, "the verdict healthy", every=0.01)
        end = time.monotonic() + 7
        until(lambda: client.put("k") and time.monotonic() > end, every=0.01)
        self.assertNotIn("DIVERGED", session.text)

    def test_a_member_that_starts_without_a_quorum(self):
        first, second = self.cluster(2)
        for member in first, second:
            end_process(member.process)
        first.start()
        until(lambda: "election" in first.log.read_text())
        self.assertIn("accepts connections but does not answer", self.pipe(first, "", "--dial-timeout=1s"))

    def test_endpoints_of_different_clusters_are_all_listed(self):
        members = [self.member(), *self.cluster(2)]
        members[0].fill(["a"])
        status, text = self.etcdscope("connect", endpoints(members))
        self.assertEqual(status, 1)
        for member in members:
            self.assertIn("{}  cluster ID {cluster_id:x}  revision {revision}".format(member.url, **member.status()["header"]), text)

    def test_why_explains_an_alarm(self):
        member = self.member()
        member.client().call("Maintenance/Alarm", {1: 1, 2: 1, 3: NOSPACE})
        self.assertRegex(self.pipe(member, "why\n"), "(?s)^NOSPACE alarm.*Fix .*why reclaim-space")

    def test_an_unstarted_learner_is_named(self):
        member, peer = self.member(), "http://127.0.0.1:%d" % free_ports(1)[0]
        added = json.loads(member.ctl("member", "add", "m2", "--learner", "--peer-urls=" + peer, "-w", "json"))["member"]["ID"]
        self.assertRegex(self.pipe(member, "show screen\n", "--cluster"), "(?s)%x is a learner.*unstarted.*%s" % (added, peer))


class OldReleases(Case):
    def test_a_release_before_3_4_has_no_verdict(self):
        self.assertIn("UNKNOWN: etcd 3.3.15 is older", self.pipe(VersionRelay(self, self.member(), "3.3.15"), "show screen\n"))

    def test_only_a_corrected_release_gets_a_txn(self):
        member = self.member()
        for line in "put k old", "del k", "put other 1", "put other 2":
            member.ctl(*line.split())
        for version, gets_txn in ("3.4.19", False), ("3.5.06", False), ("3.4.20", True):
            self.assertRegex(self.pipe(VersionRelay(self, member, version), "history k\n"), "(?s)2 +put k old.*3 +del k")
            with urlopen(member.url + "/metrics") as page:
                self.assertEqual(bool(re.search(rb'grpc_server_started_total{grpc_method="Txn".*} [1-9]', page.read())), gets_txn)

    def test_reading_raises_no_alarm_over_the_quota(self):
        try:
            member = self.member(programs=programs("3.4.16"))
        except Unavailable as reason:
            self.skipTest(str(reason))
        for line in "put k old", "del k", "put other 1", "put other 2":
            member.ctl(*line.split())
        member.fill(["big"], "x" * 300000)
        member.process.terminate()  # a put that is applied again at the start would raise the alarm
        member.process.wait()
        member.flags.append("--quota-backend-bytes=100000")
        member.start()
        member.wait()
        self.assertEqual(member.ctl("alarm", "list"), "")
        text = self.pipe(member, "history k\ntxn\n\nget k\n\nend\n")
        self.assertRegex(text, "(?s)2 +put k old.*3 +del k.*can raise NOSPACE.*nothing was sent")
        self.assertEqual(member.ctl("alarm", "list"), "")
        self.pipe(member, "txn\n\nget k\n\nend\n", "--allow=write")
        self.assertIn("NOSPACE", member.ctl("alarm", "list"))


class Paths(Case):
    def test_the_end_of_a_lease_is_told_and_a_del_is_not(self):
        member = self.member()
        client = member.client()
        for lease, ttl, keys in (1, 4, ["/a", "/b"]), (2, 600, ["/deleted"]), (3, 600, []):
            client.call("Lease/LeaseGrant", {1: ttl, 2: lease})
            for key in keys:
                client.call("KV/Put", {1: key, 3: lease})
        session = self.connect([member], "--plain", "--rev=4")

        def renew_and_show():
            client.call("Lease/LeaseKeepAlive", {1: 1})
            session.send("show watch\n")
        session.expect("0000000000000003", poll=renew_and_show, every=0.2)
        client.call("KV/DeleteRange", {1: "/deleted"})
        client.call("Lease/LeaseRevoke", {1: 3})
        until(lambda: session.text.count("ended (expired or revoked)") == 2)
        self.assertRegex(session.text, r"Lease 0+1 ended .*revision [56] deleted its keys /a and 1 more")
        self.assertRegex(session.text, r"Lease 0+3 ended \(expired or revoked\)\.")
        session.send("show watch\n")
        session.expect(r"DELETE /b +\(had lease")

    def test_a_lease_that_cannot_be_revoked(self):
        member = self.member()
        client = member.client()
        client.call("Lease/LeaseGrant", {1: 2, 2: 1})
        client.call("Maintenance/Alarm", {1: 1, 2: 1, 3: CORRUPT})
        until(lambda: client.call("Lease/LeaseTimeToLive", {1: 1})[3] <= -2, every=0.1)
        self.connect([member]).repeat_until("show watch\n", r"-\d+ s, not revoked")
        self.assertIn("alarm list", self.etcdscope("why", member.ctl("lease", "timetolive", "1").strip())[1])
        member.ctl("alarm", "disarm")
        until(lambda: "already expired" in member.ctl("lease", "timetolive", "1"))

    def test_a_batch_larger_than_a_message_arrives_in_fragments(self):
        member = self.member()
        client = member.client()
        for n in range(35):
            client.call("KV/Txn", {2: [{2: {1: key, 2: "x" * 650000}} for key in "ab"]})
            client.call("KV/Put", {1: "c", 2: "x" * 700000})
        session = self.connect([member], "--plain", "--rev=1")
        session.expect("71 PUT c")
        self.assertEqual(re.findall(r"\d+ PUT (\w)", session.text), list("abc" * 35))
        self.assertNotIn("GAP", session.text)
        session.send("deleted\n")  # 70 MB exceed what is kept
        session.expect("to 71, .*the first changes since --rev are missing")
        session.send("diff end start --script\n")
        session.expect("diff --script needs .*since --rev are missing")
        session.send("diff end 70 start --script\n")  # this one is a key
        session.expect("no difference between revisions 71 and 70")


if __name__ == "__main__":
    main()
