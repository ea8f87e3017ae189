"""Partitions and slow links between real members on loopback, without privileges: their peer ports are those of a relay.

A cut connection stays open and silent, as when packets are dropped.  What was sent arrives when the cut ends, unless one side has
given the connection up.  A real kernel would deliver it up to 1.5 s later, with its next retransmission.
"""

import collections
import re
import select
import socket
import threading
import time


class Connection:
    def __init__(self, near, far, target):
        self.other, self.held = {near: far, far: near}, {near: b"", far: b""}
        self.target, self.sender, self.closed = target, None, False
        self.in_flight = collections.deque()  # (time of arrival, recipient's socket, data)

    def read(self, end, names, delays):
        try:
            data = end.recv(1 << 16)
        except OSError:
            data = b""
        self.closed |= not data
        delay = max(delays.get(name, 0) for name in (self.sender, self.target))
        self.in_flight.append((time.monotonic() + delay, self.other[end], data))
        told = not self.sender and re.search(rb"X-Server-From: ([0-9a-f]+)", data)
        if told:
            self.sender = names.get(told.group(1).decode())

    def is_cut(self, partitions):
        """A forwarded keep-alive does not name its sender; it counts as one from the majority."""
        return any((self.target in group) != (self.sender in group) for group in partitions)

    def deliver(self, deaf):
        while self.in_flight and self.in_flight[0][0] <= time.monotonic():
            _, end, data = self.in_flight.popleft()
            self.held[end] += data
        for (end, data), recipient in zip(self.held.items(), (self.sender, self.target)):
            if recipient in deaf:
                continue
            self.held[end] = b""
            try:
                if data and not self.closed:
                    end.sendall(data)
            except OSError:
                self.closed = True


class Relay:
    """ports: for each member the port that its peers know, and the one on which it listens.  partitions: groups that are each cut off from the rest.
    deaf: members that can send, but receive nothing.  delays: the seconds that data takes to or from a member."""

    def __init__(self, ports, ids):
        self.names = {number: name for name, number in ids.items()}
        self.doors = {socket.create_server(("127.0.0.1", known)): (name, own) for name, (known, own) in ports.items()}
        self.connections, self.partitions, self.deaf, self.stopped = [], [], set(), False
        self.delays = {}
        threading.Thread(target=self.run, daemon=True).start()

    def accept(self, door):
        near, (name, port) = door.accept()[0], self.doors[door]
        try:
            far = socket.create_connection(("127.0.0.1", port))
        except OSError:
            near.close()
            return
        for end in near, far:
            end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.connections.append(Connection(near, far, name))

    def readable(self, sockets):
        poll, by_number = select.poll(), {s.fileno(): s for s in sockets}
        for number in by_number:
            poll.register(number, select.POLLIN)
        return [by_number[number] for number, _ in poll.poll(10 if self.delays else 100)]

    def run(self):
        while not self.stopped:
            ends = {end: c for c in self.connections if not c.closed for end in c.other}
            for s in self.readable([*self.doors, *ends]):
                if s in self.doors:
                    self.accept(s)
                else:
                    ends[s].read(s, self.names, self.delays)
            for c in [c for c in self.connections if not c.is_cut(self.partitions)]:
                c.deliver(self.deaf)
                if c.closed:
                    self.connections.remove(c)
                    for end in c.other:
                        end.close()
        for s in [*self.doors, *(end for c in self.connections for end in c.other)]:
            s.close()
