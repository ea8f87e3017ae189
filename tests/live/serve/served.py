"""An `etcdscope serve` of a test's own, on free ports of loopback, and the check that its recording replays."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import textwrap
import unittest

from wire import Connection

sys.path.append(os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from realetcd import PATIENCE, skip, until
from realetcd.process import ROOT

ETCDSCOPE = os.path.abspath(os.environ.get("ETCDSCOPE", "build/etcdscope"))
ETCD = os.path.abspath(os.environ.get("ETCD_DIR", "build/etcd-3.4"))
needs_linux = unittest.skipUnless(sys.platform == "linux", "it needs prlimit or /proc, which only Linux has")


def run(*words, **how):
    """Exit status, and standard output with standard error."""
    done = subprocess.run(words, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="latin-1",
                          **{"input": "", "timeout": PATIENCE, **how})
    return done.returncode, done.stdout


def read(path):
    with open(path, encoding="latin-1") as f:
        return f.read()


def manual_examples(page, heading):
    """The displays under a heading of a man page as a reader sees them, without their indentation.  Skips the test without mandoc."""
    if not shutil.which("mandoc"):
        raise unittest.SkipTest("mandoc is not installed")
    text = re.sub(".\b", "", subprocess.check_output(["mandoc", "-Tascii", ROOT / "man" / page], text=True))
    section = re.search(r"(?m)^ {0,3}%s\n((?: {4}.*\n|\n)*)" % heading, text)[1]
    return [textwrap.dedent(display) for display in re.findall(r"(?m)(?:^ {6}.*\n)+", section)]


def need_serve():
    if "built without serve" in run(ETCDSCOPE, "serve", "--listen=nowhere")[1]:
        skip("the program was built without the libraries of `serve`")


class Server:
    def __init__(self, folder, *options, name="session.scope", listen="0", **how):
        self.folder, self.path = folder, os.path.join(folder, name)
        self.process = subprocess.Popen([ETCDSCOPE, "serve", "--listen=" + listen, "--record=" + self.path, *options], cwd=folder,
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                        encoding="latin-1", **how)
        self.greeting = self.read_until("Values, ")
        self.urls = re.search(r"listening on (\S+)", self.greeting).group(1).split(",")
        self.ports = [int(url.rsplit(":", 1)[1]) for url in self.urls]

    def read_until(self, mark):
        text = ""
        while mark not in (line := self.process.stdout.readline()):
            assert line, "the server has ended: " + text
            text += line
        return text

    def send(self, *lines):
        self.process.stdin.write("".join(line + "\n" for line in lines))
        self.process.stdin.flush()

    def type(self, *lines, may_fail=False):
        """What it prints until they have run.  The complaint about a command that does not exist marks the end."""
        self.send(*lines, "end-of-the-lines")
        said = self.read_until('"end-of-the-lines"')
        assert may_fail or not re.search("^(Error|unknown command)", said, re.M), said
        return said

    def shows(self, text):
        until(lambda: text in self.type("show clients"))

    def recording(self):
        return read(self.path)

    def cpu_seconds(self):
        return int(read("/proc/%d/schedstat" % self.process.pid).split()[0]) / 1e9

    def megabytes(self):
        return int(read("/proc/%d/statm" % self.process.pid).split()[1]) * os.sysconf("SC_PAGE_SIZE") / 1e6

    def stop(self, status=0):
        self.process.terminate()
        rest = self.process.communicate(timeout=PATIENCE)[0]
        assert self.process.returncode == status, (self.process.returncode, rest)
        return rest

    def kill(self):
        if self.process.returncode is None:
            self.process.kill()
            self.process.communicate()

    def stop_and_replay(self, user=""):
        """`etcdscope run` must end with the hashes, terms and indexes of the cluster that clients had; returns them."""
        self.type("continue", "pause")
        live = self.type("endpoint status --cluster " + user, "endpoint hashkv --cluster " + user, may_fail=True)
        live = re.sub(r"https?://\S+:\d+", "URL", live)  # a replay has the default addresses
        assert re.search(r"URL, \d+(, \d+)?$", live, re.M), live
        self.stop()
        status, again = run(ETCDSCOPE, "run", self.path, cwd=self.folder, timeout=600)
        assert status == 0 and re.sub(r"http://\S+:\d+", "URL", again).endswith(live), "live:\n%s\nreplayed:\n%s" % (live, again[-2000:])
        return live


class Case(unittest.TestCase):
    """Each test ends with the replay of its last server, unless it has stopped that itself."""

    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="etcdscope-serve-")
        self.addCleanup(folder.cleanup)
        self.folder, self.server, self.user = folder.name, None, ""

    def serve(self, *options, **how):
        """Its clock nearly stands, so that a slow machine changes nothing: tests type `wait`."""
        self.server = Server(self.folder, *options, **how)
        self.addCleanup(self.server.kill)
        self.server.type("play 1/64")
        return self.server

    def connect(self, member=1, **how):
        c = Connection(self.server.ports[member - 1], **how)
        self.addCleanup(c.close)
        return c

    def file(self, name, text=None):
        path = os.path.join(self.folder, name)
        if text is not None:
            with open(path, "w") as f:
                f.write(text)
        return path

    def tearDown(self):
        if self.server and self.server.process.returncode is None:
            self.server.stop_and_replay(self.user)


def main():
    need_serve()
    unittest.main()
