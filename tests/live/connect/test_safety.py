"""The rules under SAFETY in etcdscope-connect(1)."""

import pathlib
import random
import re
import signal
import string

from harness import Case, Session, endpoints, free_ports, freeze_process, until
from served import main

SECRET = "/registry/secrets/default/db"


def examples():
    """The example of every command that has one, except those that end the session or name a host."""
    sources = "".join(path.read_text() for path in sorted(pathlib.Path("src").rglob("*.c")))
    found = [text.encode().decode("unicode_escape") for text in re.findall(r'\.example =\s+"(.*)",', sources)]
    return [line for line in found if not re.match(r"quit|wait|.*://", line)]


def state_of(member):
    status = member.status()
    return (status["header"], status["leader"], member.ctl("endpoint", "hashkv"), member.ctl("lease", "list"), member.ctl("member", "list"),
            member.ctl("user", "list"), member.ctl("role", "list"))


class ReadOnly(Case):
    def setUp(self):
        super().setUp()
        self.etcd = self.member()
        self.etcd.fill(["/registry/pods/default/web-%d" % i for i in range(5)])
        self.etcd.client().call("Lease/LeaseGrant", {1: 3600, 2: 1})

    def test_no_command_changes_anything(self):
        before, lines = state_of(self.etcd), examples()
        self.assertGreater(len(lines), 100)
        for line in lines:
            status, text = self.etcdscope("connect", endpoints([self.etcd]), lines="lease list\n" + line)
            self.assertIn(status, (0, 1, 2), line)
            self.assertIn("found 1 leases", text)
        self.assertEqual(state_of(self.etcd), before)

    def test_a_refusal_names_the_option_and_the_session_continues(self):
        text = self.pipe(self.etcd, "txn\n\nget a\n\nput a 1\nend\nlease keep-alive 1\ndefrag\nlease list\n")
        self.assertRegex(text, "txn needs --allow=write.*\n.*keep-alive needs --allow=write.*\n.*defrag needs --allow=admin.*\nfound 1 leases")

    def test_random_keys_add_no_raft_entry(self):
        before, generator = self.etcd.status()["raftIndex"], random.Random(1)
        keys = list((string.ascii_letters + string.digits).replace("q", "") + " []+-=.?:\t\r\x7f")
        keys += ["\x1bOA", "\x1bOB", "\x1bOC", "\x1bOD", "\x15leave\r"] * 4 + [":\x15put a 1\r", ":\x15del / --prefix\r"]
        session = self.connect([self.etcd], terminal=True)
        session.expect("REAL CLUSTER")
        for _ in range(10000):
            session.send(generator.choice(keys))
        session.send("::\x15quit\r")
        self.assertEqual(session.exit_status(), 0)
        self.assertEqual(self.etcd.status()["raftIndex"], before)


