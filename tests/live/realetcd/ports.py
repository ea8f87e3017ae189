"""Loopback ports for servers that cannot listen on port 0."""

import collections
import contextlib
import random
import socket

RECENT_PORTS = collections.deque(maxlen=500)  # their servers may not have bound them yet, or be restarting


def free_port(low=30001, high=32767):
    """A port from low to high that is unbound and was not returned recently.

    The default range is below the ephemeral one, so that no connection takes a port before its server has bound it."""
    while True:
        port = random.SystemRandom().randint(low, high)
        if port in RECENT_PORTS:
            continue
        RECENT_PORTS.append(port)
        with contextlib.suppress(OSError), socket.socket() as probe:
            probe.bind(("127.0.0.1", port))
            return port


def free_ports(n):
    return [free_port() for _ in range(n)]
