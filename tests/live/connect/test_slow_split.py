"""Split brains on real etcd, and healthy clusters that resemble them."""

import sys

from harness import Member, SeriesCase, end_process, endpoints, until
from proxies import Relay
from realetcd import free_ports
from served import main

sys.path.append("tests/live/real")
from relay import Relay as PeerRelay

POLLS_FOR_A_VERDICT = 5
SHARED_ID = "UNKNOWN: several processes have one member ID"


class Split34(SeriesCase):
    def restore_separately(self, *flags):
        """Returns three members that were each restored without --initial-cluster."""
        origin, backup = self.member(), str(self.directory / "backup.db")
        origin.ctl("snapshot", "save", backup)
        members = [Member(self, name, free_ports(2), "http", origin.programs) for name in ("m1", "m2", "m3")]
        for member in members:
            member.ctl("snapshot", "restore", backup, "--data-dir=%s" % member.data, "--initial-cluster-token=new")
            member.flags = list(flags)
            member.start()
        for member in members:
            member.wait()
            self.assertEqual(len(member.ctl("member", "list").splitlines()), 1)
        return members

    def assert_why(self, members, pattern):
        text = self.etcdscope("connect", endpoints(members), "--dial-timeout=60s", lines="why\n")[1]
        self.assertRegex(" ".join(text.split()), "^" + pattern + ".* compare")

    def test_separate_restores_with_equal_revisions(self):
        members = self.restore_separately()
        for member in members:
            member.fill([member.name])
        self.assert_why(members, SHARED_ID + ".*the name m1 .*the name m2 ")
        self.assertIn("--initial-cluster makes a cluster of one member", self.topic("restore-snapshot"))
        session = self.connect(members, "--plain", "--dial-timeout=60s")
        session.expect("Verdict: " + SHARED_ID)
        for member in members[:2]:
            end_process(member.process)
        session.expect("Verdict: healthy: 1 of 1 member; 2 endpoints do not respond")
        self.assertNotIn("m3 does not respond", session.text)
        session.send("show members\nwhy\n")
        session.expect(r"m3 +\w+ +LEADER")
        session.expect(r"%s does not respond, and is not counted as a member.\s+%s does not respond" % (members[0].url, members[1].url))

    def test_separate_restores_with_equal_names_and_urls(self):
        members = self.restore_separately("--name=same", "--advertise-client-urls=http://127.0.0.1:%d" % free_ports(1)[0])
        members[0].fill(["a"])
        session = self.connect(members, "--plain", "--dial-timeout=60s")
        self.assert_why(members, SHARED_ID)
        session.expect("with revision 2 .* Later, .* with revision 1 ")
        session.expect("Verdict: " + SHARED_ID)
        self.assertNotIn("healthy", session.text)

    def test_a_forced_new_cluster_beside_the_old_one(self):
        forced, leader, follower = members = self.cluster(3)
        for member in members:
            member.stop()
        forced.flags += ["--force-new-cluster", "--listen-peer-urls=http://127.0.0.1:%d" % free_ports(1)[0]]
        for member in members:
            member.start()
        for member in members:
            member.wait()
        leader.lead([leader, follower])
        for member in forced, leader:
            member.fill([member.name])
        # The member list comes from either side, so a member of the other may have only its address.
        for order in members, members[::-1], [forced, leader]:
            self.assert_why(order, r"UNKNOWN: \S+ and \S+ both claim to lead")
        self.assert_why([forced, follower], r"UNKNOWN: \S+ and \S+ name different leaders")
        text = self.etcdscope("open", *(member.data for member in members), "verify")[1]
        self.assertEqual(text.count("REMOVED"), 2, text)
        self.assertNotIn("so etcd exits", text)
        session = self.connect(members, "--plain")
        session.expect("both claim to lead")
        end_process(forced.process)
        session.expect("Verdict: (DEGRADED|DIVERGED)")

    def cluster_behind_relay(self):
        """Returns three members, and the relay through which they reach each other."""
        members = [Member(self, name, free_ports(2), "http", self.programs) for name in ("m1", "m2", "m3")]
        ports = {m.name: (int(m.peer_url.rpartition(":")[2]), free_ports(1)[0]) for m in members}
        relay = PeerRelay(ports, {})
        self.addCleanup(setattr, relay, "stopped", True)
        initial = "--initial-cluster=" + ",".join("%s=%s" % (m.name, m.peer_url) for m in members)
        for member in members:
            member.flags = [initial, "--pre-vote=true", "--listen-peer-urls=http://127.0.0.1:%d" % ports[member.name][1]]
            member.start()
        for member in members:
            member.wait()
            relay.names["%x" % member.status()["header"]["member_id"]] = member.name
        for connection in list(relay.connections):  # the relay learns the sender only when a connection begins
            connection.closed = True
        return members, relay

    def write_during_polls(self, member, polls):
        """Writes until the member, which must have one endpoint, has had so many more polls.  An election may fail a write."""
        last, client = member.requests("Status") + polls, member.client()

        def write_and_count():
            for _ in range(50):
                client.start("KV/Put", {1: "k"}, **{"grpc-timeout": "1S"}).status()
            return member.requests("Status") >= last
        until(write_and_count, "%d polls" % polls)

    def test_one_cluster_raises_no_alarm_under_writes(self):
        members, peers = self.cluster_behind_relay()
        first, second, third = members
        first.lead(members)
        second_address, balancer = Relay(self, first), Relay(self, second)
        session = self.connect([second_address, *members, balancer], "--plain", "--prefix=quiet")
        session.expect("Verdict: healthy: 3 of 3")
        for leader in second, first:
            leader.lead(members)
            balancer.port = (second if leader is first else first).port
            balancer.close_connections()
            self.write_during_polls(third, 2)
        second_address.refuses = True
        session.expect("Verdict: healthy: 3 of 3 members; 1 endpoint does not respond")
        second_address.refuses = False
        session.expect(r"Verdict: healthy: 3 of 3 members\.")
        peers.partitions = [{first.name}]
        self.write_during_polls(third, POLLS_FOR_A_VERDICT + 1)
        until(lambda: "leader" not in first.status(), "the old leader to step down")
        third.catch_up()
        self.assertNotRegex(session.text, "responded as member|claim to lead|different leaders|several processes|DIVERGED")


class Split35(Split34):
    series = "3.5"


if __name__ == "__main__":
    main()
