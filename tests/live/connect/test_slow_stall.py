"""Real members whose WAL hangs, and healthy endpoints that must not be taken for them."""

import types

from harness import ENVIRONMENT, WITH_FSYNC, Case, SeriesCase, end_process, endpoints, until
from proxies import DelayingRelay, accepts
from realetcd import free_ports, start_etcd
from served import Server, main

STALLED = "DEGRADED: m1 does not serve linearizable reads"
END_OF_PROBE = b"health\x48\x01"  # its key, and count_only


class Stall34(SeriesCase):
    def why(self, members, *options):
        return " ".join(self.etcdscope("connect", endpoints(members), "--dial-timeout=60s", *options, lines="why\n")[1].split())

    def await_probes(self, member, count):
        last = member.requests("Range") + count
        until(lambda: member.requests("Range") >= last, "%d probes" % count, every=0.2)

    def try_stall_leader(self):
        """Returns the members, sessions with all and with the leader alone, and strace; None if an election came before the stall."""
        first, second, _ = members = self.cluster(3, WITH_FSYNC)
        first.lead(members)
        session, alone = self.connect(members, "--plain"), self.connect([first], "--plain")
        session.expect("Verdict: healthy: 3 of 3")
        alone.expect("Watching")
        own_id = first.status()["header"]["member_id"]
        tracer = self.hang_wal(first)
        first.client().start("KV/Put", {1: "k"})
        until(lambda: second.status().get("leader", own_id) != own_id, "another leader", every=0.2)
        if first.status().get("leader") == own_id:
            return members, session, alone, tracer
        for process in tracer, session.process, alone.process, *(member.process for member in members):
            end_process(process)
        return None

    def test_a_stalled_leader_is_no_split_brain(self):
        members, session, alone, tracer = until(self.try_stall_leader, "a stalled leader")
        session.expect("Verdict: " + STALLED)
        for given in members[:1], members:
            self.assertRegex(self.why(given), "^" + STALLED + ".* a disk that hangs")
        self.assertNotRegex(session.text, "claim to lead|different leaders")
        self.assertNotIn("revision went back", alone.text)  # the stall has outlasted a check for a restore
        session.position = len(session.text)
        end_process(tracer)
        session.expect("Verdict: healthy: 3 of 3")

    def test_commands_and_the_watch_avoid_a_stalled_follower(self):
        first, second, _ = members = self.cluster(3, WITH_FSYNC)
        second.lead(members)
        session, alone = (self.connect(given, "--plain", "--allow=write") for given in (members, [first]))
        for each in session, alone:
            each.expect("Watching at m1")
        self.hang_wal(first)
        second.ctl("put", "k", "during")
        session.expect("(?s)Watching at m[23] .*2 PUT k during")
        session.send("get k\nput k later\n")
        session.expect("(?s)k\nduring\n.*OK")
        alone.expect("The watch is interrupted")
        alone.send("get k --consistency=s -w fields\n")
        alone.expect('"MemberID" : %d' % first.status()["header"]["member_id"])
        for each in session, alone:
            self.assertRegex(each.text, "Verdict: " + STALLED)

    def test_a_single_member_and_a_user_who_may_read_nothing(self):
        member = self.member(WITH_FSYNC)
        for line in "user add root:pw", "user add nobody:pw", "auth enable":
            member.ctl(*line.split())
        token = member.client().call("Auth/Authenticate", {1: "root", 2: "pw"})[2].decode()
        sessions = [self.connect([member], "--plain", *user) for user in ([], ["--user=nobody:pw"])]
        for session in sessions:
            session.expect("Verdict: healthy: 1 of 1")
        sessions[1].send("get k\n")
        sessions[1].expect("Error: .*permission denied")  # so its login, a Raft entry, is over
        index = member.status()["raftIndex"]
        self.await_probes(member, 4)
        self.assertEqual(member.status()["raftIndex"], index)
        self.hang_wal(member)
        member.client().start("KV/Put", {1: "k"}, token=token)
        for session in sessions:
            session.expect("Verdict: " + STALLED)

    def test_a_login_that_hangs_names_its_member(self):
        first, second, _ = members = self.cluster(3, WITH_FSYNC)
        second.lead(members)
        for line in "put k served", "user add root:pw", "auth enable":
            second.ctl(*line.split())
        self.hang_wal(first)
        # The get must end before the member's own timeout of 7 s, which does respond to the login.
        status, text = self.etcdscope("connect", endpoints([first]), "--user=root:pw", lines="get k --command-timeout=500ms\n")
        self.assertEqual(status, 1)
        self.assertIn("the request was not sent: the login got no response from " + first.url, text)
        self.assertEqual(self.etcdscope("connect", endpoints(members[1:]), "--user=root:pw", lines="get k\n"), (0, "k\nserved\n"))

    def test_a_login_that_hangs_is_sent_to_another_member(self):
        first, second, _ = members = self.cluster(3, WITH_FSYNC)
        second.lead(members)
        for line in "put k served", "user add root:pw", "auth enable":
            second.ctl(*line.split())
        self.hang_wal(first)
        others = [DelayingRelay(self, member, b"") for member in members[1:]]  # so that m1 responds first
        status, text = self.etcdscope("connect", endpoints([first, *others]), "--user=root:pw", lines="get k --command-timeout=3s\n")
        self.assertEqual((status, text), (0, "k\nserved\n"))

    def test_an_expired_token_is_not_sent_again(self):
        key = self.directory / "key"
        key.write_text("a key for tests")
        member = self.member("--auth-token=jwt,sign-method=HS256,ttl=1s,priv-key=%s" % key)
        for line in "user add root:pw", "auth enable":
            member.ctl(*line.split())
        self.connect([member], "--plain", "--user=root:pw").expect("Verdict: healthy")
        self.await_probes(member, 3)
        warnings = member.log.read_text().count("invalid auth token")
        self.await_probes(member, 3)
        self.assertLessEqual(member.log.read_text().count("invalid auth token"), max(warnings, 1))

    def test_a_proxy_and_a_slow_link(self):
        member, port = self.member(), free_ports(1)[0]
        process = start_etcd(["grpc-proxy", "start", "--endpoints=" + member.url, "--listen-addr=127.0.0.1:%d" % port,
                              "--advertise-client-url=127.0.0.1:%d" % port, "--data-dir=proxy"],
                             self.programs, cwd=self.directory, env=ENVIRONMENT)
        self.addCleanup(end_process, process)
        until(lambda: accepts(port), "the proxy")
        self.connect([types.SimpleNamespace(url="http://127.0.0.1:%d" % port)], "--plain").expect("Verdict: healthy")
        relay = DelayingRelay(self, member, END_OF_PROBE, seconds=4)
        session = self.connect([relay], "--plain")
        session.expect("Verdict: healthy")
        self.assertTrue(relay.has_delayed.is_set())


class Stall35(Stall34):
    series = "3.5"


class Stall36(Case):
    def test_a_login_that_hangs_is_sent_to_another_member(self):
        """Status needs a login here, so no member can be polled without it."""
        script = self.directory / "stall.scope"
        script.write_text("set etcd 3.6\nuser add root:pw\nuser grant-role root root\nauth enable\n"
                          "disk S2 --delay=1h\nput k served --user=root:pw\n")
        server = Server(self.directory, script)
        self.addCleanup(server.kill)
        stalled = types.SimpleNamespace(url=server.urls[1])
        first, third = (DelayingRelay(self, types.SimpleNamespace(port=port), b"", seconds=2)  # so that S2 responds first
                        for port in server.ports[::2])
        self.assertEqual(self.etcdscope("connect", endpoints([first, stalled, third]), "--user=root:pw", lines="get k\n"), (0, "k\nserved\n"))
        status, text = self.etcdscope("connect", endpoints([stalled]), "--user=root:pw", lines="get k\n")
        self.assertEqual(status, 1)
        self.assertIn(stalled.url + ": the login got no response", text)


if __name__ == "__main__":
    main()
