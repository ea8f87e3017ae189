"""Measures `connect` on a real member with 100,000 keys, through CHANGES changes.  Linux only."""

import os
import pathlib
import re
import time
import unittest

from harness import Case
from proxies import Relay

KEYS, CHANGES, IDLE_S = 100000, int(os.environ.get("CHANGES", 1000000)), 15


def cpu_ms(process):
    return sum(int(path.read_text().split()[0]) for path in pathlib.Path("/proc/%d/task" % process.pid).glob("*/schedstat")) / 1e6


def idle_percent(process):
    before = cpu_ms(process)
    time.sleep(IDLE_S)
    return (cpu_ms(process) - before) / IDLE_S / 10


def resident_mib(process):
    return int(re.search(r"VmRSS:\s*(\d+)", pathlib.Path("/proc/%d/status" % process.pid).read_text())[1]) // 1024


class Load(Case):
    def test_start_up_with_200_mb_of_values(self):
        member = self.member()
        member.fill(["/k/%03d/%03d" % divmod(i, 1000) for i in range(KEYS)], "x" * 2000)
        relay, before = Relay(self, member), cpu_ms(member.process)
        session = self.connect([relay], terminal=True)
        session.expect("001/")
        time.sleep(2)
        print("start-up: %d bytes, %d ms of the member's CPU" % (relay.received, cpu_ms(member.process) - before), flush=True)
        session.send("4zj\r")
        session.expect("xxxx")
        time.sleep(2)
        print("after opening a prefix: %d bytes, %d ms" % (relay.received, cpu_ms(member.process) - before), flush=True)

    def test_history_of_a_deleted_key(self):
        member = self.member()
        self.pipe(member, "put old 1\ndel old\n", "--allow=write")
        client = member.client()
        for _ in range(KEYS // 50 + 100):
            for call in [client.start("KV/Put", {1: "busy", 2: "x" * 2000}) for _ in range(50)]:
                call.status()
        for line in "get old", "history old", "history old --since=1":
            relay, before, mib = Relay(self, member), cpu_ms(member.process), resident_mib(member.process)
            text = self.pipe(relay, line + "\n")
            print("%s: %d bytes, %d ms of the member's CPU, %+d MiB\n%s" % (
                line, relay.received, cpu_ms(member.process) - before, resident_mib(member.process) - mib, text), flush=True)

    def test_large_store(self):
        member, keys = self.member(), ["/k/%03d/%03d" % divmod(i, 1000) for i in range(KEYS)]
        member.fill(keys)
        alone = idle_percent(member.process)
        session = self.connect([member], terminal=True)
        session.expect("Watching")
        print("idle member: %.2f %% of a core alone, %.2f %% observed" % (alone, idle_percent(member.process)), flush=True)
        for done in range(KEYS, CHANGES + 1, KEYS):
            member.fill(keys, "x" * 100)
            print("%d changes: %d MiB" % (done, resident_mib(session.process)), flush=True)
        time.sleep(2)
        session.send("\x0c")
        session.expect("changes %d" % CHANGES)
        before, presses = cpu_ms(session.process), "4z" + "jjk" * 10
        for key in presses:
            session.send(key)
            time.sleep(0.1)
        print("%.1f ms of CPU for each key in the tree" % ((cpu_ms(session.process) - before) / len(presses)))


if __name__ == "__main__":
    unittest.main()
