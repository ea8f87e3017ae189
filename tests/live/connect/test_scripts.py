"""`run --endpoints`.  With ALL_SCRIPTS=1 every single-member conformance script runs, else a sample."""

import os
import pathlib
import shutil

from harness import Case, end_process, endpoints, run
from served import main

SCRIPTS = pathlib.Path("tests/conformance/etcdctl").resolve()
SAMPLE = ("auth-status", "format-headers-and-hex", "txn-results-json", "watch-range")


class Conformance(Case):
    def verify(self, *series):
        """Scripts of the later series replace those of the same name."""
        programs = os.path.abspath("build/etcd-" + series[-1])
        if run("tests/live/real-etcd.sh", series[-1], programs)[0]:
            self.skipTest("etcd %s is not available" % series[-1])
        scripts = {path.stem: path for version in series for path in sorted((SCRIPTS / version).glob("*.scope"))}
        for name in scripts if os.environ.get("ALL_SCRIPTS") else scripts.keys() & SAMPLE:
            with self.subTest(name):
                self.assertNotIn("--peer-urls", scripts[name].read_text())
                member = self.member(programs=programs)
                status, text = self.etcdscope("run", "--verify", "--allow=admin", endpoints([member]), scripts[name])
                end_process(member.process)
                shutil.rmtree(member.data)
                self.assertEqual(status, 0, text)

    def test_etcd_3_4(self):
        self.verify("3.4")

    def test_etcd_3_5(self):
        self.verify("3.4", "3.5")


class Scripts(Case):
    def test_a_bad_line_stops_the_script_before_its_first_line(self):
        member = self.member()
        before = member.status()
        for line in ("kill S1", "step", "kube on", "set members 5", "new", "demo 1", "back", "lock a", "wait leader", "nonsense",
                     "compact 1", "compact 1 &", "defrag --cluster", "move-leader 1", "alarm disarm",
                     "auth enable --user=a:b", "etcdctl get a || etcdctl defrag", "watch a -- put b 1",
                     "get a --bogus", "put b", "wait x"):
            with self.subTest(line):
                status, text = self.etcdscope("run", "--allow=write", endpoints([member]), "-", lines="put a 1\n%s\n" % line)
                self.assertEqual(status, 2, text)
                self.assertIn("-:2:", text)
        self.assertEqual(member.status()["raftIndex"], before["raftIndex"])

    def test_cluster_commands_print_what_etcdctl_prints(self):
        members = self.cluster(2)
        for line in ("member list -w json", "member list -w table", "endpoint hashkv", "defrag"):
            self.assertEqual(self.etcdscope("run", "--allow=admin", endpoints(members[:1]), "-", lines=line), (0, members[0].ctl(*line.split())))
        for member in members:
            self.etcdscope("run", "--allow=admin", endpoints(members), "-", lines="move-leader " + member.name)
            self.assertEqual(member.status()["leader"], member.status()["header"]["member_id"])

    def test_a_write_without_a_response_ends_the_script(self):
        first, second = self.cluster(2)
        end_process(second.process)
        status, text = self.etcdscope("run", "--allow=write", endpoints([first]), "-", lines="put a 1 --command-timeout=1s\nlease list\n")
        self.assertEqual(status, 1, text)
        self.assertRegex(text, "^-:1: .*outcome is unknown; the remaining lines were not run\n$")

    def test_a_rejected_write_ends_the_script_unless_it_is_recorded(self):
        member, error = self.member(), "etcdserver: requested lease not found"
        for ending, expected, revision in ("", 1, 1), (" &", 1, 1), ("\n| Error: " + error, 0, 2):
            status, text = self.etcdscope("run", "--allow=write", endpoints([member]), "-", lines="put a 1 --lease=9%s\nput b 1\n" % ending)
            self.assertEqual((status, member.status()["header"]["revision"]), (expected, revision), text)
            self.assertIn(error, text)
        self.assertEqual(self.etcdscope("run", "--allow=write", endpoints([member]), "-", lines="lease keep-alive 9 --once")[0], 1)

    def test_a_recorded_error_of_a_background_client_is_expected(self):
        member, error = self.member(), "Error: etcdserver: requested lease not found"
        for client, label in ("", "r1"), ("as rival ", "rival"), ("as A ", "A"):
            lines = "%sput a 1 --lease=9 &\n| %s: %s\nput b 1\n" % (client, label, error)
            self.assertEqual(self.etcdscope("run", "--allow=write", endpoints([member]), "-", lines=lines), (0, "%s: %s\nOK\n" % (label, error)))

    def test_a_recording_of_a_filtered_error_verifies(self):
        script = self.home / "a.scope"
        script.write_text("put a 1\n| OK\nput a 2\n| OK\ncompact 3\n| compacted revision 3\nget a --rev=2 2>&1 | grep -c compacted\n| 1\n")
        for options in [], ["--allow=admin", endpoints([self.member()])]:
            self.assertEqual(self.etcdscope("run", "--verify", *options, script), (0, "1 passed, 0 failed\n"))

    def test_only_the_option_makes_a_run_real(self):
        member = self.member()
        self.environment["ETCDCTL_ENDPOINTS"] = member.url
        self.assertIn("OK", self.etcdscope("run", "-", lines="put a 1\nput b 1 %s\n" % endpoints([member]))[1])
        self.assertEqual(member.status()["header"]["revision"], 1)

    def test_a_recording_verifies_in_the_simulator_but_not_on_a_used_cluster(self):
        member, script = self.member(), self.home / "a.scope"
        script.write_text("lease grant 600\nput a 1 --lease=1\nget a -w json\n")
        self.assertEqual(self.etcdscope("run", "--update", "--allow=write", endpoints([member]), script), (0, ""))
        self.assertEqual(self.etcdscope("run", "--verify", script), (0, "1 passed, 0 failed\n"))
        self.assertIn("at revision 1", self.etcdscope("run", "--verify", "--allow=write", endpoints([member]), script)[1])
        script.write_text("get a\n| a\n| 2\n")
        self.assertEqual(self.etcdscope("run", "--verify", endpoints([member]), script)[0], 1)


if __name__ == "__main__":
    main()
