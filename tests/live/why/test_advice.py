"""The scenarios that are marked as quick.  `make real T=advice` runs all."""

import concurrent.futures
import unittest

import scenario
from realetcd import Unavailable

JOBS = 2  # a scenario spends most of its time waiting for etcd's timers


class Advice(unittest.TestCase):
    def test_quick_scenarios(self):
        with concurrent.futures.ThreadPoolExecutor(JOBS) as pool:
            runs = {(name, series): pool.submit(scenario.run, row, series)
                    for name, row in scenario.load().items() for series in row.get("quick", "").split()}
        self.assertTrue(runs)
        for (name, series), done in runs.items():
            with self.subTest(name, series=series):
                try:
                    done.result()
                except Unavailable as lack:
                    self.skipTest("%s on %s: %s" % (name, series, lack))


if __name__ == "__main__":
    unittest.main()
