"""The cluster of `etcdscope serve -- COMMAND`: invariants, endpoints, the manual clock and --etcd."""

import re

from served import ETCDSCOPE, Server, main, read, run, until
from wrapped import WrappedCase

VERSIONS = {"3.4": "3.4.23", "3.5": "3.5.16", "3.6": "3.6.14"}


class Invariants(WrappedCase):
    def test_violation_is_printed_and_fails_the_run(self):
        violate = "ctl bug commit-half >/dev/null; ctl put a 1 >/dev/null 2>&1 || true; "
        for rest, expected in [("etcdctl --dial-timeout=60s --command-timeout=60s put b 1", (1, "OK\n")), ("ctl new", (1, "")), ("exit 3", (3, ""))]:
            status, output, errors = self.sh(violate + rest)
            self.assertEqual((status, output), expected, errors)
            self.assertRegex(errors, r"^etcdscope: .* is broken: .*\n$")

    def test_violation_in_the_set_up(self):
        self.file("s.scope", "bug commit-half\nput a 1\n")
        status, _, errors = self.sh("true", "s.scope")
        self.assertEqual((status, errors.count(" is broken: ")), (1, 1), errors)

    def test_violation_that_only_the_last_check_finds(self):
        """With so many watchers and revisions, the checker does not search for missed events after each command."""
        lines = ["new --snapshot-count=2 --snapshot-catchup-entries=0", "bug watch-after-snapshot", *["watch unused"] * 150, *["put k v"] * 60,
                 "watch a --endpoints=S3 &", "cut S1 S3", *["put a 1"] * 4, "heal", "wait 500ms"]
        self.file("s.scope", "\n".join(lines) + "\n")
        status, _, errors = self.sh("echo ran >&2", "--clock=manual", "s.scope")
        self.assertEqual(status, 1, errors)
        self.assertRegex(errors, r"^ran\netcdscope: Watches Are Reliable is broken: .*\n$")


class Endpoints(WrappedCase):
    def test_one_member(self):
        urls = self.output("ctl show endpoints | tr , ' '; for m in S1 S2 S3 leader; do ctl show endpoints $m; done;"
                           "ctl move-leader S3 >/dev/null; ctl show endpoints leader").split()
        self.assertEqual(urls[3:], urls[:3] + [urls[0], urls[2]])

    def test_no_such_member(self):
        status, output, errors = self.sh("{ ctl member remove S3; ctl wait 5; ctl kill leader; } >/dev/null;"
                                         "for m in S4 S3 leader 'S1 S2'; do ctl show endpoints $m || echo $?; done", "--clock=manual")
        self.assertEqual((status, output), (0, "2\n" * 4))
        self.assertRegex(errors, r'^unknown member "S4".*\nS3 has been removed.*\nthere is no leader.*\nusage: .*\n$')


class TimedFaults(WrappedCase):
    def test_one_strikes_while_a_client_waits(self):
        script = "ctl kill S2 S3 >/dev/null; ctl restart S2 --after=300ms; etcdctl --dial-timeout=60s --command-timeout=60s put a 1"
        self.assertEqual(self.output(script.replace("etcdctl", "ETCDCTL_ENDPOINTS=$(ctl show endpoints S1) etcdctl")), "OK\n")

    def test_a_late_failure_is_printed(self):
        status, _, errors = self.sh("ctl kill S1 --after=1s; ctl kill S1; ctl wait 2", "--clock=manual")
        self.assertEqual(status, 0)
        self.assertRegex(errors, r"(?m)^etcdscope: `kill S1` failed when it was due: Error: S1 is already down.*\n$")

    def test_one_that_never_struck_is_printed(self):
        status, _, errors = self.sh("ctl kill leader --after=1h")
        self.assertEqual(status, 0)
        self.assertRegex(errors, r"^etcdscope: warning: `kill leader` never took effect: it was due at .*\n$")


