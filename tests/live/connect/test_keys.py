"""Keys are listed without values, prefixes on demand, and older versions when a command needs them."""

import re
import signal

from harness import Case, Session, end_process, endpoints
from certificates import certificate
from proxies import DelayingRelay, Relay
from realetcd import Unavailable, programs
from served import main
from wire import encode

KEYS_ONLY, SERIALIZABLE_COUNT = encode({8: 1}), encode({7: 1, 9: 1})  # fields of a RangeRequest


class LeaseOmittingRelay(Relay):
    """Acts as a member of etcd 3.7.1, whose keys-only Range omits leases (etcd issue 22209)."""

    LEASE, omitted = 0x1234, 0

    def alter(self, data):
        listed = encode({4: 1, 6: self.LEASE})  # a KeyValue's version and lease, with no value between them
        self.omitted += data.count(listed)
        return data.replace(listed, encode({4: 1, 15: self.LEASE}))  # an unknown field keeps the length


class Listing(Case):
    def test_large_values_are_fetched_only_when_shown(self):
        member = self.member()
        member.fill(["/roles/%02d" % i for i in range(40)], "small")
        for i in range(40):
            member.fill(["/values/%02d" % i], "x" * 500000)
        relay = Relay(self, member)
        self.assertRegex(self.pipe(relay, "show store\n"), "/roles/ +40 keys.*\n.*/values/ +40 keys")
        self.assertLess(relay.received, 100000)
        self.assertRegex(self.pipe(relay, "show store\n", "--prefix=/values/"), "00 +xxx")
        self.assertLess(relay.received, 4000000)

    def test_a_large_store_is_listed_by_prefix(self):
        member = self.member()
        member.fill(["/a/%05d" % i for i in range(20000)] + ["/b/x/%03d" % i for i in range(300)] + ["/c/1", "/c/2", "/d"], "early")
        relay = Relay(self, member)
        text = self.pipe(relay, "show store\ndel /a/001 --prefix\nput /b/y 1\nput /b/x/000 1\ndel /c/1\nput /e late\nshow store\n", "--allow=write")
        before, after = ([" ".join(line) for line in re.findall(r"(/[a-e]\S*) +(\w+)", part)] for part in text.split("OK\n", 1))
        self.assertEqual(before, ["/a/ 20000", "/b/ 300", "/c/ 2", "/d early"])
        self.assertEqual(after, ["/a/ 19900", "/b/ 301", "/c/2 early", "/d early", "/e late"])
        self.assertLess(relay.received, 50000)

    def test_a_prefix_is_opened_and_a_value_shown(self):
        member = self.member()
        member.fill(["/a/%05d" % i for i in range(20001)])
        member.fill(["/b/%03d" % i for i in range(100)], "first line\n" + "x" * 200 + "\nlastline")
        session = self.connect([member], terminal=True)
        session.expect("100 keys")
        session.send(":zoom store\rj\r")
        session.expect("first")
        session.send("j\r")
        session.expect("lastline")


