"""`etcdscope ctl`, faults for one client, the activity log, and the examples of etcdscope-serve(1)."""

import contextlib
import json
import os
import re
import shutil
import signal
import stat
import subprocess

from served import ETCD, ETCDSCOPE, Case, main, manual_examples, read, run, until
from wire import PATIENCE

EXAMPLE_PATH = os.pathsep.join([os.path.dirname(ETCDSCOPE), ETCD, os.environ["PATH"]])


class Control(Case):
    def setUp(self):
        super().setUp()
        self.serve("--control=control")

    def ctl(self, *words):
        return run(ETCDSCOPE, "ctl", "--control=control", *words, cwd=self.folder)

    def json(self, *words):
        return json.loads(self.ctl(*words)[1])

    def test_kept_commands_are_recorded(self):
        for line in ("as A lock m &", "as B lock m &", "interrupt A", "leader", "leader --keep", "show locks --keep", "save kept.scope"):
            self.assertEqual(self.ctl(line)[0], 0, line)
        self.assertEqual(run(ETCDSCOPE, "run", "--update", "kept.scope", cwd=self.folder)[0], 0)
        text = read(os.path.join(self.folder, "kept.scope"))
        self.assertIn("leader --keep\n| S1 is the leader", text)
        self.assertIn("holder  B", text)
        self.assertEqual(text.count("is the leader"), 1)
        self.assertEqual(run(ETCDSCOPE, "run", "--verify", "kept.scope", cwd=self.folder), (0, "1 passed, 0 failed\n"))

    def test_no_other_member_responds_for_a_container(self):
        status, text = self.ctl("docker exec etcd3 etcdctl defrag")
        self.assertEqual(status, 2, text)
        self.assertIn("use --endpoints=MEMBER", text)
        self.assertEqual(self.ctl("docker exec etcd3 etcdctl --endpoints=S3 defrag")[0], 0)

    def test_results_and_statuses(self):
        self.assertEqual(self.ctl("show", "endpoints"), (0, ",".join(self.server.urls) + "\n"))
        self.assertEqual(self.ctl("put", "a b", "$HOME; 'x'\n"), (0, "OK\n"))
        self.assertEqual(self.connect().call("KV/Range", {1: "a b"})[2, 5], b"$HOME; 'x'\n")
        for line, status in [("get a --rev=99", 1), ("put", 128), ("kill S9", 2), ("show nothing", 2), ("nonsense", 2), ("", 2),
                             ("kill S9 2>/dev/null", 2), ("set nothing 1", 2), ("disk S1 --nothing", 2), ("wait soon", 2),
                             ("get a --endpoints=S9", 2), ("get a --nothing", 1),
                             ("cut nobody", 2), ("zoom", 2), ("show clients", 0)]:
            self.assertEqual(self.ctl(line)[0], status, line)
        result = self.json("-w", "json", "get a --rev=99")
        self.assertEqual((result["status"], result["output"], result["revision"]), (1, "", 2))
        self.assertIn("future revision", result["error"])

    def test_the_result_of_a_filter_is_output(self):
        for line, output, has_error in [("get a --rev=99 | wc -l", "0\n", True), ("get a --rev=99 2>&1 | grep -c future", "1\n", False),
                                        ("kill S3 >/dev/null", "", False), ("kill S2 | grep -c killed", "1\n", False)]:
            result = self.json("-w", "json", line)
            self.assertEqual((result["output"], "future revision" in result["error"]), (output, has_error), line)
        self.ctl("restart S2 S3")

    def test_several_commands_are_rejected(self):
        self.ctl("put", "b", "1")
        for line in "del a; heal", "put k v; kill S2", "put k v && heal", "put k v || heal", "put k v;heal", "put k v\ndel b":
            self.assertEqual(self.ctl(line)[0], 2, line)
        self.assertEqual(self.ctl("get", "", "--prefix"), (0, "b\n1\n"))
        for words, value in (["put", "k", "a; b"], "a; b"), (["put k 'c && d'"], "c && d"), (["put", "k", ";"], ";"), (["put k e;"], "e"), \
                (["put", "k", "$(a) `b`"], "$(a) `b`"), (["etcdctl", "put", "k", "$a\nb"], "$a\nb"):
            self.assertEqual((self.ctl(*words), self.ctl("get k --print-value-only")), ((0, "OK\n"), (0, value + "\n")))
        self.assertEqual(self.ctl("txn\n\nput t 1\n\nend"), (0, "SUCCESS\n\nOK\n"))
        self.assertEqual(self.ctl("whatif del k; put k 1")[0], 0)

    def test_an_argument_stays_literal(self):
        text = "$a `b` 'c' \"d\" \\e é\t\\\n\nend\n; f"
        cases = [(front, text) for front in ([], ["etcdctl"], ["ETCDCTL_API=3", "etcdctl"], ["sudo", "/usr/bin/etcdctl"])]
        for front, value in cases + [(front, "\udcff\r\x01$a") for front in ([], ["etcdctl"])]:
            self.assertEqual(self.ctl(*front, "put", "k", value), (0, "OK\n"))
            self.assertEqual(self.connect().call("KV/Range", {1: "k"})[2, 5], os.fsencode(value), front)

    def test_exit_sets_the_status_only_when_typed(self):
        self.assertEqual(self.ctl("exit 3")[0], 2)
        self.server.send("exit 3")
        self.server.process.communicate(timeout=PATIENCE)
        self.assertEqual(self.server.process.returncode, 3)

    def test_shell_syntax_in_a_value_of_a_client_replays(self):
        self.connect().call("KV/Put", {1: "$(a)", 2: "`b` ${c} > d; e"})
        self.server.stop_and_replay()

    def test_built_in_commands_name_the_served_addresses(self):
        real = run(ETCD + "/etcdctl", "--endpoints=" + self.server.urls[0], "--command-timeout=60s", "member", "list")
        self.assertEqual(self.ctl("member list"), real)
        for line in "member list -w json", "endpoint status --cluster", "endpoint health --cluster", "defrag --cluster":
            self.assertEqual([url for url in self.server.urls if url not in self.ctl(line)[1]], [], line)
        self.assertEqual("http://" + self.ctl("endpoint status")[1].split(",")[0], self.server.urls[0])

    def test_a_fault_has_taken_effect_on_return(self):
        self.assertEqual(self.ctl("move-leader follower")[0], 0)
        self.assertEqual(self.json("show counters -w json")["leader"], "S2")
        result = self.json("-w", "json", "kill", "leader")
        self.assertRaises(ConnectionRefusedError, self.connect, 2)
        self.assertEqual([m["port"] for m in result["members"]], ["open", "closed", "open"])
        self.assertIn("S2", result["output"])
        self.ctl("wait 5")

    def test_a_partition_names_the_member_that_is_cut_off(self):
        self.ctl("pause")  # no event separates the first partition from its repetition
        for sides, line in [("S1", "S1 is cut off from S2 and S3.\n"), ("S3", "S3 is cut off from S1 and S2.\n"),
                            ("S1,S3", "S2 is cut off from S1 and S3.\n"), ("S2,S3", "S1 is cut off from S2 and S3.\n")]:
            self.assertEqual(self.ctl("partition", sides), (0, line))
            self.assertIn(line, self.ctl("show activity")[1])
            self.assertEqual(self.ctl("heal"), (0, "The links are repaired.\n"))

    def test_a_fault_of_one_member_begins_with_its_name(self):
        for command, line in [("disk leader --delay=20ms", "S1 had a disk change (--delay=20ms)"),
                              ("clock S3 --skew=+10%", "S3 had a clock change (--skew=+10%)"),
                              ("cut leader follower", "S1 was cut off from S2"), ("cut S3 S2 --oneway", "S3 can no longer send to S2"),
                              ("cut S3 client --oneway", "S3 can no longer send to the clients"),
                              ("kill S2", "S2 was killed"), ("restart S2", "S2 was restarted")]:
            self.assertEqual(self.ctl(command), (0, line + "\n"))

    def test_a_member_that_exits_by_itself_gets_a_sentence(self):
        self.ctl("member remove S3")
        self.ctl("wait 5")
        self.assertIn("S3 stops, because it has been removed from the cluster.\n", self.ctl("show activity")[1])

    def test_a_repeated_follower_is_not_two_members(self):
        for line in ("kill follower follower", "kill follower S2", "pause-member S2,follower", "partition follower,follower",
                     "partition follower,S2", "disk follower S2"):
            status, text = self.ctl(line)
            self.assertEqual(status, 2, line)
            self.assertIn("follower means S2, which is already listed", text)

    def test_filters(self):
        self.ctl("kill S2")
        self.ctl("restart S2")
        self.assertEqual(self.ctl("show activity | grep -c kill"), (0, "1\n"))

    def test_a_watch_that_moves_is_told(self):
        self.connect(2).watch({1: "a"})
        self.ctl("kill S2")
        self.connect(3).watch({1: "a", 3: 2})
        self.connect(1).watch({1: "other", 3: 2})
        activity = self.ctl("show activity")[1]
        for line in "S2 was killed", "w1 .* at S2: closed with its connection", r"w2 .* at S3: watch a.*\(was w1 at S2\)":
            self.assertRegex(activity, line)
        self.assertNotIn("other", activity)

    def test_kine_cannot_be_served(self):
        client = self.connect()
        script = self.file("kine.scope", "new --store=kine\n")
        for status, text in run(ETCDSCOPE, "serve", "--listen=0", script), self.ctl("new --store=kine"):
            self.assertEqual(status, 2)
            self.assertIn("clients cannot connect", text)
        self.assertEqual(client.put("a"), 2)

    def test_a_proxy_says_that_it_has_no_port(self):
        self.assertIn("opens no port", self.ctl("grpc-proxy start")[1])

    def test_a_request_that_stepping_holds_is_reported(self):
        self.ctl("stepping on")
        for command in "put a 1", "get a", "lease grant 60":
            status, text = self.ctl(command)
            self.assertEqual(status, 75, text)
            self.assertIn("has not completed", text)
        self.ctl("continue")
        self.assertEqual(self.ctl("get a"), (0, "a\n1\n"))

    def test_a_command_never_changes_the_past(self):
        c = self.connect()
        c.put("a")
        c.put("b")
        self.server.type("back")
        self.assertEqual(self.ctl("put c 1"), (0, "OK\n"))
        self.assertEqual(c.put("d"), 5)

    def test_the_socket_file(self):
        self.assertEqual(stat.S_IMODE(os.stat(self.file("control")).st_mode), 0o600)
        for path in "control", self.file("notes", "kept"), "x" * 200:
            self.assertEqual(run(ETCDSCOPE, "serve", "--listen=0", "--control=" + path, cwd=self.folder)[0], 2)
        self.assertEqual(read(self.file("notes")), "kept")
        self.server.kill()
        self.assertEqual(self.ctl("heal")[0], 69)
        s = self.serve("--control=control", name="second.scope")
        self.assertEqual(self.ctl("quit"), (0, ""))
        self.assertFalse(os.path.exists(self.file("control")))
        s.process.communicate()
        self.assertEqual(s.process.returncode, 0)

    def test_a_cut_follows_the_lease_to_other_connections(self):
        self.ctl("set lease-ids counter")
        holder, waiter = self.connect(), self.connect()
        lease = holder.call("Lease/LeaseGrant", {1: 30})[2]
        holder.call("Lock/Lock", {1: "job", 2: lease})
        waiting = waiter.start("Lock/Lock", {1: "job", 2: waiter.call("Lease/LeaseGrant", {1: 600})[2]})
        lock = until(lambda: (found := self.json("show locks -w json"))["queue"] and found)
        self.assertEqual(self.ctl("cut", lock["holder"]["client"]), (0, "c1-test is cut off\n"))
        renewal = self.connect(2).start("Lease/LeaseKeepAlive", {1: lease})
        until(lambda: "c3-test is cut off" in self.server.recording())
        self.ctl("wait 31")
        self.assertEqual(waiting.status(), (0, ""))
        self.assertIn("lock job passes to c2-test (lease 2): lease 1 of c1-test expired", self.ctl("show activity")[1])
        self.assertRegex(self.ctl("show screen 120x40")[1], r"c2-test holds job .*lease 2 .*\n.*holder since revision 4: lease 1 of c1-test expired")
        self.ctl("heal")
        self.assertEqual(renewal.next()[3], 0)
        self.assertIn("A lock that depended on it is lost", self.ctl("why")[1])

    def test_a_cut_by_name_and_member(self):
        self.connect(agent="worker").put("a")
        self.assertEqual(self.ctl("cut worker S1")[0], 0)
        held = self.connect(agent="worker").start("KV/Put", {1: "held"})
        until(lambda: "c2-worker is cut off" in self.server.recording())
        self.assertEqual([self.connect(2, agent="worker").put("a"), self.connect().put("a")], [3, 4])
        self.ctl("heal")
        self.assertEqual(held.next()[1, 3], 5)


