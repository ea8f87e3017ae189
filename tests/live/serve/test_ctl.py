"""What `etcdscope ctl` prints on each of its streams, and its exit status."""

import signal
import subprocess

import gateway
from served import ETCDSCOPE, PATIENCE, Server, main, read, until
from wrapped import WrappedCase, default_signals

PAUSED = "The cluster is paused: clients wait until `continue`.\n"


class Ctl(WrappedCase):
    def setUp(self):
        super().setUp()
        self.server = Server(self.folder, "--control=control", "--clock=manual", "--etcd=3.5")
        self.addCleanup(self.server.kill)

    def start_ctl(self, line):
        process = subprocess.Popen([ETCDSCOPE, "ctl", "--control=control", line], cwd=self.folder, text=True,
                                   stdout=subprocess.PIPE, stderr=subprocess.PIPE, preexec_fn=default_signals)
        self.addCleanup(process.kill)
        return process

    def ctl(self, line):
        """Returns the exit status, the standard output and the standard error."""
        process = self.start_ctl(line)
        output, errors = process.communicate(timeout=PATIENCE)
        return process.returncode, output, errors

    def do(self, *lines):
        for line in lines:
            self.assertEqual(self.ctl(line)[0], 0, line)

    def endpoints(self):
        """Returns the numbers of the members that `show endpoints` lists."""
        urls = self.ctl("show endpoints")[1].strip().split(",")
        return [self.server.urls.index(url) + 1 for url in urls]

    def test_a_removed_leader_is_killed(self):
        self.do("member remove S1", "kill S1")
        self.assertEqual(gateway.request(self.server.ports[1], "GET", "/health")[0], 503)
        self.do("wait leader")
        self.assertEqual(gateway.request(self.server.ports[1], "GET", "/health")[0], 200)

    def start_real_put(self):
        request = self.connect().start("KV/Put", {1: "real"})
        until(lambda: "waits: Put" in self.ctl("show clients")[1])
        return request

    def test_the_responses_to_real_clients_are_not_printed(self):
        self.do("put color blue", "net --delay=10ms")
        for line, output in [("get color --print-value-only", "blue\n"), ("get color 2>&1 | tail -1", "blue\n"), ("wait 1", "")]:
            request = self.start_real_put()
            self.assertEqual(self.ctl(line), (0, output, ""))
            self.assertEqual(request.status(), (0, ""))

    def test_the_errors_of_real_clients_are_not_printed(self):
        self.do("kill S2 S3")
        request = self.start_real_put()
        self.assertEqual(self.ctl("wait 10"), (0, "", ""))
        self.assertIn("timed out", request.status()[1])
        self.do("restart S2 S3", "wait 5")

    def test_built_in_clients_still_print(self):
        self.do("net --delay=10ms", "as A put a 1 &")
        self.start_real_put()
        self.assertEqual(self.ctl("wait 1"), (0, "A: OK\n", ""))

    def test_notes_go_to_standard_error(self):
        self.do("put a 1")
        for line, output in ("get a --cacert=x", "a\n1\n"), ("grpc-proxy start", "proxy P1 started at 127.0.0.1:23790\n"):
            status, printed, errors = self.ctl(line)
            self.assertEqual((status, printed, errors[:6]), (0, output, "note: "))

    def test_messages_can_be_redirected_to_standard_output(self):
        for line, expected, start in ("get a --rev=99 2>&1", 1, "Error:"), ("get a --cacert=x 2>&1", 0, "note: "):
            status, output, errors = self.ctl(line)
            self.assertEqual((status, output[:6], errors), (expected, start, ""))

    def test_or_true_ignores_the_status(self):
        for line in "get a | grep zz", "get a --rev=99":
            self.assertEqual([self.ctl(line)[0], self.ctl(line + " || true")[0]], [1, 0], line)

    def test_an_error_does_not_affect_the_next_output(self):
        for line in "show endpoints | head -1", "show endpoints":
            self.assertEqual(self.ctl("get a --rev=99")[0], 1)
            self.assertEqual(self.ctl(line), (0, ",".join(self.server.urls) + "\n", ""))

    def test_going_back_is_rejected(self):
        self.do("put a 1")
        for revision, line in enumerate(["undo", "back", "back event 2", "goto 1", "goto start"], 3):
            status, output, errors = self.ctl(line)
            self.assertEqual((status, output, "apply to the present" in errors), (2, "", True), line)
            self.assertEqual(self.connect().put("a"), revision)

    def test_a_pause_is_reported(self):
        for line in "pause", "next", "step":
            self.assertEqual(self.ctl(line), (0, "", PAUSED))
            self.assertEqual(self.ctl("why")[::2], (0, PAUSED))
            self.assertEqual(self.ctl("continue"), (0, "", ""))
            self.assertEqual(self.ctl("why")[::2], (0, ""))

    def test_why_still_explains_in_a_pause(self):
        self.do("pause")
        self.ctl("get a --rev=99")
        _, output, errors = self.ctl("why")
        self.assertEqual(("revision 99" in output, errors), (True, PAUSED), output)

    def test_why_names_a_member_that_has_not_caught_up(self):
        self.do("kill S3", "restart S3")
        self.assertRegex(self.ctl("why")[1], r"^S3 has started, but serves no client until it has caught up\.\n.*needs `wait`")
        self.do("wait 1", "cut client S3")
        self.assertNotIn("caught up", self.ctl("why")[1])

    def test_why_names_it_without_a_quorum_only_after_a_timeout(self):
        self.do("kill S2 S3", "wait 5", "partition S3", "restart S3")
        self.assertNotIn("serves no client", self.ctl("why")[1])
        request = self.start_real_put()
        request.cancel()
        until(lambda: "S3 has started, but serves no client" in self.ctl("why")[1])
        self.do("heal", "wait 10")

    def test_the_end_of_ctl_interrupts_its_command(self):
        for revision, line in enumerate(["wait 8760h", "check datascale --load=xl"], 2):
            with self.subTest(line):
                idle = self.server.cpu_seconds()
                process = self.start_ctl(line)
                until(lambda: self.server.cpu_seconds() > idle + 0.1)
                process.send_signal(signal.SIGINT)
                process.communicate(timeout=PATIENCE)
                self.assertGreaterEqual(self.connect().put("a"), revision)
                self.assertEqual(self.ctl("wait 1"), (0, "", ""))
        self.assertNotIn("8760h", self.server.recording())

    def test_endpoints_omit_a_removed_member(self):
        self.do("kill S3", "member remove S3")
        self.assertEqual(self.endpoints(), [1, 2])
        self.assertEqual(self.ctl("show endpoints S3"), (2, "", "S3 has been removed from the cluster\n"))
        self.do("member add S3 --peer-urls=http://127.0.0.1:32380")
        self.assertEqual(self.endpoints(), [1, 2, 3])

    def test_endpoints_omit_an_unused_number(self):
        self.do("member add S5 --peer-urls=http://127.0.0.1:52380")
        self.assertEqual(self.ctl("show endpoints")[1].count("http://"), 4)

    def test_endpoints_omit_the_members_of_an_old_cluster(self):
        url = "http://127.0.0.1:22380"
        self.do("snapshot save s.db", "kill S2", f"etcdutl snapshot restore s.db --data-dir=d --name=S2 --initial-cluster=S2={url} "
                f"--initial-advertise-peer-urls={url}", "start S2")
        self.assertEqual(self.endpoints(), [2])
        self.do("kill S3", "restart S3 --force-new-cluster", "wait 5")
        self.assertEqual(self.endpoints(), [3])

    def test_a_final_grep_sets_the_status(self):
        self.do("put a 1", "watch b")
        for line, status, output in [("get a | grep zz", 1, ""), ("get a | grep 1", 0, "1\n"), ("get a | grep -c zz", 1, "0\n"),
                                     ("get a | grep zz >/dev/null", 1, ""), ("get a | grep 1 >/dev/null", 0, ""),
                                     ("get a | grep zz | wc -l", 0, "0\n"), ("show endpoints | grep zz", 1, ""),
                                     ("kill S3 | grep zz", 1, ""), ("restart S3 | grep S3", 0, "S3 was restarted\n"),
                                     ("watch c | grep zz", 0, "")]:
            self.assertEqual(self.ctl(line), (status, output, ""), line)
        self.assertRegex("%d %s%s" % self.ctl("put b 1 | grep zz"), "^1 w1: PUT b 1")

    def test_a_served_url_is_no_endpoint(self):
        status, output, errors = self.ctl("get a --endpoints=" + self.server.urls[1])
        self.assertEqual((status, output), (2, ""))
        self.assertIn("expected S1 to S3", errors)
        self.assertNotIn(":2379", errors)


class Recording(WrappedCase):
    def test_a_rejected_command_does_not_stop_the_next_run(self):
        self.serve(self.file("plain.scope", "start S3\n"), name="r.scope").stop()
        self.assertIn("\nstart S3\n", read(self.file("r.scope")))
        for _ in range(2):
            status, output, errors = self.sh("echo ran", "--record=r.scope", "r.scope")
            self.assertEqual((status, output), (0, "ran\n"))
            self.assertRegex(errors, r"^etcdscope: r.scope:\d+: Error: S3 ")
        self.file("exits.scope", read(self.file("r.scope")) + "start S3 || exit 3\n")
        for script in "exits.scope", "plain.scope":
            self.assertEqual(self.sh("echo ran", script)[:2], (2, ""))


if __name__ == "__main__":
    main()
