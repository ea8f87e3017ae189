"""The health pages of serve have the status and the body of a real cluster's."""

import os
import re
import sys

sys.path.append("tests/live/connect")
import gateway
from harness import WITH_FSYNC, SeriesCase, end_process
from served import Server, main, until

QUOTA = 1000000
HEALTH = ["/health", "/health?serializable=true", "/health?exclude=NOSPACE", "/health?exclude=NOSPACE&serializable=true", "/livez"]


def raft_metrics(port):
    page = gateway.request(port, "GET", "/metrics")[1]
    return dict(re.findall(r"^etcd_server_(has_leader|is_leader|proposals_committed_total) (.*)$", page, re.M))


class Health(SeriesCase):
    def setUp(self):
        super().setUp()
        self.members = self.cluster(3, "--quota-backend-bytes=%d" % QUOTA, WITH_FSYNC)
        script = self.directory / "start"
        script.write_text("set etcd %s\nset quota-backend-bytes %d\n" % (self.series, QUOTA))
        self.server = Server(self.directory, os.fspath(script))
        self.addCleanup(self.server.kill)

    def compare(self, status, paths=HEALTH, method="GET"):
        """Waits until the real member gives that status for the first path."""
        port = self.members[0].port
        until(lambda: gateway.request(port, method, paths[0])[0] == status)
        for path in paths:
            self.assertEqual(gateway.request(self.server.ports[0], method, path), gateway.request(port, method, path), path)

    def lose_quorum(self):
        for member in self.members[1:]:
            end_process(member.process)
        until(lambda: not self.members[0].status().get("leader"))
        self.server.type("kill S2 S3", "wait 5")

    def test_healthy_and_without_quorum(self):
        self.compare(200, HEALTH + ["/readyz"])
        for method in "HEAD", "POST":
            self.compare(405, ["/health", "/version", "/readyz"], method)
        self.lose_quorum()
        self.compare(503)

    def test_a_follower_whose_fsync_hangs(self):
        stalled, leader, _ = self.members
        leader.lead(self.members)
        self.hang_wal(stalled)
        leader.ctl("put", "k", "v")
        self.server.type("disk S2 --delay=1h", "put k v")
        for path in "/health", "/readyz":
            for real, served in (stalled.port, self.server.ports[1]), (leader.port, self.server.ports[0]):
                self.assertEqual(gateway.request(served, "GET", path)[0], gateway.request(real, "GET", path)[0], path)
        self.assertEqual(gateway.request(self.server.ports[1], "GET", "/health")[0], 503)
        self.server.type("wait 1h")
        self.assertEqual(gateway.request(self.server.ports[1], "GET", "/health")[0], 200)

    def test_a_leader_without_a_quorum_of_working_disks(self):
        leader, stalled, other = self.members
        leader.lead(self.members)
        self.hang_wal(stalled)
        leader.ctl("put", "k", "v")
        self.server.type("disk S2 --delay=1h", "put k v")
        self.compare(200, ["/health"])
        self.hang_wal(other)
        leader.try_ctl("put", "k", "w", "--command-timeout=300ms")
        self.server.type("disk S3 --delay=1h", "put k w --endpoints=S1 --command-timeout=100ms", may_fail=True)
        self.assertEqual([gateway.request(port, "GET", "/health")[0] for port in (self.server.ports[0], leader.port)], [503, 503])

    def test_a_leader_whose_fsync_hangs(self):
        stalled = self.members[0]
        stalled.lead(self.members)
        self.hang_wal(stalled)
        stalled.client().start("KV/Put", {1: "k"})
        self.server.type("disk S1 --delay=1h", "put k v --endpoints=S1 --command-timeout=100ms", may_fail=True)
        until(lambda: gateway.request(stalled.port, "GET", "/health")[0] == 503)
        self.assertEqual(gateway.request(self.server.ports[0], "GET", "/health")[0], 503)

    def test_the_metrics_of_a_leader_whose_fsync_hangs(self):
        """They stay as they were, although Raft has heard of a commit and of the next leader."""
        stalled, other, _ = self.members
        stalled.lead(self.members)
        stalled.ctl("put", "a", "1")
        ports = stalled.port, self.server.ports[0]
        before = [raft_metrics(port) for port in ports]
        self.hang_wal(stalled)
        stalled.client().start("KV/Put", {1: "k"})
        until(lambda: other.status().get("leader") not in (None, stalled.status().get("leader")))
        other.ctl("put", "b", "1")
        self.server.type("disk S1 --delay=1h", "put k v --endpoints=S1 &", "wait 3", "put b 1 --endpoints=S2")
        self.assertEqual([raft_metrics(port) for port in ports], before)
        self.assertEqual([metrics["is_leader"] for metrics in before], ["1", "1"])

    def test_an_alarm(self):
        until(lambda: "space exceeded" in self.members[0].try_ctl("put", "k", "x" * 100000)[1])
        until(lambda: "space exceeded" in self.server.type("put k @repeat(100000,x)", may_fail=True))
        self.server.type("wait 1")
        self.compare(503, HEALTH + ["/readyz"])
        self.lose_quorum()
        self.compare(503)


class Health35(Health):
    series = "3.5"


if __name__ == "__main__":
    main()
