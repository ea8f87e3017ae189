"""`etcdscope serve -- COMMAND` as a process: streams, environment, exit status and signals."""

import fcntl
import os
import pty
import resource
import select
import signal
import socket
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


class Process(WrappedCase):
    def test_command_owns_the_streams_and_shares_the_process_group(self):
        serve = self.spawn(ETCDSCOPE, "serve", "--", sys.executable, "-c",
                           "import os, sys; print(os.getppid(), os.getpgrp(), input(), sys.argv[1:]); print('e', file=sys.stderr)", "--help", "--", "")
        self.assertEqual(self.finish(serve, "quit\n"), (0, "%d %d quit ['--help', '--', '']\n" % (serve.pid, serve.pid), "e\n"))

    def test_plain_prints_on_standard_error(self):
        self.assertEqual(self.sh("ctl kill S3 >/dev/null", "--plain"), (0, "", "etcdscope: S3 was killed\n"))

    @needs_linux
    def test_command_inherits_what_it_would_without_serve(self):
        def prepare():
            default_signals()
            os.umask(0o027)
            resource.setrlimit(resource.RLIMIT_NOFILE, (200, resource.getrlimit(resource.RLIMIT_NOFILE)[1]))
            signal.signal(signal.SIGHUP, signal.SIG_IGN)

        for probe in ["grep", "-E", "^(Umask|SigIgn|SigBlk|Max open)", "/proc/self/status", "/proc/self/limits"], ["ls", "/proc/self/fd"]:
            expected = self.finish(self.spawn(*probe, preexec_fn=prepare))
            self.assertEqual(self.finish(self.spawn(ETCDSCOPE, "serve", "--record=" + probe[0], "--", *probe, preexec_fn=prepare)), expected)

    def test_ports_and_socket_are_private(self):
        serve = self.start('echo "$ETCDCTL_ENDPOINTS $ETCDSCOPE_CONTROL"; cat')
        endpoints, control = serve.stdout.readline().split()
        self.assertRegex(endpoints, r"^(http://127\.0\.0\.1:\d+,?){3}$")
        self.assertNotIn(":2379,", endpoints)
        self.assertEqual(os.stat(os.path.dirname(control)).st_mode & 0o777, 0o700)
        self.assertEqual(self.finish(serve), (0, "", ""))
        self.assertFalse(os.path.exists(os.path.dirname(control)))

    def test_socket_is_found_from_any_directory(self):
        long = self.file("d" * 120)
        os.mkdir(long)
        script = 'cd /; ctl put a 1; dirname "$ETCDSCOPE_CONTROL"'
        for directory in long, "t":
            result, parent = self.output(script, env={**self.environment, "TMPDIR": directory}).split()
            self.assertEqual((result, os.path.exists(parent)), ("OK", False))
        if len(self.folder) < 90:
            self.assertEqual(self.output(script, "--control=c"), "OK\n%s\n" % os.path.realpath(self.folder))
            self.assertFalse(os.path.exists(self.file("c")))

    def test_etcdctl_variables_reach_neither_command_nor_recording(self):
        with socket.create_server(("127.0.0.1", 0)) as other:
            own = {"ETCDCTL_ENDPOINTS": "127.0.0.1:%d" % other.getsockname()[1], "ETCDCTL_USER": "ann:hunter2", "ETCDCTL_WRITE_OUT": "json",
                   "ETCDCTL_": "x", "ETCDSCOPE_CONTROL": "elsewhere", "MY_ETCDCTL_X": "kept"}
            script = 'env | grep ETCDCTL | cut -d= -f1 | sort; test "$ETCDCTL_ENDPOINTS" = "$(ctl show endpoints)"; etcdctl --dial-timeout=60s put k v'
            self.assertEqual(self.output(script, "--record=r", env={**self.environment, **own}), "ETCDCTL_ENDPOINTS\nMY_ETCDCTL_X\nOK\n")
            self.assertEqual(select.select([other], [], [], 0)[0], [])
        self.assertIn("-- put k v", read(self.file("r")))
        self.assertNotRegex(read(self.file("r")), r"\bann\b|hunter2")

    def test_exit_status(self):
        for script, status in ("exit 0", 0), ("exit 3", 3), ("kill -TERM $$", 143), ("kill -KILL $$", 137), ("exit 130", 130), ("kill -INT $$", -signal.SIGINT):
            self.assertEqual(self.sh(script), (status, "", ""), script)
        self.file("lesson.scope", "put a 1\n")
        for words, status, message in [(["./missing"], 127, "cannot run ./missing"), (["./lesson.scope"], 126, "cannot run ./lesson.scope"),
                                       ([], 2, "expected a command"), ([""], 2, "expected a command")]:
            result = self.finish(self.spawn(ETCDSCOPE, "serve", "--", *words))
            self.assertEqual((result[:2], message in result[2]), ((status, ""), True), result)

    def test_status_survives_an_ignored_sigchld(self):
        self.assertEqual(self.sh("exit 3", preexec_fn=lambda: signal.signal(signal.SIGCHLD, signal.SIG_IGN))[0], 3)

    def test_failed_set_up_runs_no_command(self):
        for line in "kill S9", "kill S9 2>/dev/null", "nonsense", "get a --rev=9 || exit 1", "get a --rev=9 || exit", "exit 5":
            self.file("s.scope", "put a 1\n%s\n" % line)
            status, output, errors = self.sh("echo ran", "--record=r", "s.scope")
            self.assertEqual((status, output, os.path.exists(self.file("r"))), (2, "", False), line)
            self.assertRegex(errors, r"^etcdscope: s.scope:2: .+\n$")
        self.file("s.scope", "kill S9 || true\nkill S9\n| Error: unknown member\nget a --rev=9\nput a 1 || exit 1\nexit\nput a 2\n")
        self.assertEqual(self.output("ctl get a", "s.scope"), "a\n1\n")

    def test_children_of_the_command_continue(self):
        os.mkfifo(self.file("go"))
        serve = self.start("{ cat go; echo late; } &")
        self.assertEqual(serve.wait(PATIENCE), 0)
        self.file("go", "")
        self.assertEqual(self.finish(serve), (0, "late\n", ""))

    def test_quit_is_rejected(self):
        status, output, errors = self.sh("ctl quit || echo $?; ctl exit || echo $?; ctl put a 1")
        self.assertEqual((status, output, errors.count("exit from that command")), (0, "2\n2\nOK\n", 2))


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
