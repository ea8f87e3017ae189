"""Real etcd members on free loopback ports, and etcdscope connected to them."""

import base64
import contextlib
import fcntl
import http.client
import json
import os
import pathlib
import pty
import re
import shutil
import signal
import struct
import subprocess
import sys
import tempfile
import termios
import threading
import unittest

sys.path.append("tests/live/serve")
from served import ETCD, ETCDSCOPE, run
from realetcd import Unavailable, free_ports, member_flags, programs, start_etcd, until
from wire import PATIENCE, Connection

# A member that listens on a Unix socket would connect to itself through https_proxy.
ENVIRONMENT = {name: value for name, value in os.environ.items()
               if not name.startswith(("ETCD_", "ETCDCTL_", "XDG_")) and name.lower() != "https_proxy"}
WITH_FSYNC = "--unsafe-no-fsync=false"  # for a member whose WAL is to hang


def end_process(process):
    process.kill()
    process.wait()


def freeze_process(process):
    """Returns when all its threads have stopped, which can be long after the signal on a busy machine."""
    process.send_signal(signal.SIGSTOP)
    os.waitpid(process.pid, os.WUNTRACED)


class Member:
    def __init__(self, case, name, ports, scheme, programs):
        self.case, self.name, self.port, self.programs = case, name, ports[0], programs
        self.url, self.peer_url = "%s://127.0.0.1:%d" % (scheme, ports[0]), "http://127.0.0.1:%d" % ports[1]
        self.data = case.directory / ("data-%d" % self.port)
        self.flags, self.process = [], None

    def start(self):
        self.log = self.data.with_suffix(".log")
        self.log.write_text("")
        flags = member_flags(self.name, self.data, self.url, self.peer_url) + ["--bcrypt-cost=4", "--unsafe-no-fsync", *self.flags]
        self.process = start_etcd(flags, self.programs, self.log, cwd=self.case.directory, env=ENVIRONMENT)
        self.case.addCleanup(end_process, self.process)

    def stop(self):
        """Ends it cleanly, so that its database has all that it has applied."""
        self.process.terminate()
        self.process.wait(PATIENCE)

    def expect(self, pattern):
        """Waits for a match in the log."""
        with contextlib.suppress(AssertionError):
            until(lambda: re.search(pattern, self.log.read_text()) or self.process.poll() is not None)
        log = self.log.read_text()
        assert re.search(pattern, log), "no %r in the log of %s (exit status %s):\n%s" % (pattern, self.name, self.process.poll(), log[-2000:])

    def wait(self):
        self.expect("ready to serve client requests")

    def catch_up(self):
        """Returns when the member has a live leader and has applied all committed entries, as it must for a linearizable read."""
        with contextlib.closing(Connection(self.port)) as client:
            until(lambda: client.start("KV/Range", {1: "any"}).status()[0] == 0)

    def lead(self, members):
        """Makes it the leader.  A transfer fails during an election, or if it takes longer than the election timeout."""
        until(lambda: self.try_ctl(endpoints(members), "move-leader", "%x" % self.status()["header"]["member_id"])[0] == 0,
              self.name + " to lead", every=0.2)
        for member in members:
            member.catch_up()

    def try_ctl(self, *words):
        return run(self.programs + "/etcdctl", "--endpoints=" + self.url, "--dial-timeout=20s", "--command-timeout=20s", *words,
                   env=ENVIRONMENT)

    def ctl(self, *words):
        status, text = self.try_ctl(*words)
        assert status == 0, text
        return text

    def status(self):
        return json.loads(self.ctl("endpoint", "status", "-w", "json"))[0]["Status"]

    def requests(self, method):
        """How many calls of a gRPC method the member has received."""
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port)) as metrics:
            metrics.request("GET", "/metrics")
            return int(re.search(r'grpc_server_started_total{grpc_method="%s".* (\d+)' % method, metrics.getresponse().read().decode())[1])

    def client(self):
        connection = Connection(self.port)
        self.case.addCleanup(connection.close)
        return connection

    def put_json(self, key, value):
        """Puts through the JSON gateway, which takes larger values than etcdctl and `client` can send."""
        body = {name: base64.b64encode(text.encode()).decode() for name, text in (("key", key), ("value", value))}
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port)) as gateway:
            gateway.request("POST", "/v3/kv/put", json.dumps(body))
            response = gateway.getresponse()
            assert response.status == 200, response.read()

    def fill(self, keys, value="v"):
        """Puts the keys, a hundred in each transaction."""
        client = self.client()
        for start in range(0, len(keys), 100):
            client.call("KV/Txn", {2: [{2: {1: key, 2: value}} for key in keys[start:start + 100]]})


