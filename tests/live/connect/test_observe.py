"""What `connect` observes, also while members fail, and how it explains a failed connection."""

import json
import re
import shutil
import signal
import threading
import time

from harness import Case, end_process, endpoints, freeze_process, until
from certificates import certificate, expire, extensions
from served import main
from wire import encode


class Failures(Case):
    def write_until(self, done, member):
        client = member.client()
        while not done.wait(0.02):
            client.start("KV/Put", {1: "k", 2: str(time.monotonic_ns())}, **{"grpc-timeout": "500m"}).status()

    def test_no_change_is_missed_across_a_freeze_and_a_leader_kill(self):
        members = self.cluster(3)
        session = self.connect(members, "--plain")
        watched = members[int(session.expect(r"Watching at m(\d)")[1]) - 1]
        survivor = next(m for m in members if m is not watched)
        watched.lead(members)
        done = threading.Event()
        writer = threading.Thread(target=self.write_until, args=(done, survivor))
        writer.start()
        self.addCleanup(done.set)
        session.expect("PUT")
        freeze_process(watched.process)
        survivor.catch_up()
        session.expect(r"(?s)Watching at (?!%s).*PUT" % watched.name)
        watched.process.send_signal(signal.SIGCONT)
        session.expect(watched.name + " follows")
        watched.lead(members)
        end_process(watched.process)
        survivor.catch_up()  # a PUT in the session may be older than the kill, so it proves no new leader
        session.expect(r"(?s)%s does not respond.*PUT" % watched.name)
        done.set()
        writer.join()
        survivor.ctl("put", "k", "last")
        last, client = int(session.expect(r"(\d+) PUT k last")[1]), survivor.client()
        history = [(str(revision), client.call("KV/Range", {1: "k", 4: revision})[2, 5].decode()) for revision in range(2, last + 1)]
        self.assertEqual(re.findall(r"(\d+) PUT k (\w+)", session.text), history)

    def test_lost_quorum_and_its_return(self):
        first, second = self.cluster(2)
        session = self.connect([first], "--plain")
        session.expect("Watching")
        end_process(second.process)
        session.expect("m1 has no leader")
        status, text = self.etcdscope("connect", endpoints([first]), "--user=root:pw", lines="endpoint status\n")
        self.assertEqual(status, 1)
        self.assertRegex(text, "(?s)^http:.*not logged in: the login needs a quorum")
        second.start()
        session.expect("Watching")
        first.catch_up()
        first.ctl("put", "a", "1")
        session.expect("2 PUT a 1")

    def test_a_compacted_watch_shows_the_gap(self):
        member = self.member()
        session = self.connect([member], "--plain")
        session.expect("Watching")
        freeze_process(session.process)
        end_process(member.process)
        member.start()
        member.wait()
        for value in "123":
            member.ctl("put", "a", value)
        member.ctl("compact", "4")
        session.process.send_signal(signal.SIGCONT)
        session.expect("GAP: revisions 2 to 4 were not seen.\n.*Loaded 1 key at revision 4")

    def test_a_revision_that_went_back(self):
        member = self.member()
        member.fill(["a"])
        session = self.connect([member], "--plain")
        session.expect("Watching")
        end_process(member.process)
        shutil.rmtree(member.data)
        member.start()
        session.expect("revision went back.*\n.*Loaded 0 keys at revision 1")


class Store(Case):
    def test_history_equals_that_of_the_simulator(self):
        lines = "put a 1\nput b 1\nput a 2\ndel b\nhistory a\ndiff 3 5\ndeleted\n"
        text = self.pipe(self.member(), lines, "--allow=write", "--rev=1")
        self.assertEqual(re.sub(".*note: observed.*\n", "", text), self.etcdscope("run", "-", lines=lines)[1])

    def test_the_past_keeps_its_values(self):
        member = self.member()
        member.fill(["a"], "old")
        text = self.pipe(member, "show store\nwait 3\nput a new\nshow store\nback 1\nshow store\n", "--allow=write")
        self.assertEqual(re.findall("old|new", text), ["old", "new", "old"])

    def test_the_screen_shows_leases_and_decodes_objects(self):
        member = self.member()
        config_map = encode({1: {1: "v1", 2: "ConfigMap"}, 2: {1: {1: "app"}, 2: {1: "mode", 2: "blue"}}})
        member.fill(["/registry/configmaps/default/app"], b"k8s\0" + config_map)
        member.ctl("lease", "grant", "600")
        session = self.connect([member], terminal=True)
        until(lambda: "ConfigMap" in session.text and "of 600" in session.text)
        session.send(":zoom store\r\r")
        session.expect("blue")

    def test_only_a_small_store_is_listed(self):
        member = self.member()
        member.fill(["k%05d" % i for i in range(20001)])
        self.assertRegex(self.pipe(member, "show store\n"), r"^ \d{1,3} of 20001 keys")
        self.assertRegex(self.pipe(member, "show store\n", "--prefix=k1"), "^ 10000 keys in k1")


