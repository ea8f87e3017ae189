"""Random changes of membership, restores and kills under `serve`.  TEST_SEED chooses the sessions.

After each command the server still runs, each open port responds, and `show endpoints` lists at least one member.
At the end, the recording replays to the same counters.
"""

import json
import os
import random
import socket

import gateway
from served import ETCDSCOPE, Case, Server, main, run

SEED = int(os.environ.get("TEST_SEED") or 0)
SESSIONS, STEPS = 12, 12


def peer_url(member):
    return f"http://127.0.0.1:{member[1:]}2380"


def restore(rng, step, member):
    """The other members of the restored cluster may never start."""
    members = sorted({member, rng.choice(["S1", "S2", "S3"])})
    cluster = ",".join(f"{name}={peer_url(name)}" for name in members)
    return [f"snapshot save {step}.db", f"kill {member}",
            f"etcdutl snapshot restore {step}.db --data-dir=d{step} --name={member} --initial-cluster={cluster} "
            f"--initial-advertise-peer-urls={peer_url(member)}", f"start {member} --data-dir=d{step}"]


def random_lines(rng, step, leader):
    """Half of the steps concern the latest leader, because the other members depend on it."""
    member = rng.choice([leader, rng.choice(["S1", "S2", "S3", "S4"])])
    add = f"member add {member} --peer-urls={peer_url(member)}" + rng.choice(["", " --learner"])
    return rng.choice([
        [f"kill {member}"], [f"kill {member}"], [f"restart {member}"], [f"restart {member}"],
        [f"member remove {member}"], [f"member remove {member}", f"kill {member}"], [f"member remove {leader}", f"kill {member}"],
        [f"member promote {member}"],
        [add], [add, f"disk {member} --wipe", f"start {member}"],
        restore(rng, step, member), [f"kill {member}", f"restart {member} --force-new-cluster"],
        [f"pause {member}"], [f"resume {member}"], [f"partition {member}"], ["heal"],
        ["wait 100ms"], ["wait 6"], ["put k v --command-timeout=1s", "why"],
    ])


class Membership(Case):
    def ctl(self, line):
        """Returns the JSON object of `ctl -w json`, without the cost of a process."""
        with socket.socket(socket.AF_UNIX) as c, c.makefile("rb") as response:
            c.connect(self.file("control"))
            c.sendall(b"json\n" + line.encode())
            c.shutdown(socket.SHUT_WR)
            self.assertTrue(response.readline(), "the server has ended")
            return json.load(response)

    def check_members(self):
        """A command's own report may be outdated at once, by the events that are still due at that instant."""
        result = self.ctl("show endpoints")
        self.assertLessEqual(set(result["output"].strip().split(",")), {member["url"] for member in result["members"]})
        for member in result["members"]:
            if member["port"] == "open":
                port = int(member["url"].rsplit(":", 1)[1])
                self.assertIn(gateway.request(port, "GET", "/health")[0], (200, 503))

    def run_session(self, rng, name, lines):
        self.server = Server(self.folder, "--control=control", "--clock=manual", "--etcd=" + rng.choice(["3.5", "3.6"]), name=name)
        self.addCleanup(self.server.kill)
        leader = "S1"
        for step in range(STEPS):
            for line in random_lines(rng, step, leader):
                lines.append(line)
                leader = self.ctl(line)["leader"] or leader
                self.check_members()
        live = self.ctl("show counters")["output"]
        self.server.stop()
        replayed = run(ETCDSCOPE, "run", "-", input=self.server.recording() + "show counters\n", cwd=self.folder)[1]
        self.assertIn(live, replayed)

    def test_random_sessions(self):
        for session in range(SESSIONS):
            lines = []
            try:
                self.run_session(random.Random(SEED * SESSIONS + session), f"{session}.scope", lines)
            except Exception:
                print(f"TEST_SEED={SEED}, session {session}:", *lines, sep="\n")
                self.server.kill()
                raise


if __name__ == "__main__":
    main()
