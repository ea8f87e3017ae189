"""Tests that run in parallel get different ports."""

import socket
import subprocess
import sys
import unittest

from ports import free_port

DRAWS_A_GIVEN_PORT_FIRST = """
import random, sys, ports
draws = [int(sys.argv[1])]
random.SystemRandom.randint = lambda _, low, high: draws.pop() if draws else random.randint(low, high)
print(ports.free_port())
"""


class Ports(unittest.TestCase):
    def test_another_process_does_not_get_a_port_that_is_still_unbound(self):
        port = free_port()
        other = subprocess.check_output([sys.executable, "-B", "-c", DRAWS_A_GIVEN_PORT_FIRST, str(port)], cwd=sys.path[0])
        self.assertNotEqual(int(other), port)
        socket.create_server(("127.0.0.1", port)).close()


if __name__ == "__main__":
    unittest.main()