class Writes(Case):
    def typed(self, member, lines):
        """Unlike a pipe, a terminal continues after an error."""
        session = self.connect([member], "--allow=write", "--plain", terminal=True)
        session.send(lines + "continue\nlease list\n")
        session.expect(r"found \d+ leases")
        return session.text

    def test_a_pipe_ends_at_its_first_failure(self):
        member = self.member()
        for line, expected in (("put a 1 --lease=9", 1), ("put a 1 --bogus", 1), ("putt a 1", 2), ("defrag", 2),
                               ("etcdctl put a 1 --lease=9; etcdctl get a", 1)):
            with self.subTest(line):
                status, text = self.etcdscope("connect", endpoints([member]), "--allow=write", lines=line + "\nput b 1\n")
                self.assertEqual(status, expected, text)
                self.assertIn("remaining lines were not run", text)
        self.assertEqual(self.etcdscope("connect", endpoints([member]), "--allow=write", lines="put a 1 --lease=9 &\n")[0], 1)
        self.assertEqual(member.status()["header"]["revision"], 1)

    def test_each_write_arrives_once_and_none_from_the_past(self):
        member = self.member()
        text = self.typed(member, "put a 1\nput a 2\ngoto start\nexport a.svg\nplay\nback\ncontinue\nput a 3\nback\nput a 4\nexport a.cast\n")
        self.assertIn("the screen shows the past", text)
        self.assertEqual(member.status()["header"]["revision"], 4)

    def test_a_write_that_times_out_is_not_repeated(self):
        """etcd's own client would retry this grant."""
        first, second = self.cluster(2)
        freeze_process(second.process)
        self.assertIn("outcome is unknown", self.pipe(first, "lease grant 60 --command-timeout=30s\n", "--allow=write"))
        self.assertEqual(first.requests("LeaseGrant"), 1)

    def test_a_conditional_write_tests_the_command_before_it(self):
        member = self.member()
        lines = [f"get a --rev=99; {succeeds} || put a 1" for succeeds in ("goto end", "why", "help put")]
        lines += [f"get a; {fails} && put a 1" for fails in ("get a --rev=99", "put", "history a --bad", "jobs x")]
        for line in lines:
            self.pipe(member, line + "\n", "--allow=write")
            self.assertEqual(member.requests("Put"), 0, line)
        self.pipe(member, "put || put b 1\n", "--allow=write")
        self.assertEqual(member.requests("Put"), 1)

    def test_ctrl_c_drops_the_rest_of_a_paste(self):
        member = self.member()
        session = self.connect([member], "--allow=write", terminal=True)
        session.expect("REAL CLUSTER")
        session.send(":\x1b[200~etcdctl put a 1 && sleep 3600\nput b 1\n\x1b[201~\r")
        until(lambda: member.status()["header"]["revision"] == 2)
        session.process.send_signal(signal.SIGINT)
        session.send("quit\r")
        self.assertEqual(session.exit_status(), 0)
        self.assertEqual(member.status()["header"]["revision"], 2)

    def test_a_terminal_confirms_a_ranged_delete(self):
        member = self.member()
        member.fill(["a1", "a2", "b"])
        session = self.connect([member], "--allow=write", "--plain", terminal=True)
        session.send("del a --prefix\n")
        session.expect("range of 2 keys")
        self.assertEqual(member.status()["header"]["revision"], 2)
        session.send("del a --prefix\n")
        session.expect("3 DELETE a2")

    def test_a_paste_neither_confirms_itself_nor_continues(self):
        member = self.member()
        member.fill(["a1"])
        session = self.connect([member], "--allow=write", terminal=True)
        session.expect("REAL CLUSTER")
        session.send(":\x1b[200~del a --prefix\ndel a --prefix\nput b 1\n\x1b[201~\r")
        session.expect("confirmation")
        self.assertEqual(member.status()["header"]["revision"], 2)
        session.send("del a --prefix\r")
        session.expect("alone")
        session.send("del a --prefix\r")
        until(lambda: member.status()["header"]["revision"] == 3)

    def test_a_failure_is_shown_after_a_later_command(self):
        member = self.member()
        for keys, expected in (("put m 1 --lease=1234; put n 1\r", "`put`: Error: etcdserver: requested lease not found"),
                               ("\x1b[200~lease revoke 1 x\nlease list\n\x1b[201~", "`lease revoke`: Error"),
                               ("get a --rev=999 | wc -l; get a\r", "`get`: Error: .*future revision")):
            session = self.connect([member], "--allow=write", terminal=True)
            session.expect("REAL CLUSTER")
            session.send(":" + keys)
            session.expect(expected)

    def test_no_line_of_a_pasted_transcript_becomes_a_password(self):
        member = self.member()
        session = self.connect([member], "--allow=admin", terminal=True)
        session.expect("REAL CLUSTER")
        transcript = "$ etcdctl put a 1\n$ etcdctl user add bo --interactive=false\nUser bo created\n$ etcdctl put b 1\n"
        session.send(f":\x1b[200~{transcript}\x1b[201~")
        session.expect("separately")
        session.send("quit\r")
        session.exit_status()
        self.assertEqual((member.ctl("user", "list") + member.ctl("get", "a", "z")).split(), [])

    def test_a_terminal_confirms_a_script_before_its_first_line(self):
        member, script = self.member(), self.home / "a.scope"
        member.fill(["a1", "a2"])
        script.write_text("put b 1\ndel a --prefix\ncompact 2\n")
        for answer, status, revision in (("no", 2, 2), ("yes", 0, 4)):
            session = Session(self, ["run", endpoints([member]), "--allow=admin", script], terminal=True)
            session.expect("(?s):2: .* 2 keys.*:3: compaction.*Type yes")
            session.send(answer + "\n")
            self.assertEqual((session.exit_status(), member.status()["header"]["revision"]), (status, revision))

    def test_the_past_is_not_shown_during_a_keep_alive(self):
        member = self.member()
        member.client().call("Lease/LeaseGrant", {1: 3600, 2: 1})
        text = self.typed(member, "lease keep-alive 1 &\nwait 200ms\nback\ninterrupt r1\nback\nput a 1\n")
        self.assertRegex(text, "(?s)cannot show the past.*interrupt r1.*the screen shows the past")


