"""Compares `show logs` with the logs of real clusters in the same situations."""

import json
import os
import pathlib
import re
import subprocess
import unittest

HERE = pathlib.Path(__file__).parent
PROGRAM = os.environ["ETCDSCOPE"]
SITUATIONS = dict(line.split(": ", 1) for line in (HERE / "situations.txt").read_text().splitlines())

# What an operator would look for.  Both the real and the simulated log must have these.
KEY_MESSAGES = {
    "killed-leader": ["peer became inactive", "lost leader", "elected leader", "restarting local member", "peer became active"],
    "paused-leader": ["is starting a new election", "changed leader from"],
    "slow-disk": ["slow fdatasync", "leader failed to send out heartbeat on time"],
    "full-quota": ["alarm raised", "finished scheduled compaction", "alarm disarmed"],
    "snapshot": ["triggering snapshot", "saved snapshot", "compacted Raft logs", "sending database snapshot", "applied snapshot"],
    "new-member": ["added member", "starting local member", "promote member"],
    "removed-member": ["removed member", "server error"],
    "stopped-leader": ["received signal; shutting down", "closed etcd server"],
    "no-quorum": ["stepped down to follower", "timed out waiting for read index response"],
    "torn-wal": ["repaired WAL"],
    "wiped-member": ["discovery failed"],
    "new-cluster": ["forcing restart member"],
}

# Raft's lines are those of etcd 3.6, which conformance/raft checks.  These are not in every recording of 3.4 and 3.5.
OTHER_RAFT_LINES = {("info", message) for message in [
    "N has received N MsgPreVoteResp votes and N vote rejections",  # 3.6 also counts the member's own vote
    "N has received N MsgVoteResp votes and N vote rejections",
    "N is starting a new election at term N",  # 3.4 omits it in a leadership transfer
    "N [term: N] received a MsgApp message with higher term from N [term: N]",  # the real member read a heartbeat first
    "log [committed=N, applied=N, applying=N, unstable.offset=N, unstable.offsetInProgress=N, len(unstable.Entries)=N] "
    "starts to restore snapshot [index: N, term: N]",
]}


def program(*arguments, text):
    return subprocess.run([PROGRAM, *arguments], input=text, capture_output=True, encoding="utf-8", timeout=120).stdout


def simulate(series, script):
    """Returns the lines that `show logs -w json` prints after the situation."""
    lines = []
    for command in script.replace("new", "new --etcd=" + series, 1).split("; "):
        lines += ["put x x"] * int(command.split()[1]) if command.startswith("fill ") else [command]
    output = program("run", "-", text="\n".join([*lines, "show logs -w json", ""]))
    return [line for line in output.splitlines() if line.startswith('{"level"')]


def shape(line):
    """The level and the message, without members and numbers."""
    message = re.sub(r"\b(S\d|[0-9a-f]{12,}|\d+)\b", "N", line["msg"])
    return line["level"], re.sub(r"\(N( N)*\)", "(N)", message)


def recorded(series, name):
    return [json.loads(line) for line in (HERE / series / (name + ".jsonl")).read_text().splitlines()]


class Logs(unittest.TestCase):
    def check_situation(self, series, name):
        real = recorded(series, name)
        simulated = [json.loads(line) for line in simulate(series, SITUATIONS[name])]
        for message in KEY_MESSAGES[name]:
            for origin, lines in ("real", real), ("simulated", simulated):
                self.assertTrue(any(message in line["msg"] for line in lines), "no %s line has: %s" % (origin, message))
        real_fields = {shape(line): set(line) | {"ts"} for line in real}
        self.assertEqual({shape(line) for line in simulated} - set(real_fields) - OTHER_RAFT_LINES, set())
        for line in simulated:
            self.assertLessEqual(set(line), real_fields.get(shape(line), {"level", "ts", "msg"}), line["msg"])

    def test_each_simulated_line_is_a_real_one(self):
        for series in "3.4", "3.5":
            for name in SITUATIONS:
                with self.subTest(series=series, situation=name):
                    self.check_situation(series, name)

    def test_why_finds_what_it_finds_in_the_real_log(self):
        findings = {"killed-leader": "no known problem", "slow-disk": "WARNING: slow fdatasync", "full-quota": "ERROR: NOSPACE alarm",
                    "new-member": "no known problem", "no-quorum": "ERROR: stepped down", "wiped-member": "FATAL: member <id> has already"}
        for name, finding in findings.items():
            real = [json.dumps({"level": line["level"], "ts": "2026-01-01T00:00:00.000Z"} | line, separators=(",", ":")) for line in recorded("3.5", name)]
            for lines in real, simulate("3.5", SITUATIONS[name]):
                self.assertIn(finding, program("why", text="\n".join(lines)), name)


if __name__ == "__main__":
    unittest.main()
