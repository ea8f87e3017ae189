"""`etcdscope serve -- COMMAND` with signals, and on a terminal."""

import fcntl
import os
import pty
import select
import signal
import sys
import termios

from served import ETCDSCOPE, PATIENCE, main, needs_linux, read, until
from wrapped import WrappedCase, default_signals

# It prints each signal that it gets, and exits with 7 once the file `end` exists.
SIGNAL_PRINTER = r"""
import os, signal, time
for s in signal.SIGTERM, signal.SIGHUP, signal.SIGINT, signal.SIGQUIT:
    signal.signal(s, lambda number, _: os.write(1, signal.Signals(number).name.encode() + b"\n"))
os.write(1, b"ready\n")
while os.getppid() != 1 and not os.path.exists("end"):
    time.sleep(0.02)
os._exit(7)
"""


class Signals(WrappedCase):
    def test_signals_of_processes_are_forwarded(self):
        serve = self.spawn(ETCDSCOPE, "serve", "--control=c", "--", sys.executable, "-c", SIGNAL_PRINTER)
        self.assertEqual(serve.stdout.readline(), "ready\n")
        for number in signal.SIGTERM, signal.SIGHUP, signal.SIGINT, signal.SIGQUIT:
            serve.send_signal(number)
            self.assertEqual(serve.stdout.readline(), number.name + "\n")
        self.assertEqual(self.finish(self.spawn(ETCDSCOPE, "ctl", "--control=c", "put a 1")), (0, "OK\n", ""))
        self.file("end", "")
        self.assertEqual(self.finish(serve), (7, "", ""))

    def test_command_may_take_its_time_after_sigterm(self):
        """Plain serve ends by force two seconds after the signal."""
        serve = self.start("trap 'sleep 2.5; ctl put a 1; exit 4' TERM; echo ready; while :; do sleep 0.1; done")
        serve.stdout.readline()
        serve.terminate()
        self.assertEqual(self.finish(serve), (4, "OK\n", ""))

    @needs_linux
    def test_end_of_the_command_interrupts_a_wait(self):
        self.file("s.scope", "kube on\n")
        serve = self.start("ctl put a 1; { ctl wait 720h & ctl wait 720h & } >/dev/null 2>&1; cat", "--clock=manual", "--record=r", "s.scope")
        serve.stdout.readline()

        def cpu_ns():
            return int(read("/proc/%d/schedstat" % serve.pid).split()[0])

        before = cpu_ns()
        until(lambda: cpu_ns() > before + 50e6)
        self.assertEqual(self.finish(serve), (0, "", ""))
        self.assertRegex(read(self.file("r")), r"\nput a 1\n(wait \d+ms\n)+$")


class Terminal(WrappedCase):
    def open(self, *words):
        def take_terminal():
            default_signals()
            fcntl.ioctl(0, termios.TIOCSCTTY, 0)

        self.terminal, theirs = pty.openpty()
        self.addCleanup(os.close, self.terminal)
        self.addCleanup(os.close, theirs)
        self.seen = ""
        return self.spawn(*words, stdin=theirs, stdout=theirs, stderr=theirs, preexec_fn=take_terminal,
                          env={**self.environment, "TERM": "xterm", "PS1": "prompt$ ", "HISTFILE": ""})

    def type(self, keys, expected):
        """Returns what the terminal has shown, up to the expected text."""
        os.write(self.terminal, keys.encode())
        while expected not in self.seen:
            self.assertTrue(select.select([self.terminal], [], [], PATIENCE)[0], self.seen)
            self.seen += os.read(self.terminal, 4096).decode()
        before, _, self.seen = self.seen.partition(expected)
        return before

    def test_interactive_shell(self):
        serve = self.open(ETCDSCOPE, "serve", "--", "bash", "--norc")
        self.assertNotRegex(self.type("", "prompt$ "), "listening|1049h")
        for key in "\x03", "\x1a":
            self.type("sh -c 'echo $((6*7)); exec sleep 600'\n", "42\r\n")
            self.type(key, "prompt$ ")
        self.type("kill -KILL %1; wait; etcdscope ctl kill leader\n", "S1 was killed")
        self.type("exit 5\n", "exit")
        self.assertEqual(self.finish(serve)[0], 5)

    def test_keys_are_not_forwarded(self):
        """The command leaves the terminal's process group, so it could get their signals only from serve."""
        serve = self.open(ETCDSCOPE, "serve", "--", sys.executable, "-c", "import os; os.setpgid(0, 0)" + SIGNAL_PRINTER)
        self.type("", "ready")
        self.type("\x03", "^C")
        self.type("\x1c", "^\\")
        serve.terminate()
        shown = self.type("", "SIGTERM")
        self.file("end", "")
        self.assertEqual((self.finish(serve)[0], shown), (7, ""))

    def test_ctrl_c_ends_a_loop_around_serve(self):
        loop = self.open("bash", "-c", "for i in 1 2; do etcdscope serve -- sh -c 'echo ready; exec sleep 600'; done")
        self.type("", "ready")
        self.type("\x03", "^C")
        self.assertEqual(self.finish(loop)[0], -signal.SIGINT)


if __name__ == "__main__":
    main()