class ManualClock(WrappedCase):
    def test_only_commands_move_it(self):
        script = "sleep 0.3; ctl wait 2; sleep 0.3; ctl show counters"
        self.assertRegex(self.output(script, "--clock=manual"), r"^t 2\.000 ")
        self.assertNotRegex(self.output(script), r"^t 2\.000 ")

    def test_a_lock_passes_at_the_time_of_the_expiry(self):
        holders = "".join(f"ctl 'as {name} lock m --ttl={ttl} &'; " for name, ttl in [("A", 5), ("B", 20), ("C", 600)])
        for fault in ("pause", "kill"):
            activity = self.output(f"{{ {holders} ctl {fault} A; ctl {fault} B; ctl wait 60; }} >/dev/null; ctl show activity", "--clock=manual")
            self.assertEqual(re.findall(r"(\d+)\.\d+ s +(?:lease \w+ (expired)|lock m passes to (\w))", activity),
                             [("5", "expired", ""), ("5", "", "B"), ("20", "expired", ""), ("20", "", "C")], activity)

    def test_why_names_it_while_a_request_waits_for_an_election(self):
        server = self.server = Server(self.folder, "--clock=manual")
        self.addCleanup(server.kill)
        server.type("kill leader")
        request = self.connect(2).start("KV/Range", {1: "a"})
        until(lambda: re.match(r"1 client waits: .*Range.* The clock is manual", server.type("why")))
        server.type("wait leader")
        request.status()
        self.assertNotIn("1 client waits", server.type("why"))
        self.assertIn("has no speed", server.type("play 2", may_fail=True))

    def test_why_names_it_after_a_timeout(self):
        script = "ctl kill leader; ETCDCTL_ENDPOINTS=$(ctl show endpoints S2); for t in 0.2 2 20; do etcdctl --command-timeout=${t}s put a 1 || true;" \
                 "if ctl show activity | grep -q Put; then break; fi; done 2>/dev/null; ctl why"
        self.assertIn("The clock is manual", self.output(script, "--clock=manual"))

    def test_wait_reports_expiries(self):
        script = "etcdctl --dial-timeout=60s --command-timeout=60s lease grant 50 >/dev/null; ctl wait 49; echo later; ctl wait 2"
        self.assertRegex(self.output(script, "--clock=manual"), r"^later\nlease \w+ of c\d+-grpc-go expired\n$")

    def test_screen_names_it(self):
        self.assertIn("manual clock", self.output("ctl show screen 80x24", "--clock=manual").splitlines()[0])


class Version(WrappedCase):
    def replayed_version(self, path):
        return run(ETCDSCOPE, "run", "-", input=read(path) + "endpoint status\n")[1].splitlines()[-1].split(", ")[2]

    def test_option_overrides_the_script_and_is_recorded(self):
        cases = [("3.5", "put a 1"), ("3.4", "set etcd 3.6"), ("3.6", "new --etcd=3.4 --members=5"), ("3.4", "new --etcd 3.5"), ("3.5", "new")]
        for i, (version, line) in enumerate(cases):
            self.file("s.scope", line + "\n")
            live = self.output("ctl endpoint status", "--etcd=" + version, "--record=%d" % i, "s.scope").split(", ")[2]
            self.assertEqual((live, self.replayed_version(self.file(str(i)))), (VERSIONS[version],) * 2, line)

    def test_plain_serve_and_a_typed_version(self):
        server = self.serve("--etcd=3.5")
        self.assertIn("3.5.16", server.type("new --etcd=3.6", "endpoint status"))
        server.stop()
        self.assertEqual(self.replayed_version(server.path), "3.5.16")

    def test_ctl_rejects_another_version(self):
        for line in "set etcd 3.4", "new --etcd=3.4", "new --members=5 --etcd 3.5":
            status, output, errors = self.sh("ctl " + line, "--etcd=3.6")
            self.assertEqual((status, output, "--etcd=3.6 fixes the version" in errors), (2, "", True), errors)
        self.output("ctl set etcd 3.6; ctl new --etcd=3.6", "--etcd=3.6")

    def test_seed_overrides_the_script_and_is_recorded(self):
        for i, (seed, line) in enumerate([("2", "new --seed=7"), ("1", "new --seed 7 --members=5"), ("2", "set seed 7")]):
            self.file("s.scope", line + "\n")
            live = self.output("ctl set seed", "--seed=" + seed, "--record=%d" % i, "s.scope")
            self.assertEqual(set(re.findall(r"seed[= ]+(\d+)", live + read(self.file(str(i))))), {seed}, line)
        status, _, errors = self.sh("ctl new --seed=7", "--seed=2")
        self.assertEqual((status, "--seed=2 fixes the seed" in errors), (2, True), errors)

    def test_invalid_version_in_the_script_is_still_rejected(self):
        self.file("s.scope", "set etcd 3.9\n")
        self.assertEqual(self.sh("true", "--etcd=3.5", "s.scope")[0], 2)


class Rejections(WrappedCase):
    def test_shell_syntax_points_to_serve(self):
        for line in ["put a $(date)", "etcdctl put a $(date)", "x=`date`; put a $x", "for i in 1 2; do put a $i; done", "while true; do get a; done",
                     "get a | jq .", "cat f | etcdctl put a", "sudo jq ."]:
            self.assertRegex(run(ETCDSCOPE, "run", "-", input=line + "\n")[1],
                             r"(?m)see `etcdscope serve --help`( \(no command of the line was run\))?$", line)
        self.assertNotIn("serve", run(ETCDSCOPE, "run", "-", input="put a b>c\n")[1])

    def test_help_warns(self):
        self.assertIn("not a sandbox", run(ETCDSCOPE, "serve", "--help")[1])


if __name__ == "__main__":
    main()
