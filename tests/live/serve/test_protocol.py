"""What etcdctl cannot send.  Every test runs on a real etcd too, which shows that what it expects is what etcd does."""

import http.client
import struct
import tempfile

from real_member import RealCluster
from served import Case, main, until
from wire import Connection, framed


class Protocol:
    """self.c is a connection to self.port."""

    def test_bad_messages(self):
        for data, status in [
            (b"\0\0\0\0\2\x0a\x05", (13, "grpc: error unmarshalling request: unexpected EOF")),
            (b"\1\0\0\0\0", (13, "grpc: compressed flag set with identity or empty encoding")),
            (struct.pack(">BI", 0, 50 << 20), (8, "grpc: received message larger than max (52428800 vs. 2097152)")),
            (b"\0\0\0\0\x09ab", (2, "unexpected EOF")),
            (b"", (2, "EOF")),
        ]:
            self.assertEqual(self.c.open("KV/Put").send_bytes(data, end=True).status(), status)
        for method, text in [("KV/Nothing", "unknown method Nothing for service etcdserverpb.KV"),
                             ("Auth/AuthStatus", "unknown method AuthStatus for service etcdserverpb.Auth"),
                             ("No/Thing", "unknown service etcdserverpb.No")]:
            self.assertEqual(self.c.start(method, {}).status(), (12, text))
        s = self.c.open("KV/Put")
        for byte in framed({1: "in", 2: "pieces"}):
            s.send_bytes(bytes([byte]))
        self.assertEqual(s.status(), (0, ""))

    def test_status_codes(self):
        self.c.call("Lease/LeaseGrant", {1: 600, 2: 77})
        for method, message, code in [
            ("KV/Put", {}, 3), ("KV/Put", {1: "a", 2: bytes(1600000)}, 3), ("KV/Put", {1: "a", 3: 5}, 5),
            ("KV/Range", {1: "a", 4: 9999}, 11), ("Lease/LeaseGrant", {1: 5, 2: 77}, 9), ("Lease/LeaseGrant", {1: 1 << 50}, 11),
            ("Auth/AuthEnable", {}, 9), ("Auth/RoleAdd", {}, 3), ("Auth/Authenticate", {1: "a", 2: "b"}, 9),
            ("Cluster/MemberRemove", {1: 5}, 5), ("Cluster/MemberAdd", {1: "x"}, 3), ("Maintenance/MoveLeader", {1: 5}, 9),
            ("KV/Txn", {2: [{2: {1: "a"}}, {4: {2: {2: {1: "a"}}}}]}, 3),
        ]:
            self.assertEqual(self.c.start(method, message).status()[0], code, method)

    def test_any_bytes_are_data(self):
        for word in [b"--prefix", b"--help", b"--", b"then", b"&", b"|", b"\\", b"@repeat(9,x)", b"$HOME; kill S1", b"a\nkill S1",
                     b"'", b'"', b"#", b"a)", b"<<E", b"--password=x", b"--user=a:b", bytes(range(256))]:
            self.c.put(word, word)
            r = self.c.call("KV/Txn", {1: {2: 3, 3: word, 7: word}, 2: [{1: {1: word}}, {1: {1: b"\0", 2: word, 9: 1}}]})
            self.assertEqual((r[2], r[3, 1, 2, 5]), (1, word))

    def test_ranges_and_inner_transactions(self):
        first = [self.c.put("r/%d" % i, "v") for i in range(5)][0]
        everything = {1: "r/", 2: "r0"}
        r = self.c.call("KV/Range", {**everything, 9: 1})
        self.assertEqual((r[4], r[2]), (5, 0))
        r = self.c.call("KV/Range", {**everything, 10: first + 1, 13: first + 2, 8: 1})
        self.assertEqual([(kv[1], kv[5]) for kv in r.all(2)], [(b"r/1", 0), (b"r/2", 0)])
        inner = {1: {1: 2, 2: 2, 3: "r/", 64: "r0", 6: first + 4}, 2: {2: {1: "r/no"}}, 3: {3: {**everything, 3: 1}}}
        r = self.c.call("KV/Txn", {2: [{4: inner}, {2: {1: "after"}}]})
        self.assertEqual((r[2], r[3, 4, 2], r[3, 4, 3, 3, 2], r[1, 3]), (1, 0, 5, first + 5))

    def test_watch_stream(self):
        now = self.c.put("other")
        s = self.c.open("Watch/Watch")

        def answer(request):
            r = s.send(request).next()
            return r[2], r[3], r[4], r[6]

        self.assertEqual(answer({1: {1: "w/", 2: "w0", 5: 1}}), (0, 1, 0, 0))
        self.assertEqual(answer({1: {1: "w/a", 7: 1, 5: b"\0", 6: 1}}), (1, 1, 0, 0))
        self.assertEqual(answer({1: {1: "x"}}), (2, 1, 0, 0))
        self.assertEqual(answer({1: {1: "x", 7: 1}}), (-1, 1, 1, b"mvcc: duplicate watch ID provided on the WatchStream"))
        self.assertEqual(answer({1: {1: "z", 2: "a"}}), (-1, 1, 1, b"mvcc: watcher range is empty"))
        r = s.send({3: {}}).next()
        self.assertEqual((r[2], r[1, 3]), (-1, now))
        self.assertEqual(answer({2: {1: 2}}), (2, 0, 1, 0))
        s.send_bytes(b"", end=True)
        self.c.call("KV/Txn", {2: [{2: {1: "w/a", 2: "1"}}, {2: {1: "w/b"}}]})
        self.assertEqual([e[2, 1] for e in s.next().all(11)], [b"w/a", b"w/b"])
        self.c.call("KV/DeleteRange", {1: "w/a"})
        r = s.next()
        self.assertEqual((r[2], r[11, 1], r[11, 2, 3], r[11, 3, 5]), (1, 1, now + 2, b"1"))
        self.c.call("KV/Compact", {1: now + 2})
        r = self.c.watch({1: "w/a", 3: now}).next()
        self.assertEqual((r[4], r[5], r[1, 3]), (1, now + 2, 0))

    def test_fragments(self):
        first = [self.c.put("big", b"x" * 900000) for _ in range(3)][0]
        s = self.c.watch({1: "big", 3: first, 8: 1})
        self.assertEqual([(len(r.all(11)), r[7]) for r in (s.next(), s.next())], [(2, 1), (1, 0)])

    def lease(self):
        return self.c.call("Lease/LeaseGrant", {1: 600})[2]

    def test_keep_alive(self):
        lease = self.lease()
        s = self.c.open("Lease/LeaseKeepAlive").send_bytes(framed({1: lease}) + framed({1: 12345}), end=True)
        self.assertEqual([(r[2], r[3]) for r in (s.next(), s.next())], [(lease, 600), (12345, 0)])
        self.assertEqual(s.status(), (0, ""))

    def in_line(self, name, n):
        until(lambda: self.c.call("KV/Range", {1: name + "/", 2: name + "0"})[4] == n)

    def test_lock(self):
        a, b = self.lease(), self.lease()
        key = self.c.call("Lock/Lock", {1: "l", 2: a})[2]
        self.assertEqual((key, self.c.call("Lock/Lock", {1: "l", 2: a})[2]), (b"l/%x" % a, key))
        impatient = self.c.start("Lock/Lock", {1: "l"})
        self.in_line("l", 2)
        waiter = self.c.start("Lock/Lock", {1: "l", 2: b})
        self.in_line("l", 3)
        impatient.cancel()
        self.in_line("l", 2)
        self.assertFalse(waiter.data)
        self.c.call("Lock/Unlock", {1: key})
        self.assertEqual(waiter.next()[2], b"l/%x" % b)
        self.assertEqual(self.c.start("Lock/Lock", {1: "l", 2: 999}).status(), (2, "etcdserver: requested lease not found"))

    def test_election(self):
        self.assertEqual(self.c.start("Election/Leader", {1: "e"}).status(), (2, "election: no leader"))
        observer = self.c.start("Election/Observe", {1: "e"})
        leader = self.c.call("Election/Campaign", {1: "e", 2: self.lease(), 3: "one"})[2]
        self.assertEqual(observer.next()[2, 5], b"one")
        second = self.c.start("Election/Campaign", {1: "e", 2: self.lease(), 3: "two"})
        self.in_line("e", 2)
        self.c.call("Election/Proclaim", {1: leader, 2: "news"})
        self.assertEqual((observer.next()[2, 5], self.c.call("Election/Leader", {1: "e"})[2, 5]), (b"news", b"news"))
        self.c.call("Election/Resign", {1: leader})
        self.assertEqual((second.next()[2, 1], observer.next()[2, 5]), (b"e", b"two"))
        self.assertEqual(self.c.start("Election/Proclaim", {1: leader}).status(), (2, "election: not leader"))
        self.assertEqual(self.c.start("Election/Resign", {}).status(), (2, '"leader" field must be provided'))

    def test_pages(self):
        for path, status, body in [("/health", 200, b'{"health":"true"}'), ("/nothing", 404, b"404 page not found"),
                                   ("/version", 200, b'{"etcdserver":"3.4.23","etcdcluster":"3.4.0"}')]:
            c = http.client.HTTPConnection("127.0.0.1", self.port)
            c.request("GET", path)
            with c.getresponse() as r:
                self.assertEqual((r.status, r.read()[:len(body)]), (status, body))
            c.close()


class Ours(Protocol, Case):
    def setUp(self):
        super().setUp()
        self.port, self.c = self.serve("--etcd=3.4").ports[0], self.connect()


class Real(Protocol, Case):
    cluster = None

    def setUp(self):
        self.server, self.port = None, self.cluster.ports[0]
        self.c = Connection(self.port)
        self.addCleanup(self.c.close)

    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory(prefix="etcdscope-serve-")
        cls.addClassCleanup(folder.cleanup)
        cls.cluster = RealCluster(folder.name)
        cls.addClassCleanup(cls.cluster.kill)
        cls.cluster.wait()


if __name__ == "__main__":
    main()