class Session:
    """A running etcdscope, on pipes or on a terminal.  `text` is all that it has printed."""

    def __init__(self, case, arguments, terminal, program=ETCDSCOPE):
        if terminal:
            self.input, child_input = pty.openpty()
            fcntl.ioctl(child_input, termios.TIOCSWINSZ, struct.pack("4H", 24, 120, 0, 0))
            output, child_output = os.dup(self.input), os.dup(child_input)
        else:
            (child_input, self.input), (output, child_output) = os.pipe(), os.pipe()
        self.process = subprocess.Popen([program, *arguments], stdin=child_input, stdout=child_output, stderr=child_output,
                                        cwd=case.home, env=case.environment, start_new_session=True)
        os.close(child_input)
        os.close(child_output)
        case.addCleanup(os.close, self.input)
        case.addCleanup(end_process, self.process)
        self.text, self.position = "", 0
        threading.Thread(target=self.collect, args=(output,), daemon=True).start()

    def collect(self, output):
        try:
            while data := os.read(output, 1 << 16):
                self.text += data.decode("latin-1")
        except OSError:  # the terminal has closed
            pass
        os.close(output)

    def send(self, text):
        os.write(self.input, text.encode())

    def expect(self, pattern, poll=lambda: None, every=0.02):
        """Waits for a match after the previous one."""
        try:
            match = until(lambda: re.compile(pattern).search(self.text, self.position) or poll(), every=every)
        except AssertionError:
            raise AssertionError("no %r in:\n%s" % (pattern, self.text[-2000:])) from None
        self.position = match.end()
        return match

    def repeat_until(self, line, pattern):
        """Sends a command again and again until there is a match after the previous one."""
        return self.expect(pattern, poll=lambda: self.send(line), every=0.2)

    def exit_status(self):
        return self.process.wait(PATIENCE)


def endpoints(members):
    return "--endpoints=" + ",".join(member.url for member in members)


class Case(unittest.TestCase):
    def setUp(self):
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.directory = pathlib.Path(temporary.name)
        self.home = self.directory / "home"
        self.home.mkdir()
        self.environment = dict(ENVIRONMENT, HOME=str(self.home), TERM="xterm-256color", LC_ALL="C.UTF-8")

    def cluster(self, size, *flags, scheme="http", programs=ETCD, names=None, own_flags=lambda member: ()):
        names = names or ["m%d" % (i + 1) for i in range(size)]
        ports = free_ports(2 * size)
        members = [Member(self, names[i], ports[2 * i:], scheme, programs) for i in range(size)]
        initial = "--initial-cluster=" + ",".join("%s=%s" % (m.name, m.peer_url) for m in members)
        for member in members:
            member.flags = [initial, "--pre-vote=true", *flags, *own_flags(member)]
            member.start()
        for member in members:
            member.wait()
            member.expect("set (the )?initial cluster version")  # a Raft entry, which may come after the member is ready
        for member in members if size > 1 else ():
            member.catch_up()  # it then knows the client URLs of the others
        return members

    def member(self, *flags, **options):
        return self.cluster(1, *flags, **options)[0]

    def hang_wal(self, member):
        """Returns strace, which holds the member's next WAL sync until it is ended.  A hung database would also block Status."""
        if not shutil.which("strace"):
            self.skipTest("strace is not installed")
        log = self.directory / "strace.log"
        with log.open("w") as output:
            tracer = subprocess.Popen(["strace", "-f", "-o", os.devnull, "-P", next(member.data.glob("member/wal/*.wal")),
                                       "-e", "trace=fdatasync", "-e", "inject=fdatasync:delay_enter=1000000000",
                                       "-p", str(member.process.pid)], stderr=output)
        self.addCleanup(end_process, tracer)
        until(lambda: "attached" in log.read_text() or tracer.poll() is not None, "strace to attach")
        if "attached" not in log.read_text():
            self.skipTest("strace may not trace etcd: " + log.read_text().strip())
        return tracer

    def etcdscope(self, *arguments, lines=""):
        return run(ETCDSCOPE, *arguments, input=lines, cwd=self.home, env=self.environment)

    def pipe(self, member, lines, *options):
        return self.etcdscope("connect", endpoints([member]), *options, lines=lines)[1]

    def connect(self, members, *options, terminal=False):
        return Session(self, ["connect", endpoints(members), *options], terminal)


class SeriesCase(Case):
    """Its members run the etcd of `series`.  A subclass repeats the tests on another series."""

    series = "3.4"

    def setUp(self):
        super().setUp()
        try:
            self.programs = programs(self.series)
        except Unavailable as reason:
            self.skipTest(str(reason))

    def cluster(self, size, *flags, **options):
        return super().cluster(size, *flags, programs=self.programs, **options)

    def topic(self, name):
        """The text of `why NAME`, on one line."""
        return " ".join(self.etcdscope("why", name)[1].split())
