"""Explanations describe the real cluster, not the simulator."""

import os
import re
import shutil
import subprocess
import textwrap
import unittest

from harness import ETCDSCOPE, PATIENCE, Case, endpoints, run
from served import main


class Texts(Case):
    @unittest.skipUnless(shutil.which("mandoc"), "mandoc is not installed")
    def test_the_sessions_of_the_manual_as_rendered(self):
        page = re.sub(".\b", "", subprocess.check_output(["mandoc", "-Tascii", "man/etcdscope-connect.1"], text=True))
        sessions = "".join(textwrap.dedent(block) for block in re.findall(r"(?m)^ +\$ .*\n(?:.+\n)*", page))
        commands = "".join(re.findall(r"(?m)^\$ (.*\n)", sessions))
        members = self.cluster(3)
        members[0].lead(members)  # its snapshot then has every acknowledged write
        commands = re.sub(r"(?i)(endpoints[= ])\S+", r"\g<1>" + members[0].url, commands)
        commands = re.sub(r"(export ETCDCTL_ENDPOINTS=)\S+", r"\g<1>" + ",".join(member.url for member in members), commands)
        self.assertIn("etcdscope run", commands)
        self.assertIn("sh undo.sh", commands)
        environment = dict(self.environment, PATH=os.pathsep.join([os.path.dirname(ETCDSCOPE), members[0].programs, os.environ["PATH"]]))
        status, text = run("sh", "-c", "umask 022\n" + commands, input="", cwd=self.home, env=environment)
        without_log = re.sub(r'(?m)^{"level":"info".*\n', "", text)  # of `snapshot save`
        self.assertEqual((status, without_log), (0, re.sub(r"(?m)^\$ .*\n", "", sessions)))
        script = self.home / "undo.sh"
        self.assertEqual(script.stat().st_mode & 0o777, 0o600)
        script.unlink()
        mistaken = re.search(r".*>undo.sh.*", commands)[0].replace("diff 3", "diff 99")
        self.assertEqual((run("sh", "-c", mistaken, cwd=self.home, env=environment)[0], script.exists()), (2, False))

    def test_exit_sets_the_status(self):
        member = self.member()
        for lines, status in ("exit 3\n", 3), ("get a --rev=99 || exit 4\n", 4), ("get a || exit 4\n", 0):
            self.assertEqual(self.etcdscope("connect", endpoints([member]), lines=lines)[0], status, lines)

    def test_a_script_warns_on_standard_error(self):
        member = self.member()
        client = member.client()
        client.call("Lease/LeaseGrant", {1: 3000, 2: 1})
        client.call("KV/Put", {1: "/lock", 2: "me", 3: 1})
        client.put("/object", '{"apiVersion":"a/v1","kind":"Thing"}')
        member.ctl("del", "/", "--prefix")
        left_out = r"keys with a lease.*: 1 \(/lock\).*\n"
        named = "WARNING: Kubernetes objects that differ.*: 1\n"
        absent = named + ".*undelete -n NAMESPACE --rev=3 -o yaml.*kubectl create.*\n"
        for line, warnings, ending in (("diff 4 3 --script", absent + left_out, "# " + left_out),
                                       ("diff 4 3 /object --script", absent, "exit 1\n"),
                                       ("diff 4 3 /lock --script", ".*will now never expire: 1\n", "exit 1\n"),
                                       ("diff 4 3 / --script", "no difference.*\n", "# no difference.*\n"),
                                       ("diff 4 3 /", "", "# no difference.*; --prefix selects.*\n"),
                                       ("diff 3 4 --script", named, "exit 1\n")):
            with self.subTest(line):
                done = subprocess.run([ETCDSCOPE, "connect", endpoints([member]), "--rev=3"], input=line + "\n", env=self.environment,
                                      capture_output=True, text=True, timeout=PATIENCE, check=True)
                self.assertRegex(done.stderr, "^" + warnings + "note: observed.*\n$")
                self.assertRegex(done.stdout, ending + "$")

    def test_unobserved_revisions_are_not_called_compacted(self):
        member = self.member()
        member.ctl("put", "a", "1")
        text = self.pipe(member, "diff 1 2\ndeleted\nhistory b\nhistory a -w json\n")
        self.assertIn("revision 1 is outside the observed range", text)
        self.assertNotIn("compact", text)

    def test_why_explains_the_last_error(self):
        member = self.member()
        text = self.pipe(member, "why\nget a --rev=9\nwhy\nput a 1\nwhy\n")
        self.assertIn(self.etcdscope("why", "etcdserver: mvcc: required revision is a future revision")[1], text)
        self.assertRegex(text, "(?s)^No command has failed.*--allow=write.*not from the cluster")

    def test_why_explains_a_failed_compare_and_a_canceled_watch(self):
        member = self.member()
        for command in ("put", "a", "1"), ("put", "a", "2"), ("compact", "3"):
            member.ctl(*command)
        session = self.connect([member])
        session.send("txn if 'mod(\"a\") = \"2\"' then 'get a'\nwhy\nwatch a --rev=2\n")
        session.expect("A comparison of the txn was false")
        session.expect("w1: canceled")
        session.send("why\n")
        session.expect(re.escape(self.etcdscope("why", "etcdserver: mvcc: required revision has been compacted")[1]))

    def test_help_promises_no_undo(self):
        text = self.pipe(self.member(), "help\nhelp all\nhelp back\nhelp export\nhelp kill\n")
        self.assertEqual(text.count("undoes nothing"), 3)
        self.assertNotRegex(text, "resets the cluster|worksheet|SIGKILL")

    def test_no_advice_needs_the_simulator(self):
        member = self.member()
        lines = "auth status\nget a --max-mod-rev=1\n"
        texts = self.pipe(member, lines + "kube off\nhelp why\nhelp member\nget a > file\n"), self.etcdscope("run", endpoints([member]), "-", lines=lines)[1]
        for text in texts:
            self.assertIn("--max-mod-rev needs etcd 3.6", text)
            self.assertNotRegex(text, "new --etcd|`(new|save|start|why w1)")

    def test_terms_and_usage_errors_fit_a_real_cluster(self):
        text = self.pipe(self.member(), "help quorum\nhelp lease\nwait soon\nwhy\nwait --soon\nexport\n")
        self.assertEqual(text.count("See `etcdscope demo "), 2)
        self.assertIn("wait needs a duration, as in", text)
        self.assertIn("`export <file> [--force]`", text)
        self.assertNotIn("quiet", text)

    def test_jobs_lists_a_watcher(self):
        self.assertRegex(self.pipe(self.member(), "watch /watched\njobs\n"), "(?m)^w1 .*/watched")

    def test_the_exit_status_of_jobs(self):
        member = self.member()
        for line, status in ("jobs", 0), ("jobs x", 1), ("jobs --x", 1), ("jobs x\njobs", 1):
            self.assertEqual(self.etcdscope("connect", endpoints([member]), lines=line + "\n")[0], status, line)

    def test_diff_knows_that_an_unloaded_key_existed(self):
        member = self.member()
        member.fill(["k%d" % i for i in range(20001)])
        writes = "show store\nput k3 x\ndel k1\nput k2x x\ndel k2\nput k2 x\nput z x\ndel z\n"
        text = self.pipe(member, writes + "diff start end\ndiff end start k1\ndiff start start\n", "--allow=write")
        self.assertRegex(text, "deleted  del k1 .*not loaded\nchanged  put k2 x .*\nadded    put k2x x\nchanged  put k3 x .*not loaded\n"
                               ".*note:.*\nadded    k1 .*not loaded\n.*note:.*\n.*no difference")

    def test_the_client_pane_marks_cut_output(self):
        member = self.member()
        member.fill(["k%d" % i for i in range(100)], "v" * 100)
        self.assertIn(" more\n", self.pipe(member, "get k --prefix\nshow screen\n"))
        self.assertIn("more bytes are not kept", self.pipe(member, "get k --prefix\nshow client 200x100\n"))
        self.assertNotIn(" more\n", self.pipe(member, "lease list\nshow screen\n"))


if __name__ == "__main__":
    main()