class Past(Case):
    def test_history_reaches_the_versions_that_the_cluster_has(self):
        writes = "put a 1\nput a 2\nput b 1\ndel a\nput a 3\nput a 4\ndel b\n"
        for series in "3.4", "3.5":
            try:
                member = self.member(programs=programs(series))
            except Unavailable as reason:
                self.skipTest(str(reason))
            for lines in writes, "compact 4\n":
                self.pipe(member, lines, "--allow=admin")
                script = writes if lines == writes else writes + lines
                for key in "ab":
                    with self.subTest(series=series, key=key, compacted=script != writes):
                        simulated = self.etcdscope("run", "-", lines=script + "history %s\n" % key)[1]
                        changes = re.compile(r"(?m)^ +\d+ +(?:put|del) .*")
                        self.assertTrue(changes.search(simulated))
                        self.assertEqual(changes.findall(self.pipe(member, "history %s\n" % key)), changes.findall(simulated))

    def test_history_crosses_deletions_in_a_large_database(self):
        member = self.member("--max-txn-ops=50")
        self.pipe(member, "put a 1\ndel a\n" + "put b 1\n" * 150 + "put a 2\ndel a\n", "--allow=write")
        for i in range(34):
            member.fill(["large"], "x" * 2**20)
        relay = Relay(self, member)
        changes = re.compile(r"(?m)^ +(\d+) +((?:put|del) .*)")
        written = [("2", "put a 1"), ("3", "del a"), ("154", "put a 2"), ("155", "del a")]
        before = member.status()["raftIndex"]
        self.assertEqual(changes.findall(self.pipe(relay, "history a\n")), written)
        self.assertEqual(changes.findall(self.pipe(relay, "history a --since=3\n")), written[1:])
        self.assertLess(relay.received, 100000)
        self.assertEqual(member.status()["raftIndex"], before)

    def test_earlier_values_are_fetched_until_they_are_compacted(self):
        member = self.member()
        member.fill(["a", "b"], "early")
        text = self.pipe(member, 'del a\nput b late\ndeleted\ndiff 2 4\nhistory "" --prefix\ncompact 4\ndeleted\ndiff 4 2 --script\n', "--allow=admin")
        fetched, compacted = text.split("compacted revision 4")
        self.assertEqual(fetched.count("early"), 5, text)
        self.assertRegex(compacted, "(?s)value was not observed.*could not be fetched.*diff --script needs")

    def test_a_lease_that_the_listing_omits(self):
        member = self.member()
        client, relay = member.client(), LeaseOmittingRelay(self, member)
        client.call("Lease/LeaseGrant", {1: 3000, 2: relay.LEASE})
        for key, value in ("/lock", "me"), ("/unchanged", "v"), ("/leader", "old"), ("/leader", "new"):
            client.call("KV/Put", {1: key, 2: value, 3: relay.LEASE})
        client.call("KV/DeleteRange", {1: "/lock"})
        lines = "diff end 4 --script\ndiff 4 end --script\nhistory / --prefix\nhistory /lock\ndeleted -w json\ndiff end 4 -w json\n"
        text = self.pipe(relay, lines, "--rev=4")
        self.assertEqual(relay.omitted, 3)
        self.assertNotIn('"/lock" "me"', text)
        self.assertIn('put --ignore-lease -- "/leader" "old"', text)
        self.assertIn("put /unchanged v --lease=1234", text)
        self.assertEqual(text, self.pipe(member, lines, "--rev=4"))

    def test_the_observed_revisions_begin_before_the_first_write(self):
        member = self.member()
        member.fill(["a"], "early")
        relay = DelayingRelay(self, member, SERIALIZABLE_COUNT)
        self.assertRegex(self.pipe(relay, "del a\ndeleted\n", "--allow=write"), "(?s)early.*observed revisions 2 to 3")
        self.assertTrue(relay.has_delayed.is_set())

    def test_ctrl_c_drops_a_write_that_waits_for_the_first_revision(self):
        member = self.member()
        relay = DelayingRelay(self, member, SERIALIZABLE_COUNT, seconds=3600)
        session = self.connect([relay], "--allow=write")
        session.send("lease list\nput a 1\n")
        session.expect("found 0 leases")
        session.process.send_signal(signal.SIGINT)
        self.assertEqual((session.exit_status(), member.requests("Put")), (128 + signal.SIGINT, 0))

    def test_a_compaction_does_not_overtake_the_listing(self):
        member = self.member()
        member.fill(["a"])
        relay = DelayingRelay(self, member, KEYS_ONLY)
        text = self.pipe(relay, "put b 1\nput b 2\ncompact 4\ndiff 2 4\n", "--allow=admin")
        self.assertRegex(text, "(?s)added +put b 2.*observed revisions 2 to 4")
        self.assertTrue(relay.has_delayed.is_set())

    def test_hide_values(self):
        member = self.member()
        member.fill(["/app/password"], "hunter2")
        lines = ("show screen\nget / --prefix\nwatch /app/ --prefix --prev-kv\nput /app/password hunter3 --prev-kv\nshow screen\n"
                 "txn\n\nget /app/password\n\nend\nhistory /app/password --patch\ndiff 2 3\ndel /app/password --prev-kv\ndeleted\nexport a.txt\n")
        text = self.pipe(member, lines, "--hide-values", "--allow=write", "--plain")
        self.assertGreater(text.count("(hidden, 7 B"), 6, text)
        self.assertNotIn("hunter", text + (self.home / "a.txt").read_text())
        self.assertIn("without --hide-values", self.pipe(member, "put a 1\ndiff start end --script\n", "--hide-values", "--allow=write"))

    def test_a_masked_password_is_never_drawn(self):
        """Curses may write a word in parts, so this searches for one letter that only the passwords have."""
        session = self.connect([self.member()], "--allow=admin", terminal=True)
        session.expect("REAL CLUSTER")
        for line, again, result in (("user add kim", "oneΩ", "alone"), ("user add kim", "oneΩ", "created"),
                                    ("user passwd kim", "twoΩ", "different")):
            for keys, shown in (":\x15%s\r" % line, "password:"), ("oneΩ\r", "again:"), (again + "\r", result):
                session.send(keys)
                session.expect(shown)
        self.assertNotIn("Ω".encode().decode("latin-1"), session.text)


