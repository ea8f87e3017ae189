"""Real etcd members on loopback in a temporary directory, and a shell that fills in the placeholders of our advice."""

import functools
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
import realetcd
from realetcd import Failure, Unavailable, free_port, member_flags, programs, start_etcd

ETCDSCOPE = os.path.abspath(os.environ.get("ETCDSCOPE", "build/etcdscope"))
SERIES = ("3.4", "3.5")
PORTS = (22001, 23789)
TIMEOUT_S = int(os.environ.get("ADVICE_TIMEOUT", 300))
# Errors of the first seconds after a start or an election.
TRANSIENT = re.compile("unhealthy cluster|timed out|deadline exceeded|leader changed|no leader|not capable|in sync with leader")

until = functools.partial(realetcd.until, patience=TIMEOUT_S, every=0.25)


def require(condition, message):
    if not condition:
        raise Failure(message)


def loopback_url(scheme):
    return "%s://127.0.0.1:%d" % (scheme, free_port(*PORTS))


class Member:
    def __init__(self, directory, name, series, scheme):
        self.directory, self.name, self.process = directory, name, None
        self.letter = name.upper()
        self.url, self.peer_url = loopback_url(scheme), loopback_url(scheme)
        self.log = directory / (name + ".log")
        self.run_offset = 0  # where the log of the latest start begins
        self.settings = {"series": series}
        self.configure(member_flags(name, "lib/" + name, self.url, self.peer_url))

    def configure(self, words):
        """Takes --flag=value, ETCD_VARIABLE=value, series=X.Y and user=NAME.  An empty value removes the setting."""
        self.settings.update(word.split("=", 1) for word in words)
        self.settings = {key: value for key, value in self.settings.items() if value}

    def start(self):
        flags = ["%s=%s" % item for item in self.settings.items() if item[0].startswith("--")]
        variables = {key: value for key, value in self.settings.items() if key.startswith("ETCD_")}
        self.run_offset = self.log.stat().st_size if self.log.exists() else 0
        self.process = start_etcd(flags, programs(self.settings["series"]), self.log, cwd=self.directory, env=variables,
                                  user=self.settings.get("user"))

    def is_running(self):
        return self.process is not None and self.process.poll() is None

    def stop(self, how=signal.SIGTERM):
        if self.is_running():
            self.process.send_signal(how)
            until(lambda: not self.is_running(), self.name + " to stop")

    def read_log(self, offset=0):
        return self.log.read_bytes()[offset:].decode(errors="replace")


