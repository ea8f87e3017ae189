"""Runs `etcdscope serve -- COMMAND`, and checks that it leaves no process, socket or directory."""

import contextlib
import os
import signal
import subprocess

from served import ETCD, ETCDSCOPE, PATIENCE, Case, until

CTL = 'ctl() { etcdscope ctl "$@"; }; '


def has_processes(group):
    try:
        os.killpg(group, 0)
    except ProcessLookupError:
        return False
    return True


def kill_group(group):
    with contextlib.suppress(ProcessLookupError):
        os.killpg(group, signal.SIGKILL)


def default_signals():
    """A test runner in the background ignores some, and its children would too."""
    for number in signal.SIGINT, signal.SIGQUIT, signal.SIGHUP:
        signal.signal(number, signal.SIG_DFL)


class WrappedCase(Case):
    def setUp(self):
        super().setUp()
        self.temporary = self.file("t")
        os.mkdir(self.temporary)
        self.environment = {"PATH": os.pathsep.join([os.path.dirname(ETCDSCOPE), ETCD, os.environ["PATH"]]), "TMPDIR": self.temporary}
        self.environment.update((name, value) for name, value in os.environ.items() if name.endswith("SAN_OPTIONS"))

    def tearDown(self):
        super().tearDown()
        self.assertEqual(os.listdir(self.temporary), [])

    def spawn(self, *words, **how):
        """Starts a program as the leader of a new process group."""
        defaults = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "env": self.environment,
                    "preexec_fn": default_signals}
        process = subprocess.Popen(words, cwd=self.folder, text=True, start_new_session=True, **{**defaults, **how})
        self.addCleanup(kill_group, process.pid)
        return process

    def start(self, script, *options, **how):
        """Starts serve with a script of sh, in which `ctl` stands for `etcdscope ctl`."""
        return self.spawn(ETCDSCOPE, "serve", *options, "--", "sh", "-ec", CTL + script, **how)

    def finish(self, process, text=None, timeout=PATIENCE):
        """Returns the exit status, the standard output and the standard error."""
        output, errors = process.communicate(text, timeout=timeout)
        until(lambda: not has_processes(process.pid))
        return process.returncode, output, errors

    def sh(self, script, *options, **how):
        return self.finish(self.start(script, *options, **how))

    def output(self, script, *options, **how):
        """Returns the standard output of a script that must succeed without a message."""
        status, output, errors = self.sh(script, *options, **how)
        self.assertEqual((status, errors), (0, ""), output)
        return output
