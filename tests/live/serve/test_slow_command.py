"""`etcdscope serve -- COMMAND`: twenty runs at once, and the examples of the README and of etcdscope-serve(1)."""

import os
import re
import shlex
import shutil
import textwrap
from xml.etree import ElementTree

from served import ETCD, ETCDSCOPE, ROOT, main, manual_examples, read, run
from wrapped import WrappedCase

LOCK_PASSES_ON = """
ctl 'as A lock m --endpoints=S1 &' >/dev/null
ctl wait 1 >/dev/null
ctl 'as B lock m --endpoints=S2 &'
ctl wait 1
ctl show locks | grep -o 'holder  .'
ctl kill S1 >/dev/null
ctl wait 30 >/dev/null
ctl show locks | grep -o 'holder  .'
"""


class Many(WrappedCase):
    def test_twenty_clusters_are_separate(self):
        servers = [self.start('ctl put k%d v >/dev/null; echo "$ETCDCTL_ENDPOINTS"; cat; ctl get k --prefix --keys-only' % i) for i in range(20)]
        urls = {url for serve in servers for url in serve.stdout.readline().strip().split(",")}
        self.assertEqual(len(urls), 60)
        for i, serve in enumerate(servers):
            self.assertEqual(self.finish(serve), (0, "k%d\n\n" % i, ""))

    def test_twenty_runs_give_one_recording(self):
        self.file("s.scope", "set election random\nnet --delay=5ms\n")
        servers = [self.start(LOCK_PASSES_ON, "--clock=manual", "--seed=7", "--record=%d.scope" % i, "s.scope") for i in range(20)]
        self.assertEqual(len({self.finish(serve) for serve in servers}), 1)
        self.assertEqual({serve.returncode for serve in servers}, {0})
        self.assertEqual(len({read(self.file("%d.scope" % i)) for i in range(20)}), 1)
        steps = len(re.findall(r"(?m)^[^#\n]", read(self.file("0.scope"))))
        status, shown = run(ETCDSCOPE, "demo", "0.scope", input="next\n" * steps + "show locks\n", cwd=self.folder)
        self.assertEqual(status, 0, shown)
        self.assertRegex(shown, r"(?s)Command: kill S1.*Command: wait 30.*holder  B")

    def test_lock_passes_on_when_the_member_of_its_holder_dies(self):
        for version in "3.4", "3.5", "3.6", "3.7":
            self.assertEqual(self.sh(LOCK_PASSES_ON, "--clock=manual", "--etcd=" + version),
                             (0, "holder  A\nholder  B\n", "A: Error: session expired\n"))


class Examples(WrappedCase):
    def setUp(self):
        """serve removes ETCDCTL_ variables, so a script around etcdctl lengthens its timeouts for a busy machine."""
        super().setUp()
        os.mkdir(self.file("bin"))
        patient = '#!/bin/sh\nexec %s --dial-timeout=60s --command-timeout=60s "$@"\n' % shlex.quote(os.path.join(ETCD, "etcdctl"))
        os.chmod(self.file("bin/etcdctl", patient), 0o755)
        self.environment["PATH"] = self.file("bin") + os.pathsep + self.environment["PATH"]

    def run_script(self, script):
        status, output, errors = self.finish(self.spawn("sh", "-ec", script))
        self.assertEqual(status, 0, output + errors)
        return output, errors

    def run_example(self, title):
        return self.run_script("\n".join(manual_examples("etcdscope-serve.1", title)))

    def test_failover(self):
        output, _ = self.run_example("A failover test over seeds and versions")
        self.assertEqual(output.count(": ok\n"), 20, output)
        self.file("failover.sh", read(self.file("failover.sh")).replace("kill leader", "kill follower"))
        self.assertEqual(self.finish(self.spawn(ETCDSCOPE, "serve", "setup.scope", "--", "sh", "-e", "failover.sh"))[0], 1)

    def test_bats(self):
        if not shutil.which("bats"):
            self.skipTest("bats is not installed")
        self.run_example("A bats suite with JUnit output")
        suite = ElementTree.parse(self.file("report.xml")).find("testsuite")
        self.assertEqual((suite.get("tests"), suite.get("failures"), suite.get("skipped")), ("2", "0", "0"))

    def test_quota(self):
        output, errors = self.run_example("Recovering from a full quota")
        self.assertIn("database space exceeded", errors)
        self.assertRegex(output, r"(?s)NOSPACE.*compacted revision \d+\nFinished defragmenting.*NOSPACE *\nOK\n$")

    def test_readme(self):
        test, command = re.search(r"(?m)^    \$ cat lock\.sh\n((?:    [^$].*\n)+)    \$ ((?:.+\n)+)", read(ROOT / "README.md")).groups()
        self.file("lock.sh", textwrap.dedent(test))
        output, _ = self.run_script(command + "echo status $?\n")
        self.assertRegex(output, r"holder  A.*\nstatus 0\n$")


if __name__ == "__main__":
    main()
