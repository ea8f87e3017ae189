"""The verdict, logins and reconnection, which depend on real timeouts."""

import re
import signal
import time

from harness import Case, Member, end_process, endpoints, freeze_process, until
from certificates import certificate
from proxies import LosingRelay, Nginx, Relay
from realetcd import Unavailable, free_ports, programs
from served import main


def member_id(member):
    return "%x" % member.status()["header"]["member_id"]


def leader_first(members):
    return sorted(members, key=lambda member: (status := member.status())["leader"] != status["header"]["member_id"])


class Verdict(Case):
    def test_an_alarm_and_its_end(self):
        member = self.member("--quota-backend-bytes=1000000")
        session, client = self.connect([member], "--plain"), member.client()
        session.expect("Verdict: healthy: 1 of 1")
        until(lambda: client.start("KV/Put", {1: "k", 2: "x" * 300000}).status()[0])
        session.expect("Verdict: NOSPACE")
        self.assertIn("NOSPACE", self.pipe(member, "show screen\n").splitlines()[0])
        member.ctl("alarm", "disarm")
        session.expect("Verdict: healthy")

    def test_one_follower_a_frozen_majority_and_a_removed_member(self):
        leader, follower, third = members = leader_first(self.cluster(3))
        screen = self.pipe(follower, "show screen\n")
        self.assertRegex(screen, "healthy, as seen from 1 of 3.*\n.*leader " + leader.name)
        self.assertRegex(screen, r"%s +%s +follower +[\d.]+ kB" % (follower.name, member_id(follower)))
        session, removed = self.connect([follower], "--cluster", "--plain"), member_id(third)
        session.expect("Verdict: healthy: 3 of 3")
        for member in leader, third:
            freeze_process(member.process)
        session.expect("Verdict: NO QUORUM: 1 of 3")
        leader.process.send_signal(signal.SIGCONT)
        session.expect("Verdict: DEGRADED: %s does not respond" % third.name)
        for member in leader, follower:
            member.catch_up()
        until(lambda: "removed" in self.etcdscope("run", endpoints(members[:2]), "--allow=admin", "-", lines="member remove " + removed)[1],
              every=1)
        session.expect(r"(?s)%s \(%s\) was removed.*Verdict: healthy: 2 of 2" % (third.name, removed))

    def test_a_learner_is_no_witness_of_a_quorum(self):
        first, second = voters = self.cluster(2, "--strict-reconfig-check=false")
        learner = Member(self, "m3", free_ports(2), "http", first.programs)
        first.ctl("member", "add", learner.name, "--learner", "--peer-urls=" + learner.peer_url)
        second.catch_up()  # the learner exits if the member that it asks does not list it
        learner.flags = ["--initial-cluster-state=existing",
                         "--initial-cluster=" + ",".join("%s=%s" % (m.name, m.peer_url) for m in (*voters, learner))]
        learner.start()
        learner.wait()
        session = self.connect([first, second, learner], "--plain")
        session.expect("Verdict: healthy: 3 of 3")
        end_process(second.process)
        session.expect("Verdict: NO QUORUM: 1 of 2 voters")
        end_process(first.process)
        session.expect("Verdict: UNKNOWN: only a learner")
        self.assertIn("UNKNOWN", self.pipe(learner, "show screen\n").splitlines()[0])

    def test_the_header_changes_while_a_command_waits(self):
        member = self.member()
        session = self.connect([member], terminal=True)
        session.expect("healthy")
        session.send(":wait 1h\r")
        session.expect("running")
        end_process(member.process)
        session.expect("UNKNOWN")

    def test_a_lease_that_is_kept_alive_shows_its_measured_ttl(self):
        member = self.member()
        member.client().call("Lease/LeaseGrant", {1: 60, 2: 1})
        member.ctl("put", "/held", "1", "--lease=1")
        session = self.connect([member], "--plain")
        session.repeat_until("show watch\n", r"~\d+ of 60 s  /held")

        def is_shown_as_renewed():
            member.ctl("lease", "keep-alive", "--once", "1")
            session.send("show watch\n")
            return re.search(r"~5\d of 60 s, renewed", session.text)
        until(is_shown_as_renewed, every=0.5)


