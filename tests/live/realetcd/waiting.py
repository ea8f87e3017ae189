"""Waiting for a condition, and skipping a test file."""

import sys
import time

PATIENCE = 90  # seconds; only a test that fails waits for so long


class Failure(AssertionError):
    """Something that a test expects did not happen."""


def until(condition, what="a condition", patience=PATIENCE, every=0.02):
    """Returns the first true result of condition().  Raises Failure after `patience` seconds."""
    deadline = time.monotonic() + patience
    while not (value := condition()):
        if time.monotonic() > deadline:
            raise Failure("timed out after %d s waiting for %s" % (patience, what))
        time.sleep(every)
    return value


def skip(why):
    """Ends the process so that tests/run reports a skip."""
    print(why)
    sys.exit(77)
