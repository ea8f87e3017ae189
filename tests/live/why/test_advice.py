"""The scenarios that are marked as quick.  `make real-advice` runs all."""

import unittest

import scenario
from realetcd import Unavailable


class Advice(unittest.TestCase):
    def test_quick_scenarios(self):
        runs = [(name, row, series) for name, row in scenario.load().items() for series in row.get("quick", "").split()]
        self.assertTrue(runs)
        for name, row, series in runs:
            with self.subTest(name, series=series):
                try:
                    scenario.run(row, series)
                except Unavailable as lack:
                    self.skipTest(str(lack))


if __name__ == "__main__":
    unittest.main()
