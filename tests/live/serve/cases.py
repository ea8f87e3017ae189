#!/usr/bin/env python3
"""The recorded cases of one member, sent by a real etcdctl: each command must print what it did on a real etcd, which is also what it
prints when it is typed (conformance/1).  Then the session's recording must replay.

usage: cases.py FILE...
"""

import os
import re
import subprocess
import sys
import tempfile

sys.dont_write_bytecode = True
sys.path.append(os.path.join(os.path.dirname(__file__), "..", "real"))
import member
import scope
from served import ETCD, PATIENCE, Server, need_serve

member.EVENT_PATIENCE = PATIENCE


class Served:
    """What member.Run asks of a real member.  Our ids are those of the cases already."""

    cluster, id, peer = member.CLUSTER, member.MEMBER, 12380
    spawn = subprocess.Popen

    def __init__(self, server):
        self.server, self.dir, self.port = server, server.folder, server.ports[0]
        self.endpoint = "127.0.0.1:%d" % self.port
        self.env = dict(os.environ, ETCDCTL_ENDPOINTS=self.endpoint, GOMAXPROCS="1", GOGC="off")

    def post(self, path, body):
        return {}

    def metric(self, name):
        return self.server.recording().count(" -- watch ") if name == "watcher_total" else 0


def send(server, run, command):
    """Time passes by `wait` alone, as when the case was typed."""
    expected = sum(1 for line in command.output if re.match(r'"?w\d+: ', line))
    if command.line.startswith("wait "):
        server.type(command.line)
        command = scope.Command("wait 0")
    return run.one(command, expected) or []


def differences(path, commands, folder):
    server = Server(folder, "--etcd=3.4", "--members=1", "--lease-ids=counter")  # the cases name the leases 1, 2, 3
    run, differ = member.Run(Served(server)), 0
    try:
        server.type("play 1/64")
        for command in commands:
            sent = send(server, run, command)
            if sent != command.output:
                differ += 1
                print("%s: %s\n  recorded: %.600s\n  sent:     %.600s" % (path, command.line, command.output, sent), flush=True)
        server.stop_and_replay()
    finally:
        run.close()
        server.kill()
    return differ


def main(paths):
    need_serve()
    os.environ["PATH"] = ETCD + os.pathsep + os.environ["PATH"]
    total = differ = 0
    for path in paths:
        with open(path, encoding="utf-8", errors="surrogateescape") as f, tempfile.TemporaryDirectory() as folder:
            commands = scope.read(f.read())
            total += len(commands)
            differ += differences(path, commands, folder)
    print("%d cases, %d commands, %d differ" % (len(paths), total, differ))
    return 1 if differ or not total else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