class Logins(Case):
    """From 3.5.28 on, Status needs a login, and in some releases the root role."""

    def setUp(self):
        super().setUp()
        try:
            self.programs = programs("unstable")
        except Unavailable as reason:
            self.skipTest(str(reason))

    def enable_auth(self, member, *options):
        for line in ("put /app/a 1", "put /other 2", "user add root:pw", "user add app:pw", "role add app",
                     "role grant-permission app read /app/ --prefix", "user grant-role app app", "auth enable"):
            member.ctl(*options, *line.split())

    def test_a_certificate_whose_name_is_no_user(self):
        for name, issuer in (("ca", None), ("server", "ca"), ("client", "ca")):
            certificate(self.home, name, issuer)
        member = self.member("--cert-file=home/server.pem", "--key-file=home/server.key", "--trusted-ca-file=home/ca.pem",
                             "--client-cert-auth", scheme="https", programs=self.programs)
        tls = ["--%s=%s" % (option, self.home / name) for option, name in (("cacert", "ca.pem"), ("cert", "client.pem"), ("key", "client.key"))]
        self.enable_auth(member, *tls)
        self.assertRegex(self.pipe(member, "show screen\n", *tls, "--user=root:pw"), "(?s)healthy: 1 of 1.*/other +2")
        self.assertIn("give --user", self.pipe(member, "history /other\n", *tls))

    def test_a_user_who_may_read_one_prefix(self):
        first, second = self.cluster(2, programs=self.programs)
        self.enable_auth(first)
        self.assertEqual(self.etcdscope("run", endpoints([first]), "--user=app:pw", "-", lines="get /app/a\n"), (0, "/app/a\n1\n"))
        self.assertNotIn("revision 1", self.pipe(first, "show screen\n", "--user=app:pw"))
        session = self.connect([first], "--user=app:pw", "--prefix=/app/", "--plain")
        session.expect("Verdict: (UNKNOWN: Status needs the root role|healthy)")
        session.expect("Watching")
        first.ctl("--user=root:pw", "put", "/app/b", "3")
        session.expect("PUT /app/b 3")
        freeze_process(second.process)
        session.expect("Verdict: NO QUORUM")


class Reconnection(Case):
    def assert_all_seen(self, session, last):
        session.expect(r"(?m)^\S+  %d PUT" % last)
        self.assertEqual([int(revision) for revision in re.findall(r"(\d+) PUT", session.text)], list(range(2, last + 1)))

    def test_goaway_loses_no_change_and_repeats_no_write(self):
        member = self.member()
        nginx = Nginx(self, member, requests=10)
        session = self.connect([nginx], "--plain", "--allow=write", "--command-timeout=60s")
        session.expect("Watching")
        session.send("put a 1\n" * 100 + "put a 2 &\n" * 30)
        self.assert_all_seen(session, 131)
        self.assertEqual(member.status()["header"]["revision"], 131)
        self.assertGreater(nginx.connections(), 10)
        self.assertNotRegex(session.text, "Error|unknown|GAP")

    def test_a_silent_connection_is_replaced(self):
        member = self.member()
        relay = Relay(self, member)
        session = self.connect([relay], "--plain")
        session.expect("Watching")
        member.fill(["a"])
        session.expect("2 PUT")
        relay.stall_connections()
        member.fill(["b"])
        session.expect("Verdict: UNKNOWN: no member responds")
        self.assert_all_seen(session, 3)

    def test_a_silent_watch_is_opened_again(self):
        member = self.member()
        relay = LosingRelay(self, member, b"/dropped")
        session = self.connect([relay], "--plain")
        session.expect("Watching")
        member.fill(["/dropped"])
        member.fill(["/later"])
        self.assert_all_seen(session, 3)
        self.assertTrue(relay.lost)

    def test_a_write_on_a_silent_connection_is_not_repeated(self):
        member = self.member()
        relay = Relay(self, member)
        session = self.connect([relay], "--plain", "--allow=write", terminal=True)
        session.expect("Watching")
        relay.stall_connections()
        session.send("put a 1 --command-timeout=9s\n")
        session.expect("outcome is unknown|was not sent")
        until(lambda: relay.connections > 1, "a new connection")
        self.assertEqual(member.status()["header"]["revision"], 1)

    def test_a_quiet_prefix_has_no_gap_after_a_compaction(self):
        """3.4.23 cannot report progress safely, so the keys are listed again."""
        for series, expected in ("3.5", "Watching at m1 from revision 7"), ("3.4", "keys at revision 6 are those of revision 2"):
            with self.subTest(series):
                member = self.member(programs=programs(series))
                member.fill(["/quiet/a"])
                relay = Relay(self, member)
                session = self.connect([relay], "--plain", "--prefix=/quiet/")
                session.expect("Watching")
                for _ in range(4):
                    member.fill(["/busy"])
                member.ctl("compact", "6")
                if series == "3.5":
                    until(lambda: session.send("deleted\n") or "revisions 2 to 6" in session.text, every=0.5)
                relay.refuses = True
                session.expect("does not respond")
                relay.refuses = False
                session.expect(expected)
                time.sleep(0.3)
                self.assertNotIn("GAP", session.text)


if __name__ == "__main__":
    main()