class Questions(Case):
    def test_a_question_says_what_is_lost(self):
        first, second = members = self.cluster(2)
        first.client().call("Lease/LeaseGrant", {1: 3600, 2: 1})
        for key in "ab":
            first.ctl("put", key, "1", "--lease=1")
        second.catch_up()
        session = self.connect(members, "--allow=admin", "--plain", terminal=True)
        for line, expected in (("lease revoke 1", "ends lease 0+1 and deletes its 2 keys"), ("compact 2", "history before revision 2"),
                               ("defrag", r"on m1 \(.*B\), then m2"), ("defrag --endpoints=m2", r"on m2 \(\d+ kB\)\."),
                               ("member remove m2", r"member %x \(m2\).*quorum is then 1 of 1" % second.status()["header"]["member_id"])):
            session.send(line + "\n")
            session.expect(expected + r".*Not sent.*\n")
            session.expect("ADMIN> ")
        self.assertEqual(first.status()["header"]["revision"], 3)

    def test_a_range_that_has_grown_is_confirmed_again(self):
        member = self.member()
        member.fill(["a1"])
        session = self.connect([member], "--allow=write", "--plain", terminal=True)
        session.send("del a --prefix\n")
        session.expect("range of 1 key")
        member.fill(["a2", "a3"])
        session.send("del a --prefix\n")
        session.expect("have changed.*range of 3 keys")
        self.assertEqual(member.status()["header"]["revision"], 3)
        session.send("del a --prefix\n")
        session.expect("4 DELETE a3")

    def test_a_script_asks_again_if_a_range_has_grown_or_cannot_be_counted(self):
        member, script = self.member(), self.home / "a.scope"
        member.fill(["a1"])
        script.write_text("del a --prefix\n")
        for change, expected, answer, status, left in (
                (lambda: member.fill(["a2"]), "range of 2 keys", "yes", 0, []),
                (lambda: member.fill(["a3"]), "range of 1 key", "no", 2, ["a3"])):
            session = Session(self, ["run", endpoints([member]), "--allow=write", script], terminal=True)
            session.expect("Type yes")
            change()
            session.send("yes\n")
            session.expect("(?s)have changed.*%s.*Type yes" % expected)
            session.send(answer + "\n")
            self.assertEqual((session.exit_status(), member.ctl("get", "a", "--prefix", "--keys-only").split()), (status, left))
        for line in ("user add root:pw", "user add app:pw", "role add app", "role grant-permission app readwrite a --prefix",
                     "user grant-role app app", "auth enable"):
            member.ctl(*line.split())
        session = Session(self, ["run", endpoints([member]), "--allow=write", "--user=app:pw", script], terminal=True)
        session.expect("(?s)range of 1 key.*Type yes")
        member.ctl(*"--user=root:pw role grant-permission app write a --prefix".split())
        session.send("yes\n")
        session.expect("(?s)could not be counted.*Type yes")


class Flags(Case):
    def test_repeated_endpoints_and_the_command_timeout(self):
        first, second = self.cluster(2)
        text = self.pipe(first, "endpoint status\n", endpoints([second]))
        self.assertEqual(re.findall("(?m)^http[^,]*", text), [first.url, second.url])
        end_process(second.process)
        session = self.connect([first], "--allow=write", "--command-timeout=1h", "--plain", terminal=True)
        session.send("put a 1 --command-timeout=100ms\n")
        session.expect("deadline exceeded")
        self.assertIn("deadline exceeded", self.pipe(first, "get a\n", "--command-timeout=100ms"))

    def test_a_unix_socket(self):
        self.member("--listen-client-urls=unix://etcd.sock:0")  # etcd requires HOST:PORT as the name
        address = "--endpoints=unix://%s/etcd.sock:0" % self.directory
        self.assertRegex(self.etcdscope("connect", address, "--allow=write", lines="put a 1\nshow screen\n")[1], "(?s)healthy.*a +1")
        self.assertEqual(self.etcdscope("run", "--endpoints=unix://../etcd.sock:0", "-", lines="get a\n"), (0, "a\n1\n"))
        self.assertIn("No such file", self.etcdscope("connect", address + ".missing")[1])
        self.assertEqual(self.etcdscope("connect", address + "x" * 110)[0], 2)

    def test_a_unix_socket_with_tls(self):
        for name, issuer in (("ca", None), ("server", "ca")):
            certificate(self.home, name, issuer)
        self.member("--listen-client-urls=unixs://localhost:0,unixs://other:0", "--cert-file=home/server.pem", "--key-file=home/server.key")
        for name, expected in (("localhost", "healthy"), ("other", "not valid for the host name other")):
            address = "--endpoints=unixs://%s/%s:0" % (self.directory, name)
            self.assertIn(expected, self.etcdscope("connect", address, "--cacert=ca.pem", lines="show screen\n")[1])

    def test_tls_variables(self):
        member = self.member()
        self.environment["ETCDCTL_INSECURE_SKIP_TLS_VERIFY"] = "true"
        address = "--endpoints=127.0.0.1:%d" % member.port
        self.assertIn("the scheme is http://", self.etcdscope("connect", address)[1])
        self.assertEqual(self.etcdscope("run", address, "-", lines="get a\n"), (0, ""))
        self.assertIn("the scheme is http://", self.etcdscope("run", address, "--insecure-transport=false", "-", lines="get a\n")[1])


if __name__ == "__main__":
    main()
