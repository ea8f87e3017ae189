"""A mistyped, truncated or interrupted line causes no write that was not intended."""

import signal

from harness import Case, Session, endpoints, until
from served import main

BRANCHES = "\n\ndel /b\n\nput /c 1\n\n"


def utf8(text):
    """The harness sends text as Latin-1."""
    return text.encode().decode("latin-1")


class Mistakes(Case):
    def setUp(self):
        super().setUp()
        self.etcd = self.member()
        self.etcd.fill(["/a", "/b"])
        self.options = (endpoints([self.etcd]), "--allow=write")

    def writes(self):
        return self.etcd.status()["header"]["revision"] - 2

    def write_requests(self):
        return {method: self.etcd.requests(method) for method in ("Put", "DeleteRange", "Txn", "LeaseGrant")}

    def terminal(self, *options):
        session = Session(self, ["connect", *self.options, *options], terminal=True)
        session.expect("WRITE")
        return session

    def test_a_mistyped_write_is_rejected(self):
        for line in ("del /a \u2013prefix", "etcdctl del /a \u2014-prefix", "put /a 1 \u2013lease=1", "put /a \u201cx y\u201d",
                     "del /a >log", "del /a 2>log", "del /a \\\n", "etcdctl del /a \\"):
            for mode in ["connect"], ["run", "-"]:
                with self.subTest(line=line, mode=mode):
                    self.assertEqual(self.etcdscope(*mode, *self.options, lines=utf8(line))[0], 2)
        self.assertEqual(self.writes(), 0)
        self.assertEqual(self.pipe(self.etcd, utf8("put /a '\u2013x'\ndel /b '>log'\n"), "--allow=write"), "OK\n1\n")

    def test_a_quoted_line_is_not_sent(self):
        before = self.write_requests()
        for line in "> put /c 1", "> del /a", "  > del /a", "> txn if mod(/a) > 0 then del /a", "> lease grant 60":
            with self.subTest(line):
                status, text = self.etcdscope("connect", *self.options, lines=line + "\n")
                self.assertEqual((status, "may mark a quotation, so the line was not sent" in text), (2, True), text)
        session = self.terminal("--plain")
        session.send("> del /a\n")
        session.expect("may mark a quotation")
        session.send("quit\n")
        session.exit_status()
        self.assertEqual(self.write_requests(), before)
        self.assertEqual(self.pipe(self.etcd, "del /a\n", "--allow=write"), "1\n")
        self.assertNotEqual(self.write_requests(), before)

    def test_no_pasted_write_follows_an_error(self):
        for first in "tnx", "sudo docker exec e etcdctl txn", "K=$(date)", "put /a 1 --lease=9", "put /a " + "x" * 5000:
            with self.subTest(first[:40]):
                session = self.terminal("--plain")
                session.send("wait 200ms\n" + first + BRANCHES + "quit\n")
                session.exit_status()
                self.assertEqual(self.writes(), 0)

    def test_a_write_is_sent_once_the_error_has_been_shown(self):
        session = self.terminal("--plain")
        session.send("tnx\n")
        session.expect("unknown command")
        session.send("etcdctl put /a 1 --lease=9 || etcdctl put /a 2\nput /a 3\nquit\n")
        session.exit_status()
        self.assertEqual(self.writes(), 2)

    def test_the_screen_does_not_run_the_branches_of_a_mistyped_txn(self):
        session = self.terminal()
        session.send(":\x1b[200~tnx" + BRANCHES + "quit\n\x1b[201~")
        session.exit_status()
        self.assertEqual(self.writes(), 0)

    def test_ctrl_c_drops_writes_that_were_typed_ahead(self):
        session = self.terminal()
        session.send(":etcdctl put /a 1 && sleep 3600\rdel /b\rquit\r")
        until(self.writes)
        session.process.send_signal(signal.SIGINT)
        session.exit_status()
        self.assertEqual(self.writes(), 1)

    def test_ctrl_d_sends_no_partial_line(self):
        session = self.terminal("--plain")
        session.send("del /a\x04\x04")
        session.exit_status()
        self.assertEqual(self.writes(), 0)

    def test_a_script_stops_at_a_write_that_was_never_sent(self):
        self.etcd.ctl("user", "add", "root:pw")
        self.etcd.ctl("auth", "enable")
        options = (*self.options, "--user=root:pw")
        for line in "put /c 1 --user=root:wrong", "put /c 1 --command-timeout=0s", "del /a /b --range":
            with self.subTest(line):
                self.assertEqual(self.etcdscope("run", *options, "-", lines=line + "\ndel /b\n")[0], 1)
        self.assertEqual(self.etcd.ctl("get", "/b", "--user=root:pw"), "/b\nv\n")

    def test_an_interrupted_script_names_its_line(self):
        (self.home / "a.scope").write_text("put /a 1\nwait 1h\ndel /b\n")
        session = Session(self, ["run", *self.options, "a.scope"], terminal=False)
        session.expect("OK")
        session.process.send_signal(signal.SIGINT)
        session.expect("a.scope:2: interrupted")
        self.assertEqual((session.exit_status(), self.writes()), (-signal.SIGINT, 1))


if __name__ == "__main__":
    main()
