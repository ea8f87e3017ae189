"""A line that succeeds, but probably not as it was meant, gets its warning in every front end."""

import subprocess
import tempfile

from harness import ETCDSCOPE, PATIENCE, Case, Session, endpoints
from served import Server, main

DROPPED, NOT_UNDONE = "put stores only the first word", "nothing was undone"
SIMULATED, REAL = {"pipe", "plain", "repl", "screen", "serve"}, {"connect", "connect --plain", "connect's screen"}
SCRIPTED = {"run", "run --endpoints", "ctl"}  # they have no `undo`
ALL = SIMULATED | REAL | SCRIPTED

# A line, a warning, the front ends that print it, and those that do not.
TABLE = (("put /motd hello world", DROPPED, ALL, set()),
         ("etcdctl put --prev-kv /motd a b c", DROPPED, ALL, set()),
         ("put /motd 'hello world' --prev-kv", DROPPED, set(), ALL),
         ("put /motd hello world; get /motd", DROPPED, ALL - {"ctl"}, set()),
         ("undo", NOT_UNDONE, REAL, SIMULATED),
         ("undo 5", NOT_UNDONE, REAL, set()),
         ("get /motd && undo", NOT_UNDONE, REAL, set()),
         ("back", NOT_UNDONE, set(), REAL))


class Warnings(Case):
    def setUp(self):
        super().setUp()
        self.etcd = self.member()
        self.real = [endpoints([self.etcd]), "--allow=write"]

    def piped(self, arguments, lines):
        done = subprocess.run([ETCDSCOPE, *arguments], input=lines + "\n", cwd=self.home, env=self.environment, capture_output=True,
                              text=True, timeout=PATIENCE)
        return done.returncode, done.stdout, done.stderr

    def on_screen(self, arguments, line, awaited):
        """Returns all that was drawn until `awaited` was."""
        session = Session(self, arguments, terminal=True)
        session.expect("STORE")
        session.send(":" + line + "\r")
        session.expect(awaited)
        return session.text

    def served(self, front_end, line):
        server = Server(tempfile.mkdtemp(dir=self.home), "--control=../ctl.sock")
        try:
            return server.type(line, may_fail=True) if front_end == "serve" else self.piped(["ctl", "--control=ctl.sock", line], "")[2]
        finally:
            server.stop()

    def messages(self, front_end, line, awaited):
        screens = {"screen": ["--members=1"], "connect's screen": ["connect", *self.real]}
        pipes = {"pipe": [], "plain": ["--plain"], "repl": ["repl"], "run": ["run", "-"], "run --endpoints": ["run", *self.real, "-"],
                 "connect": ["connect", *self.real], "connect --plain": ["connect", "--plain", *self.real]}
        if front_end in screens:
            return self.on_screen(screens[front_end], line, awaited)
        return "".join(self.piped(pipes[front_end], line)[1:]) if front_end in pipes else self.served(front_end, line)

    def test_the_table(self):
        for line, warning, warned, silent in TABLE:
            for front_end in sorted(warned):
                with self.subTest(line=line, front_end=front_end):
                    self.assertIn(warning, self.messages(front_end, line, warning))
            for front_end in sorted(silent - {"screen", "connect's screen"}):  # nothing marks the end of a screen's output
                with self.subTest(line=line, front_end=front_end):
                    self.assertNotIn(warning, self.messages(front_end, line, None))

    def test_a_warning_does_not_stop_a_pipe(self):
        status, out, err = self.piped(["connect", *self.real], "put /a 1 2\nundo\ncontinue\nput /b 2")
        self.assertEqual((status, out), (0, "OK\nOK\n"))
        self.assertRegex(err, "^warning: %s.*\nwarning: %s.*Undoing a mistake.*\n$" % (DROPPED, NOT_UNDONE))
        self.assertEqual(self.etcd.ctl("get", "/", "--prefix"), "/a\n1\n/b\n2\n")

    def test_a_later_error_has_its_own_line(self):
        status, _, err = self.piped(["connect", *self.real], "undo; put /a 1")
        self.assertEqual(status, 2)
        self.assertRegex(err, "^warning: %s.*\nthe screen shows the past, so nothing was sent" % NOT_UNDONE)

    def test_a_warning_hides_no_notice(self):
        _, _, err = self.piped(["connect", *self.real], "put /a 1 2; export screen.txt")
        self.assertRegex(err, "^warning: %s.*\nexported the screen" % DROPPED)

    def test_serve_runs_the_rest_of_the_line(self):
        for command in "show endpoints", "show clients", "continue", "follow off":
            said = self.served("serve", "put /a 1 2; %s && put /b done; get /b" % command)
            self.assertIn("/b\ndone\n", said, command)

    def test_a_command_of_the_screen_joins_no_messages(self):
        self.assertIn("without the screen\nThat command needs", self.served("serve", "theme dark"))
        self.assertEqual(self.served("ctl", "theme dark"), "theme works only when typed on the screen\n")

    def test_a_failed_command_gets_no_warning(self):
        for line in "put /a 1 2 --lease=1", "undo x":
            status, out, err = self.piped(["connect", *self.real], line)
            self.assertNotEqual(status, 0)
            self.assertNotIn("warning", out + err)


if __name__ == "__main__":
    main()