class Endpoints(Case):
    def test_a_line_for_another_target_is_not_sent(self):
        member = self.member()
        for line in ("put a 1 --endpoints=127.0.0.1:%d" % free_ports(1)[0], "put a 1 --endpoints=m1,m2", "put a 1 -d staging.invalid",
                     "ETCDCTL_ENDPOINTS=m2 etcdctl put a 1", "ssh staging.invalid etcdctl put a 1", "sudo docker exec e etcdctl put a 1",
                     "kubectl exec e -- etcdctl put a 1", "defrag --data-dir=S1.etcd"):
            with self.subTest(line):
                options = (endpoints([member]), "--allow=admin")
                status, text = self.etcdscope("run", *options, "-", lines="put b 1\n%s\n" % line)
                self.assertEqual((status, text[:4]), (2, "-:2:"), text)
                self.assertEqual(self.etcdscope("connect", *options, lines=line)[0], 2)
        self.assertEqual(member.status()["header"]["revision"], 1)
        lines = "put a 1 --endpoints=m1,%s\n" % member.url
        self.assertEqual(self.etcdscope("run", endpoints([member]), "--allow=write", "-", lines=lines), (0, "OK\n"))

    def test_members_that_advertise_one_url_keep_their_names(self):
        members = self.cluster(2, "--strict-reconfig-check=false")
        first, last = sorted(members, key=lambda member: member.status()["header"]["member_id"])
        last.process.terminate()
        last.process.wait()
        last.flags.append("--advertise-client-urls=" + first.url)
        last.start()
        last.wait()
        first.lead(members)  # a leader that removes itself may stop before the other learns of the commit
        until(lambda: first.ctl("member", "list").count(first.url) == 2)
        removed = "%x removed" % last.status()["header"]["member_id"]
        self.assertIn(removed, self.pipe(first, "member remove %s\n" % last.name, "--allow=admin"))

    def test_a_shared_name_selects_no_member(self):
        first, second = self.cluster(2, "--strict-reconfig-check=false")
        second.process.terminate()
        second.process.wait()
        second.name = first.name
        second.start()
        second.wait()
        first.lead([first, second])
        until(lambda: first.ctl("member", "list").count(" m1,") == 2)
        for line in "member remove m1", "put a 1 --endpoints=m1":
            status, text = self.etcdscope("connect", endpoints([first, second]), "--allow=admin", lines=line)
            self.assertNotEqual(status, 0, text)
        self.assertEqual(first.ctl("member", "list").count(" m1,"), 2)
        self.assertIn("removed", self.pipe(first, "member remove %x" % second.status()["header"]["member_id"], "--allow=admin"))

    def test_other_members_are_dialed_only_on_request(self):
        first, second = self.cluster(2)
        lines = "endpoint status --cluster\nget a --endpoints=m2\n"
        text = self.pipe(first, lines)
        self.assertNotIn(second.url, text)
        self.assertRegex(text, "m2 was left out.*\n.*not among the endpoints")
        self.assertIn("%s, %x" % (second.url, second.status()["header"]["member_id"]), self.pipe(first, lines, "--cluster"))

    def test_another_cluster_ends_the_session(self):
        member = self.member()
        session = self.connect([member], terminal=True)
        session.expect("REAL CLUSTER")
        member.process.kill()
        member.process.wait()
        member.data = self.directory / "other"
        member.flags.append("--initial-cluster-token=other")
        member.start()
        session.expect("belongs to another cluster")
        self.assertEqual(session.exit_status(), 1)


class Secrets(Case):
    def test_only_a_typed_read_shows_a_secret(self):
        member = self.member()
        member.ctl("put", SECRET, "hunter2")
        text = self.pipe(member, "get / --prefix --print-value-only\nshow screen\nhistory / --prefix\ndiff 1 2 --script\n", "--plain", "--rev=1")
        self.assertEqual(text.count("hunter2"), 1, text)
        self.assertIn("diff --script needs", text)
        self.assertIn("hunter2", self.pipe(member, "show store\n", "--show-secrets"))

    def test_serve_stores_no_typed_password(self):
        session = Session(self, ["serve", "--listen=0", "--record=session.scope"], terminal=True)
        session.expect("Secrets")
        session.send(":user add root:hunter2\r:quit\r")
        self.assertEqual(session.exit_status(), 0)
        self.assertIn("user add root:", (self.home / "session.scope").read_text())
        for path in filter(pathlib.Path.is_file, self.home.rglob("*")):
            self.assertNotIn(b"hunter2", path.read_bytes(), path)

    def test_no_file_gets_a_secret_or_password(self):
        member, script = self.member(), self.home / "a.scope"
        session = self.connect([member], "--allow=write", terminal=True)
        session.expect("REAL CLUSTER")
        for i, line in enumerate(("put %s hunter2" % SECRET, "get / --prefix", "get a --user=root:hunter2",
                                  "get a --usr=root:hunter2", "put %s -----hunter2" % SECRET)):
            session.send(":%s\r:export %d.txt\r" % (line, i))
            until((self.home / ("%d.txt" % i)).exists)
        script.write_text("get / --prefix\n")
        self.assertIn("--show-secrets", self.etcdscope("run", "--update", endpoints([member]), script)[1])
        status, text = self.etcdscope("run", "--transcript", endpoints([member]), script)
        self.assertEqual((status, "hunter2" in text, "--show-secrets" in text), (2, False, True), text)
        self.assertIn("hunter2", self.etcdscope("run", "--transcript", "--show-secrets", endpoints([member]), script)[1])
        for path in filter(pathlib.Path.is_file, self.home.rglob("*")):
            self.assertNotIn(b"hunter2", path.read_bytes(), path)
            self.assertNotRegex(path.name, "journal|history")


if __name__ == "__main__":
    main()
