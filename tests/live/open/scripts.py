"""Generates the scripts of `undelete` and `diff --script` from a real member's snapshot, and runs them."""

import base64
import contextlib
import json
import os
import shutil
import signal
import subprocess
import sys
import threading

sys.path.append("tests/live/connect")
from harness import ETCDSCOPE, PATIENCE, SeriesCase
from proxies import Relay

PREFIX = "/app/"
SHELLS = [shell for shell in ("sh", "bash") if shutil.which(shell)]
AWKWARD = {b"/app/bytes": bytes(range(256)), b"/app/" + bytes(range(256)): b"key", b"/app/empty": b"", b"/app/lines": b"\nEND\nPUTS\n# x\n",
           b"/app/$(false) `false` ' \" \\": b"$HOME \\n %s", "/app/ā уй".encode(): "ā €ぁ ".encode()}


def summary(keys, restored, skipped=0):
    return "keys: %d, restored: %d, skipped: %d\n" % (keys, restored, skipped)


def numbered(count):
    return {b"/app/%05d" % n: b"value %d" % n for n in range(count)}


def stored(member, *options):
    """The keys under PREFIX and their values, as bytes."""
    response = json.loads(member.ctl("get", PREFIX, "--prefix", "-w", "json", *options))
    return {base64.b64decode(kv["key"]): base64.b64decode(kv.get("value", "")) for kv in response.get("kvs", [])}


def revision(member):
    return member.client().call("KV/Range", {1: "any"})[1, 3]


def end_group(process):
    if process.returncode is None:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        process.communicate()


def finish(process):
    """Returns the exit status, the standard output and the standard error of a script."""
    out, err = process.communicate(timeout=PATIENCE)
    return process.returncode, out, err


class LostResponse(Relay):
    """Holds back the response that makes the member's revision `lost`, and closes that connection when `closes` is set."""

    def __init__(self, case, member, lost):
        self.client, self.lost = member.client(), lost
        self.holds, self.closes = threading.Event(), threading.Event()
        case.addCleanup(self.closes.set)
        super().__init__(case, member)

    def alter(self, data):
        if not self.holds.is_set() and self.client.call("KV/Range", {1: "any"})[1, 3] == self.lost:
            self.holds.set()
            self.closes.wait()
            raise ConnectionResetError
        return data


class ScriptCase(SeriesCase):
    def delete(self, member, values):
        """Puts and deletes the keys, and writes undelete.sh and diff.sh, which both restore them."""
        client, puts = member.client(), [{2: {1: key, 2: value}} for key, value in values.items()]
        for start in range(0, len(puts), 10):
            client.call("KV/Txn", {2: puts[start:start + 10]})
        before = revision(member)
        member.ctl("del", PREFIX, "--prefix")
        member.ctl("snapshot", "save", str(self.home / "now.db"))
        for name, command in ("undelete", "undelete %s --prefix" % PREFIX), ("diff", "diff end %d --script" % before):
            script = subprocess.check_output([ETCDSCOPE, "open", "now.db", *command.split()], cwd=self.home, env=self.environment)
            (self.home / (name + ".sh")).write_bytes(script)

    def wrap(self, program, lines):
        """Whenever a script starts the program, these lines of shell run first."""
        wrapper, real = self.home / "bin" / program, shutil.which(program, path=self.programs + os.pathsep + os.environ["PATH"])
        wrapper.parent.mkdir()
        wrapper.write_text('#!/bin/sh\n%s\nexec "%s" "$@"\n' % (lines, real))
        wrapper.chmod(0o755)

    def start(self, script, *options, shell="sh"):
        """Starts a script in a process group of its own.  A test can put its own programs into ~/bin."""
        environment = dict(self.environment, PATH=os.pathsep.join([str(self.home / "bin"), self.programs, os.environ["PATH"]]))
        process = subprocess.Popen([shell, script, *options], cwd=self.home, env=environment, encoding="latin-1", start_new_session=True,
                                   stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        self.addCleanup(end_group, process)
        return process

    def restore(self, script, *options, shell="sh"):
        """Runs a script with timeouts that suit a busy machine."""
        return finish(self.start(script, "--dial-timeout=60s", "--command-timeout=60s", *options, shell=shell))
