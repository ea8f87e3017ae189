"""Proxies on loopback in front of a member.  Each has a `url`, as a member does."""

import contextlib
import os
import select
import socket
import subprocess
import threading
import time

from realetcd import free_ports, until
from wire import DATA, PREFACE

NGINX = "build/nginx/usr/sbin/nginx"
NGINX_CONFIGURATION = """daemon off; master_process off; pid nginx.pid; events {}
http { access_log access.log; client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
       log_format connections $connection; access_log connections.log connections;
       server { listen 127.0.0.1:%d http2; keepalive_requests %d; location / { grpc_pass 127.0.0.1:%d; grpc_read_timeout 1h; } } }
"""


def accepts(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


class Nginx:
    """Sends GOAWAY after a number of requests on a connection."""

    def __init__(self, case, member, requests):
        if subprocess.run(["src/tools/build/debian-unpack.sh", "nginx", "build/nginx"]).returncode or not os.path.exists(NGINX):
            case.skipTest("Debian's nginx cannot be unpacked")
        if subprocess.run([NGINX, "-v"], capture_output=True).returncode:
            case.skipTest("nginx lacks a library")
        port, self.directory = free_ports(1)[0], case.directory
        (self.directory / "nginx.conf").write_text(NGINX_CONFIGURATION % (port, requests, member.port))
        process = subprocess.Popen([NGINX, "-p", self.directory, "-e", "error.log", "-c", "nginx.conf"], stderr=subprocess.DEVNULL)
        case.addCleanup(process.wait)
        case.addCleanup(process.kill)
        until(lambda: accepts(port), "nginx")
        self.url = "http://127.0.0.1:%d" % port

    def connections(self):
        return len(set((self.directory / "connections.log").read_text().split()))


class Relay:
    """Forwards TCP, and counts the bytes that the member sends."""

    def __init__(self, case, member):
        self.port, self.received, self.connections, self.stalled, self.closed, self.refuses = member.port, 0, 0, 0, 0, False
        listener = socket.create_server(("127.0.0.1", 0))
        case.addCleanup(listener.close)
        case.addCleanup(self.close_connections)
        self.url = "http://127.0.0.1:%d" % listener.getsockname()[1]
        threading.Thread(target=self.accept, args=(listener,), daemon=True).start()

    def stall_connections(self):
        """They stay open and lose all bytes.  New connections work."""
        self.stalled = self.connections

    def close_connections(self):
        self.closed = self.connections

    def accept(self, listener):
        with contextlib.suppress(OSError):
            while True:
                client = listener.accept()[0]
                self.connections += 1
                threading.Thread(target=self.forward, args=(client, self.connections), daemon=True).start()

    def forward(self, client, number):
        with contextlib.suppress(OSError), client, socket.create_connection(("127.0.0.1", self.port)) as member:
            while number > self.closed and not self.refuses:
                for source in select.select([client, member], [], [], 0.05)[0]:
                    if not (data := source.recv(1 << 16)):
                        return
                    self.received += len(data) if source is member else 0
                    if number > self.stalled:
                        (client if source is member else member).sendall(self.alter(data))

    def alter(self, data):
        return data


class VersionRelay(Relay):
    """Makes the member name another release, of the same length."""

    def __init__(self, case, member, version):
        self.versions = member.status()["version"].encode(), version.encode()
        super().__init__(case, member)

    def alter(self, data):
        return data.replace(*self.versions)


def split_frames(data):
    """Returns the whole HTTP/2 frames at the start, and the rest."""
    frames = []
    while len(data) >= (size := 9 + int.from_bytes(data[:3], "big")):
        frames.append(data[:size])
        data = data[size:]
    return frames, data


class LosingRelay(Relay):
    """Drops the member's first HTTP/2 frame that contains `marker`, and the rest of that stream.  The other streams work."""

    def __init__(self, case, member, marker):
        self.marker, self.lost = marker, None
        super().__init__(case, member)

    def forward(self, client, number):
        pending = b""
        with contextlib.suppress(OSError), client, socket.create_connection(("127.0.0.1", self.port)) as member:
            while data := (source := select.select([client, member], [], [])[0][0]).recv(1 << 16):
                if source is client:
                    member.sendall(data)
                    continue
                frames, pending = split_frames(pending + data)
                for frame in frames:
                    stream = number, frame[5:9]
                    if not self.lost and self.marker in frame:
                        self.lost = stream
                    if stream != self.lost:
                        client.sendall(frame)


class DelayingRelay(Relay):
    """Delays the client's first request that ends with `marker`, so that later requests overtake it."""

    def __init__(self, case, member, marker, seconds=1):
        self.marker, self.seconds, self.has_delayed = marker, seconds, threading.Event()
        super().__init__(case, member)

    def forward(self, client, number):
        pending, held, release = b"", b"", 0
        with contextlib.suppress(OSError), client, socket.create_connection(("127.0.0.1", self.port)) as member:
            member.sendall(client.recv(len(PREFACE), socket.MSG_WAITALL))
            while True:
                for source in select.select([client, member], [], [], 0.05)[0]:
                    if not (data := source.recv(1 << 16)):
                        return
                    if source is member:
                        client.sendall(data)
                        continue
                    frames, pending = split_frames(pending + data)
                    for frame in frames:
                        if frame[3] == DATA and frame.endswith(self.marker) and not self.has_delayed.is_set():
                            held, release = frame, time.monotonic() + self.seconds
                            self.has_delayed.set()
                        else:
                            member.sendall(frame)
                if held and time.monotonic() >= release:
                    member.sendall(held)
                    held = b""
