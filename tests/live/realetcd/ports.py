"""Loopback ports for servers that cannot listen on port 0.

A port is unbound until its server has started, and again during a restart.  Tests run in parallel processes, so each reserves its TCP
ports by binding the UDP ports of the same numbers.  The reservations end with the process.
"""

import collections
import contextlib
import os
import random
import socket

RESERVATIONS = collections.deque()  # file descriptors, oldest first
RESERVATIONS_MAX = 128  # macOS allows a process 256 descriptors


def free_port(low=30001, high=32767):
    """A port from low to high that is unbound and was not returned recently, in this process or another.

    The default range is below the ephemeral one, so that no connection takes a port before its server has bound it."""
    if len(RESERVATIONS) >= RESERVATIONS_MAX:
        os.close(RESERVATIONS.popleft())
    while True:
        address = "127.0.0.1", random.SystemRandom().randint(low, high)
        with socket.socket(type=socket.SOCK_DGRAM) as reservation, socket.socket() as probe, contextlib.suppress(OSError):
            reservation.bind(address)  # first, since the probe would keep another test's server from binding
            probe.bind(address)
            RESERVATIONS.append(reservation.detach())
            return address[1]


def free_ports(n):
    return [free_port() for _ in range(n)]
