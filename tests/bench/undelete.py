"""Measures the script of `undelete` for KEYS plain keys on a real member, whole and interrupted, and compares the restored keys."""

import os
import resource
import signal
import sys
import time
import unittest

sys.path.append("tests/live/open")
from scripts import PREFIX, ScriptCase, numbered, revision, stored

KEYS = int(os.environ.get("KEYS", 60000))


def cpu_seconds_of_children():
    """Counts only those that have ended, so not the member."""
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


class Undelete(ScriptCase):
    series = os.environ.get("ETCD", ScriptCase.series)

    def run_script(self, member, stop_after=None):
        """Prints and returns the CPU seconds of one run.  It gets Ctrl-C after `stop_after` transactions."""
        first, cpu, start = revision(member), cpu_seconds_of_children(), time.monotonic()
        script = self.start("undelete.sh", "--endpoints=" + member.url)
        if stop_after:
            client = member.client()
            while script.poll() is None and client.call("KV/Range", {1: "any"})[1, 3] < first + stop_after:
                time.sleep(0.05)
            os.killpg(script.pid, signal.SIGINT)
        out, err = script.communicate()
        cpu, wall = cpu_seconds_of_children() - cpu, time.monotonic() - start
        self.assertEqual(script.returncode, 130 if stop_after else 0, err)
        print("%s; %d transactions: cpu %.1f s, wall %.1f s" % (out.splitlines()[-1], revision(member) - first, cpu, wall))
        return cpu

    def test_plain_keys(self):
        member = self.member()
        self.delete(member, numbered(KEYS))
        first = revision(member)
        whole = self.run_script(member)
        half = (revision(member) - first) // 2
        self.assertTrue(stored(member) == numbered(KEYS))
        member.ctl("del", PREFIX, "--prefix")
        resumed = self.run_script(member, stop_after=half) + self.run_script(member)
        self.assertTrue(stored(member) == numbered(KEYS))
        print("the interrupted run and the second run together: %.2f times the whole run" % (resumed / whole))


if __name__ == "__main__":
    unittest.main()
