"""Clients that ask too much, read too little or say nothing; each test ends with one that is still served."""

import gzip
import os
import resource
import socket
import struct

import gateway
import wire
from served import ETCDSCOPE, Case, main, needs_linux, run, until

MIB = 1 << 20
TOO_MANY = 8, "etcdserver: too many requests"


def is_closed(s):
    try:
        return s.recv(1) == b""
    except ConnectionError:
        return True


class Limits(Case):
    def tearDown(self):
        if self.server.process.returncode is None:
            self.connect().put("still-served")
        super().tearDown()

    def plain(self, data=b""):
        s = socket.create_connection(("127.0.0.1", self.server.ports[0]), wire.PATIENCE)
        self.addCleanup(s.close)
        s.sendall(data)
        return s

    def test_options(self):
        taken = self.serve().ports[0]
        # The script is missing, so that nothing would listen even if an address were let through.
        for options, said in [("--listen=0.0.0.0:0 missing", "not a loopback address"), ("--listen=0,[::]:0 missing", "not a loopback address"),
                              ("--listen=0.0.0.0:0 --cert=x --key=y missing", "not a loopback address"),
                              ("--listen=0.0.0.0:0 --insecure-listen missing", "script cannot be read"),
                              ("--listen=%d" % taken, "S1 cannot listen"), ("--listen=70000", "invalid address"),
                              ("--listen", "requires a value"), ("--listen=0 --ca=x", "needs both"),
                              ("--listen=0 --cert=x --key=y", "--cert=x cannot be used"), ("--listen=0 --max-memory=1G", "invalid value --max-memory")]:
            status, text = run(ETCDSCOPE, "serve", "--record=new", *options.split(), cwd=self.folder)
            self.assertEqual((status, text.count("\n"), os.listdir(self.folder)), (2, 1, ["session.scope"]), text)
            self.assertIn(said, text)

    def test_thousands_of_silent_connections(self):
        most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        s, c = self.serve(), self.connect()
        c.put("before")
        resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
        silent = [self.plain(wire.PREFACE[:i % 4]) for i in range(min(1500, most - 50))]
        self.assertLessEqual(int(s.type("show clients").split()[0]), 1024)
        c.put("meanwhile")
        self.assertTrue(all(is_closed(one) for one in silent[:-1023]))
        until(lambda: "too many connections" in s.recording())
        c.put("an-idle-client-stays")

    def test_cut_connections_make_room(self):
        most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
        s = self.serve()
        for _ in range(1024):
            self.assertFalse(is_closed(self.plain(b"GET /version HTTP/1.1\r\nUser-Agent: worker\r\n\r\n")))
        self.assertTrue(is_closed(self.plain()))
        s.type("cut worker")
        self.assertEqual(self.connect().put("a"), 2)

    @needs_linux
    def test_no_descriptor_left(self):
        s = self.serve()
        resource.prlimit(s.process.pid, resource.RLIMIT_NOFILE, (24, 24))
        crowd = [self.plain() for _ in range(40)]
        self.assertTrue(is_closed(crowd[-1]))
        for one in crowd:
            one.close()
        until(lambda: s.type("show clients").startswith("0 connections"))

    def test_half_closed(self):
        s, c = self.serve(), self.connect()
        c.watch({1: "a"})
        c.open("KV/Put").send_bytes(wire.framed({1: "never-whole"})[:-1])
        c.socket.shutdown(socket.SHUT_WR)
        s.shows("0 connections, 0 watchers, 1 request ")

    def test_bad_frames(self):
        self.serve()
        for data in b"\x16\x03\x01\x00\x00", b"PRI not the preface at all":
            self.assertTrue(is_closed(self.plain(data)))
        for data, status in (b"GET /" + b"x" * 140000, b"431"), (b"GET / HTTP/1.1\r\nno colon\r\n\r\n", b"400"):
            self.assertEqual(self.plain(data).recv(12), b"HTTP/1.1 " + status)
        for frames in [[(wire.DATA, 0, 0, b"x")], [(wire.HEADERS, wire.END_HEADERS, 1, b"\xff" * 9)], [(wire.PING, 0, 0, b"x")],
                       [(wire.HEADERS, 0, 1)] + [(wire.CONTINUATION, 0, 1)] * 9]:
            c = self.connect()
            for frame in frames:
                c.frame(*frame)
            c.wait_until_closed()

    def test_a_goaway_of_the_client_is_no_failure(self):
        """grpc-go 1.64 closes with a GOAWAY that names its own last stream, which RFC 9113 does not allow."""
        s = self.serve("--plain")
        for stream, payload, is_failure in (0, b"\0\0\0\1" + bytes(4), False), (0, bytes(8), False), (0, b"x", True), (1, bytes(8), True):
            c = self.connect()
            c.start("KV/Put", {1: "a", 3: 1234}).status()
            c.frame(wire.GOAWAY, 0, stream, payload)
            c.wait_until_closed()
            s.type()
            self.assertIn("GOAWAY" if is_failure else "lease not found", s.type("why"))

    def test_headers(self):
        s, c = self.serve(), self.connect()
        large = c.start("KV/Put", {1: "a"}, **dict.fromkeys("abc", "x" * 45000))
        self.assertEqual((large.status()[0], large.reset), (-1, 11))
        c.put("a")
        self.assertIn("headers too large", s.recording())

    def test_streams(self):
        s, c = self.serve(), self.connect()
        for _ in range(65536):
            c.open("KV/Put")
        self.assertEqual(c.open("KV/Put").status(), (8, "etcdscope: too many open streams"))
        c.close()
        s.shows("0 connections")

    def test_waiting_in_a_pause(self):
        s = self.serve("--members=1")
        s.type("pause")
        clients = [self.connect() for _ in range(5)]
        calls = [c.start("Maintenance/Status", {}) for c in clients for _ in range(820)]
        for c in clients:
            c.sync()
        s.type("continue")
        self.assertEqual(sorted(call.status()[0] for call in calls), [0] * 4096 + [8] * 4)

    def test_requests_in_flight(self):
        s, c = self.serve(), self.connect()
        s.type("pause-member S2 S3")
        calls = [c.start("KV/Range", {1: "a"}) for _ in range(4097)]
        self.assertEqual(calls[-1].status(), TOO_MANY)
        s.type("resume-member S2 S3")
        self.assertEqual(calls[-2].status(), (0, ""))

    def test_watchers(self):
        s, c = self.serve("--members=1", "--check=off"), self.connect()
        watch = c.open("Watch/Watch")
        for _ in range(100):
            watch.send_bytes(wire.framed({1: {1: "a"}}) * 1000)
            ids = [watch.next()[2] for _ in range(1000)]
        self.assertEqual(ids[-1], 99999)
        self.assertEqual(c.start("Watch/Watch", {1: {1: "a"}}).status(), TOO_MANY)
        c.put("b")
        s.stop()

    def test_message_size_in_json_and_gzip(self):
        s = self.serve(self.file("start", "set etcd 3.5\n"))
        self.assertEqual(gateway.request(s.ports[0], "POST", "/v3/kv/put", '{"key":"' + "A" * 7 * MIB)[0], 429)
        packed = gzip.compress(bytes(3 * MIB))
        put = self.connect().open("KV/Put", **{"grpc-encoding": "gzip"}).send_bytes(struct.pack(">BI", 1, len(packed)) + packed, end=True)
        self.assertEqual(put.status(), (8, "grpc: received message after decompression larger than max"))

    def test_one_header(self):
        s, c = self.serve(), self.connect()
        c.open("KV/Put", a="x" * 65537)
        c.wait_until_closed()
        until(lambda: "connection failed" in s.recording())

    def test_bytes_of_pipelined_requests(self):
        s, c = self.serve(), self.plain(b"POST /v3/watch HTTP/1.1\r\n\r\n")
        for _ in range(256):
            c.sendall(bytes(MIB))
        c.sendall(b"x")
        self.assertTrue(is_closed(c))
        until(lambda: "too many bytes of pipelined requests" in s.recording())

    def test_control_request(self):
        self.serve("--control=control")
        with socket.socket(socket.AF_UNIX) as c:
            c.connect(self.file("control"))
            c.sendall(b"simple\nput a " + b"x" * 16 * MIB)
            c.shutdown(socket.SHUT_WR)
            self.assertIn(b"at most 16 MiB", c.recv(200))

    def test_logins_above_max_memory(self):
        s, c = self.serve("--members=1", "--check=off", "--max-memory=1"), self.connect()
        full = until(lambda: c.start("Maintenance/Status", {}).status()[1])
        for _ in range(10):
            logins = [c.start("Auth/Authenticate", {1: "root"}) for _ in range(1000)]
            self.assertEqual(logins[-1].status()[1], "etcdserver: authentication is not enabled")
        self.assertEqual(c.start("Auth/Authenticate", {1: "root"}).status(), (8, full))
        s.stop()

    def test_slow_watcher(self):
        s, c = self.serve(), self.connect()
        slow = self.connect(window=1000).watch({1: "a"})
        revisions = [c.put("a", "x" * 20000) for _ in range(250)]
        self.assertRegex(s.type("show clients"), r"stalled: it has not read 10\d\d KiB")
        s.type("play 2")
        slow.widen()
        got = []
        while len(got) < len(revisions):
            got += [e[2, 3] for e in slow.next().all(11)]
        self.assertEqual(got, revisions)
        self.assertIn("stall --off w1\n", s.recording())

    def test_client_that_reads_nothing(self):
        s = self.serve()
        self.connect().put("a", "x" * 1500000)
        c = self.connect(window=0)
        for _ in range(360):
            c.start("KV/Range", {1: "a"})
        c.wait_until_closed()
        until(lambda: "too many bytes of unread responses" in s.recording())

    def test_bytes_of_unfinished_requests(self):
        s, c = self.serve(), self.connect()
        almost = wire.framed({1: "a", 2: bytes(2000000)})[:-1]
        streams = [c.open("KV/Put").send_bytes(almost) for _ in range(135)]
        self.assertEqual(streams[-1].status(), TOO_MANY)
        c.close()
        s.shows("0 connections")

    def test_snapshots(self):
        self.serve()
        self.connect().put("a", "x" * 1400000)
        c = self.connect(window=0)
        unread = [c.start("Maintenance/Snapshot", {}) for _ in range(5)]
        self.assertEqual(unread[-1].status(), TOO_MANY)

    @needs_linux
    def test_memory(self):
        s = self.serve()
        most = int(s.megabytes()) + 10
        s.stop()
        s, c = self.serve("--max-memory=%d" % most, s.path), self.connect()
        refused = until(lambda: c.start("KV/Put", {1: "a", 2: "x" * 500000}).status()[1])
        self.assertEqual(refused, "etcdscope: --max-memory is reached")
        snapshot = c.start("Maintenance/Snapshot", {})
        self.assertEqual(snapshot.status()[0], 0)
        with open(self.file("rescued.db"), "wb") as f:
            while snapshot.data:
                f.write(snapshot.next()[3])
        s.stop()
        self.serve(self.file("start", "new --from=rescued.db\n"), name="next.scope")
        self.assertEqual(self.connect().call("KV/Range", {1: "a"})[4], 1)


if __name__ == "__main__":
    main()