class Watcher:
    """A client that reads the revision when it starts, and watches the key `watched` on C from there."""

    def __init__(self, bed):
        self.bed, self.process, self.log = bed, None, bed.directory / "watcher.out"

    def start(self):
        revision = int(re.search(r'"revision":(\d+)', self.bed.succeed("etcdctl get watched -w json"))[1])
        with self.log.open("w") as log:
            self.process = subprocess.Popen(["etcdctl", "--endpoints=" + self.bed.values["C"], "watch", "watched", "--rev=%d" % (revision + 1)],
                                            env=self.bed.environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def is_running(self):
        return self.process is not None and self.process.poll() is None

    def stop(self):
        if self.is_running():
            self.process.kill()
            self.process.wait()

    def expect(self, pattern):
        until(lambda: re.search(pattern, self.log.read_text()), "the watcher to print " + pattern)


class Testbed:
    """The cluster is the last SIZE of A, B and C, so that C, the faulty member of our advice, always exists.  D is a spare.

    A cluster of five is A to E."""

    def __init__(self, series, size, scheme="http"):
        self.series, self.transcript, self.mounts = series, [], []
        self.watcher = None
        self.environment = {"PATH": os.pathsep.join([programs(series), os.path.dirname(ETCDSCOPE), os.environ["PATH"]]), "ETCDCTL_API": "3"}
        self.directory = pathlib.Path(tempfile.mkdtemp(prefix="etcdscope-advice-"))
        self.directory.chmod(0o755)
        (self.directory / "lib").mkdir()
        self.members = {letter: Member(self.directory, letter.lower(), series, scheme) for letter in "ABCDE"}
        self.cluster = [self.members[letter] for letter in ("ABC"[-size:] if size <= 3 else "ABCDE")]
        self.values = {"DATA_DIR": "lib/c", "NEW_DIR": "lib/new", "OLD_DIR": "lib/old", "USER": str(os.getuid()), "NAME": "c",
                       "CLUSTER": ",".join("%s=%s" % (member.name, member.peer_url) for member in self.cluster)}
        for number, (letter, member) in enumerate(self.members.items(), 1):
            member.configure(["--initial-cluster=" + self.values["CLUSTER"]])
            self.values[letter] = member.url if member in self.cluster or letter == "D" else self.cluster[0].url
            self.values["DATA_DIR%d" % number] = "lib/" + member.name
            self.values["PEER_" + letter] = member.peer_url
            self.values["PORT_" + letter] = member.url.rpartition(":")[2]
            self.values["PEER_PORT_" + letter] = member.peer_url.rpartition(":")[2]

    def __enter__(self):
        return self

    def __exit__(self, *_):
        if self.watcher:
            self.watcher.stop()
        for member in self.members.values():
            member.stop(signal.SIGKILL)
        for path in self.mounts:
            self.run("umount " + path)
        shutil.rmtree(self.directory)

    def expand(self, text):
        return re.sub(r"(?<![\w-])\w+", lambda word: self.values.get(word[0], word[0]), text)

    def run(self, command, patient=False, limit_s=None):
        """Returns the exit status, or None if the shell was killed after limit_s, and all output.

        etcdctl's default endpoint is C; patient raises its timeout, for slow machines.
        Raises Unavailable for a curl command if curl is missing."""
        if command.startswith("curl ") and not shutil.which("curl"):
            raise Unavailable("curl is not installed")
        command = self.expand(command)
        for endpoints in re.findall(r"--endpoints[= ](\S+)", command):
            own = {member.url.partition("//")[2] for member in self.members.values()}
            require({url.partition("//")[2] for url in endpoints.split(",")} <= own, command + " names a server outside the test")
        if self.series < "3.5":
            command = command.replace("etcdutl", "etcdctl")
        defaults = {} if "--endpoints" in command else {"ETCDCTL_ENDPOINTS": self.values["C"]}
        if patient and "--command-timeout" not in command:
            defaults["ETCDCTL_COMMAND_TIMEOUT"] = "30s"
        try:
            done = subprocess.run(command, shell=True, cwd=self.directory, env=self.environment | defaults, text=True, errors="replace",
                                  stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=limit_s)
            status, output = done.returncode, done.stdout
        except subprocess.TimeoutExpired as expired:
            status, output = None, (expired.output or b"").decode(errors="replace")
        self.transcript.append("$ %s\n%s" % (command, output))
        return status, output

    def succeed(self, command):
        """Returns the output.  Only transient errors are retried."""
        deadline = time.monotonic() + TIMEOUT_S
        while True:
            status, output = self.run(command, patient=True)
            if status == 0:
                return output
            is_transient = "etcdctl" in command and TRANSIENT.search(output)  # etcdscope's advice quotes such errors
            require(is_transient and time.monotonic() < deadline, "%s: %s" % (command, output.strip().rpartition("\n")[2]))
            time.sleep(1)

    def wait_ready(self, members):
        """Waits until each member has served a linearizable read."""
        def is_ready(member):
            require(member.is_running(), "%s exited: %s" % (member.name, member.read_log()[-400:].strip()))
            return self.run("etcdctl --endpoints=%s get ready" % member.url)[0] == 0

        for member in members:
            until(functools.partial(is_ready, member), member.name + " to serve")

    def learn_ids(self, through):
        """Sets the placeholders ID_A to ID_E, and ID, which is C's."""
        listing = self.succeed("etcdctl --endpoints=%s member list" % through.url)
        for letter, member in self.members.items():
            if found := re.search(r"^(\w+), .*%s," % member.peer_url, listing, re.M):
                self.values["ID_" + letter] = found[1]
        self.values["ID"] = self.values["ID_C"]
