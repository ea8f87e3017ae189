"""KV/RangeStream, which etcd has since 3.7."""

from served import ETCDSCOPE, Case, main, run

ALL = {1: "a", 2: "z"}
LIMIT, SORT_ORDER, MIN_MOD_REVISION = 3, 5, 10
DESCEND = 2
UNIMPLEMENTED = 12


class RangeStream(Case):
    def test_its_only_chunk_is_the_response_to_range(self):
        self.serve("--etcd=3.7").type("put a 1", "put b 2", "put c 3")
        c = self.connect()
        stream = c.start("KV/RangeStream", {**ALL, LIMIT: 2})
        self.assertEqual(stream.next()[1], c.call("KV/Range", {**ALL, LIMIT: 2}).data)
        self.assertEqual(stream.status(), (0, ""))
        self.assertFalse(stream.data)

    def test_an_order_or_a_revision_filter_is_rejected(self):
        self.serve("--etcd=3.7")
        c = self.connect()
        for option, what in ({SORT_ORDER: DESCEND}, "custom sort orders"), ({MIN_MOD_REVISION: 1}, "revision filters"):
            self.assertEqual(c.start("KV/RangeStream", {**ALL, **option}).status(),
                             (UNIMPLEMENTED, "RangeStream does not support " + what))

    def test_etcd_3_6_lacks_it(self):
        self.serve("--etcd=3.6")
        self.assertEqual(self.connect().start("KV/RangeStream", ALL).status(),
                         (UNIMPLEMENTED, "unknown method RangeStream for service etcdserverpb.KV"))

    def test_connect_reads_with_and_without_the_flag(self):
        server = self.serve("--etcd=3.7")
        server.type("put a 1")
        script = self.file("get.scope", "get a\nget a --stream\nget a --stream --order=DESCEND\n")
        _, text = run(ETCDSCOPE, "run", "--endpoints=" + server.urls[0], script)
        self.assertIn("a\n1\na\n1\nError: rpc error: code = Unimplemented desc = RangeStream does not support custom", text)


if __name__ == "__main__":
    main()
