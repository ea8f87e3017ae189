"""Measures the script of `undelete` for KEYS plain keys on a real member, and compares the restored keys."""

import os
import resource
import sys
import time
import unittest

sys.path.append("tests/live/open")
from scripts import ScriptCase, numbered, revision, stored

KEYS = int(os.environ.get("KEYS", 60000))


def cpu_seconds_of_children():
    """Counts only those that have ended, so not the member."""
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


class Undelete(ScriptCase):
    series = os.environ.get("ETCD", ScriptCase.series)

    def test_plain_keys(self):
        member = self.member()
        self.delete(member, numbered(KEYS))
        first, cpu, start = revision(member), cpu_seconds_of_children(), time.monotonic()
        out, err = self.start("undelete.sh", "--endpoints=" + member.url).communicate()
        cpu, wall = cpu_seconds_of_children() - cpu, time.monotonic() - start
        self.assertTrue(stored(member) == numbered(KEYS), out + err)
        print("%d keys in %d transactions: cpu %.1f s, wall %.1f s" % (KEYS, revision(member) - first, cpu, wall))


if __name__ == "__main__":
    unittest.main()