class Connecting(Case):
    def test_tls_errors_name_their_cause(self):
        for name, issuer in (("ca", None), ("other", None), ("server", "ca"), ("client", "ca")):
            certificate(self.home, name, issuer)
        member = self.member("--cert-file=home/server.pem", "--key-file=home/server.key", "--trusted-ca-file=home/ca.pem",
                             "--client-cert-auth", scheme="https")
        valid = ["--cacert=ca.pem", "--cert=client.pem", "--key=client.key"]
        for url, options, expected in (
                (member.url, valid, "found 0 leases"),
                (member.url.replace("127.0.0.1", "127.1"), valid, "not valid for the host name"),
                (member.url, valid[:1], "client certificate"),
                (member.url, ["--insecure-skip-tls-verify"], "client certificate"),
                (member.url, valid + ["--cert=other.pem", "--key=other.key"], "client certificate"),
                (member.url, valid + ["--cacert=other.pem"], "--cacert must name the CA"),
                (member.url.replace("https", "http"), [], "the scheme is https://"),
                (self.member().url.replace("http", "https"), valid, "the scheme is http://")):
            with self.subTest(expected):
                self.assertIn(expected, self.etcdscope("connect", "--endpoints=" + url, *options, lines="lease list\n")[1])

    def tls_member(self):
        """It reads server.pem and server.key again for each handshake with a host name."""
        for name, issuer in (("ca", None), ("server", "ca")):
            certificate(self.home, name, issuer)
        return self.member("--cert-file=home/server.pem", "--key-file=home/server.key", scheme="https")

    def check_advice(self, member, option, reason, advice):
        text = self.etcdscope("connect", "--endpoints=https://localhost:%d" % member.port, option, lines="lease list\n")[1]
        self.assertRegex(text, reason)
        self.assertEqual(re.findall("--cacert|--cert|http://", text)[:1], advice, text)

    def test_cacert_is_blamed_only_for_an_untrusted_chain(self):
        member = self.tls_member()
        certificate(self.home, "other")
        certificate(self.home, "namesake", None, "-subj", "/CN=ca")
        for issuer, chain, usage, reason, advice in (
                ("ca", [], "extendedKeyUsage=clientAuth", "certificate purpose", []),
                ("ca", [], "1.2.3.4=critical,ASN1:NULL", "critical extension", []),
                (None, [], "", "self-signed certificate", ["--cacert"]),
                ("other", [], "", "local issuer", ["--cacert"]),
                ("other", ["other"], "", "in certificate chain", ["--cacert"]),
                ("namesake", [], "authorityKeyIdentifier=none", "signature failure", ["--cacert"])):
            with self.subTest(reason):
                certificate(self.home, "server", issuer, *extensions(usage))
                (self.home / "server.pem").write_text("".join((self.home / (name + ".pem")).read_text() for name in ["server", *chain]))
                self.check_advice(member, "--cacert=ca.pem", reason, advice)
        certificate(self.home, "server", "ca")
        expire(self.home, "server", "ca")
        self.check_advice(member, "--cacert=ca.pem", "has expired", [])

    def test_an_alert_is_not_blamed_on_the_scheme(self):
        member = self.tls_member()
        (self.home / "server.key").unlink()
        for option in "--cacert=ca.pem", "--insecure-skip-tls-verify":
            self.check_advice(member, option, "alert internal error", [])

    def test_each_new_cause_of_a_silence_is_reported_once(self):
        for name, issuer in (("ca", None), ("other", None), ("server", "ca"), ("renewed", "other")):
            certificate(self.home, name, issuer)
        member = self.member("--cert-file=home/server.pem", "--key-file=home/server.key", scheme="https")
        session = self.connect([member], "--plain", "--cacert=ca.pem")
        session.expect("Verdict: healthy")
        end_process(member.process)
        session.expect("m1 does not respond: Connection refused")
        member.flags += ["--cert-file=home/renewed.pem", "--key-file=home/renewed.key"]
        member.start()
        session.expect("m1 does not respond: .*--cacert must name the CA")
        attempts = member.log.read_text().count("rejected connection")
        until(lambda: member.log.read_text().count("rejected connection") >= attempts + 2, "two more attempts")
        self.assertEqual(session.text.count("--cacert must name the CA"), 1, session.text)

    def test_a_filter_does_not_hide_an_error(self):
        member = self.member()
        for line in ("put /app/web 1", "put /other/a 1", "user add root:pw", "user add bob:pw", "role add app",
                     "role grant-permission app read /app/ --prefix", "user grant-role bob app", "auth enable"):
            member.ctl(*line.split())
        options = "--user=bob:pw", "--prefix=/app/"
        self.assertEqual(self.pipe(member, "get /app/ --prefix | wc -l\n", *options), "2\n")
        for lines, error in (("get /other/ --prefix --keys-only | wc -l", "permission denied"),
                             ("get /other/ --prefix | grep web", "permission denied"),
                             ("get /other/a | grep web &\nwait 1", "permission denied"),
                             ("user list | head -n 0", "permission denied"),
                             ("endpoint hashkv --rev=99 | grep -c web", "Failed to get the hash"),
                             ("get /app/web --bogus | wc -l", "unknown flag"),
                             ("diff 98 99 | wc -l", "outside the observed range")):
            with self.subTest(lines):
                self.assertIn(error, self.pipe(member, lines + "\n", *options))

    def test_filters_read_what_etcdctl_prints(self):
        member = self.member()
        member.ctl("put", "/a", "é")
        self.assertEqual(self.pipe(member, "get /a | grep -c '^.$'\n"), "1\n")
        self.assertEqual(self.pipe(member, "watch /a --rev=1 | grep -A1 ^PUT\nwait 1\n"), "PUT\n/a\n")
        header = json.loads(member.ctl("get", "/a", "-w", "json"))["header"]
        event = json.loads(self.pipe(member, "watch /a --rev=1 -w json | grep mod_revision\nwait 1\n"))
        self.assertEqual(event["Header"], header)

    def test_input_that_ends_before_the_login(self):
        member = self.member("--bcrypt-cost=11")  # the login takes longer than the other requests
        member.ctl("user", "add", "root:pw")
        member.ctl("auth", "enable")
        for mode, lines in ((["connect"], ""), (["connect"], "quit\n"), (["run", "-"], "wait 1ms\n")):
            with self.subTest(mode=mode, lines=lines):
                status, text = self.etcdscope(*mode, endpoints([member]), "--user=root:wrong", lines=lines)
                self.assertEqual((status, text.count("check --user and --password")), (1, 1), text)
        self.assertEqual(self.etcdscope("connect", endpoints([member]), "--user=root:pw"), (0, ""))

    def test_logins_permissions_and_an_expired_token(self):
        member = self.member("--auth-token-ttl=2")
        for line in ("user add root:pw", "user add bob:pw", "role add app", "role grant-permission app readwrite /app/ --prefix",
                     "user grant-role bob app", "auth enable"):
            member.ctl(*line.split())
        self.assertIn("give --user", self.pipe(member, "history a\n"))
        self.assertIn("give a --prefix", self.pipe(member, "history a\n", "--user=bob:pw"))
        lines = "wait 4\nput /app/a 1\nwait 4\nwatch /app/a\nget /app/a -w fields\n"
        text = self.etcdscope("run", endpoints([member]), "--user=bob:pw", "--allow=write", "-", lines=lines)[1]
        self.assertRegex(text, '(?s)^OK\nwatch w1 created\n"ClusterID".*"Version" : 1\n')


if __name__ == "__main__":
    main()
