"""Servers on loopback that give the responses that a test chooses.  Each has a `url`, as a member does."""

import collections
import contextlib
import socket
import struct
import threading

from wire import Inflater, framed, literal

DATA, HEADERS, SETTINGS = 0, 1, 4
END_STREAM, END_HEADERS = 1, 4
PREFACE_BYTES, FRAME_HEADER_BYTES = 24, 9


def frame(kind, flags, stream, payload=b""):
    return len(payload).to_bytes(3, "big") + struct.pack(">BBI", kind, flags, stream) + payload


def headers(stream, flags, fields):
    return frame(HEADERS, END_HEADERS | flags, stream, b"".join(b"\0" + literal(k) + literal(v) for k, v in fields.items()))


def response_header(revision, member=1):
    return {1: 7, 2: member, 3: revision}


class FakeMember:
    """Accepts one connection, claims to be the leader, and gives every range the same response."""

    def __init__(self, range_response):
        self.responses = {"Range": range_response, "Status": {1: response_header(5), 2: "3.5.16", 4: 1}}
        self.trailers = {}  # by method, instead of the status OK
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.url = "http://127.0.0.1:%d" % self.listener.getsockname()[1]
        threading.Thread(target=self.serve, daemon=True).start()

    def response(self, stream, path):
        method = path.split("/")[-1]
        message = self.responses.get(method, {1: response_header(5)})
        return (headers(stream, 0, {":status": "200", "content-type": "application/grpc"}) + frame(DATA, 0, stream, framed(message))
                + headers(stream, END_STREAM, self.trailers.get(method, {"grpc-status": "0"})))

    def serve(self):
        inflater = Inflater()
        with self.listener, self.listener.accept()[0] as peer, peer.makefile("rb") as reader, contextlib.suppress(ConnectionError):
            reader.read(PREFACE_BYTES)
            peer.sendall(frame(SETTINGS, 0, 0))
            while head := reader.read(FRAME_HEADER_BYTES):
                length, kind, _, stream = struct.unpack(">IBBI", b"\0" + head)
                payload = reader.read(length)
                if kind == HEADERS:
                    peer.sendall(self.response(stream, inflater.read(payload)[":path"]))


class ScriptedMember(FakeMember):
    """Member `number` of an empty cluster of three.  Its Status has the next pair (revision, applied index) of `queue`, or else `state`.

    It names the next leader of `leaders`, or else member 1."""

    def __init__(self, number, state):
        self.number, self.state, self.queue, self.polls = number, state, collections.deque(), 0
        self.leaders = collections.deque()
        super().__init__({1: response_header(1)})
        self.responses["MemberList"] = {1: response_header(1), 2: [{1: n, 2: "m%d" % n} for n in (1, 2, 3)]}

    def response(self, stream, path):
        if path.endswith("/Status"):
            revision, applied = self.queue.popleft() if self.queue else self.state
            leader = self.leaders.popleft() if self.leaders else 1
            self.responses["Status"] = {1: response_header(revision, self.number), 2: "3.5.16", 4: leader, 7: applied}
            self.polls += 1
        return super().response(stream, path)