class Activity(Case):
    def test_everything_that_a_client_is_told(self):
        s, c = self.serve("--plain", "--lease-ids=counter"), self.connect()
        c.watch({1: "a"})
        c.call("KV/Put", {1: "a", 3: c.call("Lease/LeaseGrant", {1: 30})[2]})
        for _ in range(3):
            c.call("Lease/LeaseKeepAlive", {1: 1})
        c.start("KV/\x1b[2J", {}).status()
        log = s.type("wait 31", "compact 3")
        c.watch({1: "a", 3: 2})
        log += s.type("wait 1", "why", "kill leader", "wait 5")
        for line in ["w1 c1-test at S1: PUT a at revision 2", "lease 1 of c1-test expired after 3 keep-alives", "DELETE a at revision 3",
                     r"failed: unknown method \x1b[2J", "compacted (compact revision 3)", "must read the keys again",
                     "c1-test is disconnected from S1", "is the leader in term 2"]:
            self.assertIn(line, log)
        self.assertEqual(log.count("lease keep-alive"), 1)

    def test_follow(self):
        s, clients = self.serve("--plain"), [self.connect(), self.connect()]
        for word, expected in ("c2", ["c2 /a/x", "c2 /b/x"]), ("/b/", ["c1 /b/x", "c2 /b/x"]):
            s.type("follow " + word)
            for c in clients:
                c.put("/a/x")
                c.put("/b/x")
            self.assertEqual([" ".join(m) for m in re.findall(r"(c\d)-test at S1: put (\S+)", s.type("follow off"))], expected)

    def test_token_ttl(self):
        s, c, self.user = self.serve("--auth-token-ttl=20"), self.connect(), "--user=root:pw"
        s.type("user add root:pw", "user grant-role root root", "auth enable")
        token = c.call("Auth/Authenticate", {1: "root", 2: "pw"})[2]
        c.put("a", token=token)
        s.type("wait 21")
        self.assertEqual(c.start("KV/Put", {1: "a"}, token=token).status()[0], 16)
        self.assertIn("Put failed: etcdserver: invalid auth token", s.type("why"))


