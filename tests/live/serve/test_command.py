"""`etcdscope serve -- COMMAND` as a process: streams, environment and exit status."""

import os
import resource
import select
import signal
import socket
import sys

from served import ETCDSCOPE, PATIENCE, main, needs_linux, read
from wrapped import WrappedCase, default_signals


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
            self.assertRegex(errors, r"^(etcdscope: s.scope:2: .+\n){%d}$" % (2 if line.startswith("get") else 1))
        self.file("s.scope", "kill S9 || true\nkill S9\n| Error: unknown member\nput a 1 || exit 1\nexit\nput a 2\n")
        self.assertEqual(self.output("ctl get a", "s.scope"), "a\n1\n")

    def test_unexpected_errors_of_the_set_up_are_printed(self):
        put, error = "put a b --lease=123", "Error: etcdserver: requested lease not found"
        self.file("s.scope", "\n".join([put + " || true", put + " 2>/dev/null", put, "| " + error, put, "exit", ""]))
        self.assertEqual(self.sh("echo ran", "s.scope"), (0, "ran\n", "etcdscope: s.scope:5: %s\n" % error))

    def test_a_command_that_never_ran_leaves_no_new_recording(self):
        self.file("text", "")
        for command, directory, status in ("./missing", self.temporary, 127), ("./text", self.temporary, 126), ("true", self.file("none"), 2):
            serve = self.spawn(ETCDSCOPE, "serve", "--record=r", "--", command, env={**self.environment, "TMPDIR": directory})
            self.assertEqual((self.finish(serve)[0], os.path.exists(self.file("r"))), (status, False), command)
        self.assertEqual(self.sh("ctl put a 1; exit 127", "--record=r")[0], 127)
        self.assertEqual(self.finish(self.spawn(ETCDSCOPE, "serve", "--record=r", "r", "--", "./missing"))[0], 127)
        self.assertIn("put a 1", read(self.file("r")))

    def test_missing_temporary_directory_is_named(self):
        for options in [], ["--record=r"], ["--control=c"]:
            status, _, errors = self.sh("true", *options, env={**self.environment, "TMPDIR": self.file("none")})
            self.assertEqual((status, "set TMPDIR to a writable directory" in errors), (2, True), errors)

    def test_resume_prints_like_pause(self):
        self.assertEqual(self.output("ctl pause S2; ctl resume S2", "--clock=manual"), "S2 was paused\nS2 was resumed\n")

    def test_children_of_the_command_continue(self):
        os.mkfifo(self.file("go"))
        serve = self.start("{ cat go; echo late; } &")
        self.assertEqual(serve.wait(PATIENCE), 0)
        self.file("go", "")
        self.assertEqual(self.finish(serve), (0, "late\n", ""))

    def test_quit_is_rejected(self):
        status, output, errors = self.sh("ctl quit || echo $?; ctl exit || echo $?; ctl put a 1")
        self.assertEqual((status, output, errors.count("exit from that command")), (0, "2\n2\nOK\n", 2))


if __name__ == "__main__":
    main()