class Manual(Case):
    def run_example(self, title):
        script, = manual_examples("etcdscope-serve.1", title)
        with open(self.file("output"), "w") as output:
            shell = subprocess.Popen(["sh", "-ec", script], cwd=self.folder, env={"PATH": EXAMPLE_PATH}, stdout=output, stderr=output,
                                     start_new_session=True)
        try:
            self.assertEqual(shell.wait(PATIENCE), 0, read(output.name))
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(shell.pid, signal.SIGKILL)
        return read(output.name)

    def test_first_session(self):
        """The server is the test's own, so the environment names its port."""
        start, session = manual_examples("etcdscope-serve.1", "A first session")
        session = session.splitlines()
        server = self.serve(*start.removeprefix("etcdscope serve ").split(), name="first.scope")
        script = "\n".join(line[2:] for line in session if line.startswith("$ "))
        environment = {"PATH": EXAMPLE_PATH, "ETCDCTL_ENDPOINTS": server.urls[0], "ETCDCTL_DIAL_TIMEOUT": "60s", "ETCDCTL_COMMAND_TIMEOUT": "60s"}
        expected = "".join(line + "\n" for line in session if not line.startswith("$ "))
        self.assertEqual(run("sh", "-ec", script, cwd=self.folder, env=environment), (0, expected))

    def test_recording(self):
        recording = manual_examples("etcdscope-serve.1", "RECORDING")[0]
        status, output = run(ETCDSCOPE, "run", "-", input=recording)
        self.assertEqual((status, "SUCCESS" in output), (0, True), output)

    def test_lock_holder(self):
        output = self.run_example("Cutting off a lock holder")
        self.assertEqual(len(re.findall("lease [0-9a-f]{14,} of c1-grpc-go expired\n", output)), 2, output)

    def test_curl(self):
        if not shutil.which("curl"):
            self.skipTest("curl is not installed")
        self.assertRegex(self.run_example("Using curl"), r'(?s)"value":"YmFy".*etcd_mvcc_put_total 1\n')


if __name__ == "__main__":
    main()
