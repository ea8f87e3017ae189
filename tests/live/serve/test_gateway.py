"""The JSON gateway and /metrics against recordings of etcd, and the requests that only serve rejects."""

import csv
import json
import os
import select
import socket

import gateway
from served import Case, main, read, until
from wire import PATIENCE

RECORDED = os.path.join(os.path.dirname(__file__), "../../conformance/gateway/")
VARYING = {"cluster_id", "member_id", "raft_term", "token"}
PUT = '{"key":"YQ=="}'


def masked(value, names):
    if isinstance(value, dict):
        return {k: "*" + type(v).__name__ if k in names else masked(v, names) for k, v in value.items()}
    return [masked(v, names) for v in value] if isinstance(value, list) else value


def parsed(line):
    if not line.startswith(b"{"):
        return line.decode()
    value = json.loads(line)
    if "message" in value:
        assert value.pop("error") == value["message"]
    return value


class Recorded(Case):
    def send(self, step):
        c = gateway.connect(self.server.ports[0])
        self.addCleanup(c.close)
        body = step.get("body", "").replace("@FILL@", "A" * step.get("fill", 0)).encode()
        headers = {name: self.tokens.get(value, value) for name, value in step.get("headers", {}).items()}
        c.request(*step["send"].split(), iter([body[:5], body[5:]]) if step.get("chunked") else body, headers)
        return c

    def compare(self, step, c):
        want = step["want"]
        if "status" in want:
            c.response = c.getresponse()
            self.assertEqual((c.response.status, c.response.getheader("Content-Type")), (want["status"], want["type"]))
        elif not want["lines"]:  # a Lock call that waits for its turn
            self.server.shows(" 1 watcher,")
        if "open" in want:
            self.server.type("wait 100ms")  # the interval at which watchers catch up
        lines = [parsed(line) for line in ([c.response.readline() for _ in want["lines"]] if "open" in want else c.response)]
        if "keep" in step:
            self.tokens[step["keep"]] = lines[0]["token"]
        loose = {"message"} if step.get("loose") else set()
        self.assertEqual(masked(lines, VARYING | loose | set(step.get("any", []))), masked(want["lines"], loose))

    def test_responses(self):
        compared = 0
        for name in "kv", "input", "watch", "lease-lock", "auth", "cluster":
            self.serve("--members=1", self.file("start", "set etcd 3.5\n"), name=name + ".scope")
            self.tokens, streams = {}, {}
            for step in map(json.loads, read(RECORDED + name + ".jsonl").splitlines()):
                if "close" in step:
                    streams.pop(step["close"]).close()
                    continue
                if "send" in step:
                    streams[step.get("stream")] = self.send(step)
                with self.subTest(file=name, send=step.get("send"), body=step.get("body")):
                    self.compare(step, streams[step.get("stream")])
                    compared += 1
            self.server.stop_and_replay()
        self.assertEqual(compared, 120)


class WithoutQuorum(Case):
    """A member without a leader responds when its own timeout of 7 s ends.  Only etcdctl would try again."""

    @staticmethod
    def error(text):
        """The code and message of a call's error, or of a stream's."""
        body = json.loads(text)
        error = body if "message" in body else body["error"]
        return error.get("code", error.get("grpc_code")), error["message"]

    def send(self, row):
        sent = self.server.recording().count(" grpc S2 ")
        c = gateway.connect(self.server.ports[1])
        self.addCleanup(c.close)
        c.request("POST", "/v3/" + row["path"], row["body"])
        until(lambda: self.server.recording().count(" grpc S2 ") > sent)
        return c

    def compare(self, version, recorded_version):
        table = csv.DictReader(read(RECORDED + "no-quorum.tsv").splitlines(), delimiter="\t")
        rows = [row for row in table if row["etcd"] == recorded_version]
        self.assertEqual({row["seconds"] for row in rows}, {"7.0"})
        s = self.serve(self.file("start", "set etcd %s\n" % version))
        gateway.post(s.ports[0], "lease/grant", TTL=600, ID=7)
        s.type("kill S1 S3", "wait 5")
        calls = [self.send(row) for row in rows]
        s.type("wait 5")
        self.assertEqual(select.select([c.sock for c in calls], [], [], 0)[0], [])
        s.type("wait 2.1")
        for row, c in zip(rows, calls):
            response = c.getresponse()
            self.assertEqual((response.status, self.error(response.readline())), (int(row["status"]), self.error(row["response"])), row)
        s.type("restart S1 S3", "wait 5")

    def test_3_4(self):
        self.compare("3.4", "3.4")

    def test_3_5(self):
        self.compare("3.5", "3.5")

    def test_3_6_is_like_3_5(self):
        """By etcd's source."""
        self.compare("3.6", "3.5")


class Metrics(Case):
    """Repeats the recorded steps.  Changes are compared, since the simulated cluster starts with a shorter log."""

    def check(self, step):
        types, sums = gateway.metrics(self.server.ports[1])
        rows = [row for row in csv.DictReader(read(RECORDED + "metrics.tsv").splitlines(), delimiter="\t") if row["metric"] in types]
        self.assertGreaterEqual(len(rows), 26)
        for row in rows:
            series = row["metric"] + ("_count" if row["type"] == "histogram" else "")
            with self.subTest(step=step, metric=series):
                self.assertEqual(types[row["metric"]], row["type"])
                if "bytes" not in series:
                    self.assertEqual(sums[series] - self.start[series], int(row[step]) - int(row["start"]))

    def test_recorded_steps(self):
        s, c = self.serve(self.file("start", "set etcd 3.5\n")), self.connect(2)
        self.start = gateway.metrics(s.ports[1])[1]
        for _ in range(10):
            c.put("a", "x" * 30000)
        self.check("10-puts")
        self.assertEqual(gateway.metrics(s.ports[1])[1]["etcd_network_client_grpc_received_bytes_total"], 300070)
        for revision in [0] * 5 + [99]:
            c.start("KV/Range", {1: "a", 4: revision}).status()
        self.check("5-gets-1-refused")
        watch = c.watch({1: "a"})
        watch.send({1: {1: "b"}}).next()
        c.call("KV/DeleteRange", {1: "a"})
        self.check("2-watchers-1-del")
        watch.cancel()
        c.call("KV/Put", {1: "c", 3: c.call("Lease/LeaseGrant", {1: 5})[2]})
        s.type("wait 6")
        self.check("lease-runs-out")
        c.call("KV/Compact", {1: 14})
        self.check("compact")

    def test_health_just_after_a_fault(self):
        """The failures are those of etcd 3.4.23 and 3.5.16, at a leader and at a follower whose two peers were just killed."""
        for version, body in ("3.4", '{"health":"false"}'), ("3.5", '{"health":"false","reason":"RANGE ERROR:etcdserver: request timed out"}'):
            s = self.serve(self.file("start", "set etcd %s\n" % version), name=version)
            s.type("pause")
            for fault, repair, failing, healthy in (("partition S1", "heal", [1, 2, 3], []), ("partition S3", "heal", [3], [1, 2]),
                                                    ("kill S2 S3", "restart S2 S3", [1], []), ("kill S1 S3", "restart S1 S3", [2], [])):
                s.type(fault)
                for member in failing:
                    status, text = gateway.request(s.ports[member - 1], "GET", "/health")
                    self.assertEqual((status, text.strip()), (503, body), fault)
                    if version == "3.5":
                        self.assertEqual(gateway.request(s.ports[member - 1], "GET", "/readyz")[0], 503)
                for member in healthy:
                    self.assertEqual(gateway.request(s.ports[member - 1], "GET", "/health")[0], 200, fault)
                s.type(repair, "wait 5")
                self.assertEqual([gateway.request(port, "GET", "/health")[0] for port in s.ports], [200] * 3)

    def test_without_quorum(self):
        s = self.serve(self.file("start", "set etcd 3.6\n"))
        s.type("kill S2", "kill S3", "wait 5")
        for path, status in [("/livez", 200), ("/readyz", 503), ("/readyz?exclude=linearizable_read", 200), ("/readyz/non_learner", 200),
                             ("/health", 503), ("/health?serializable=true", 200)]:
            self.assertEqual(gateway.request(s.ports[0], "GET", path)[0], status, path)
        self.assertEqual(gateway.request(s.ports[0], "POST", "/v3/kv/put", PUT, {"Grpc-Metadata-hasleader": "true"}),
                         (503, '{"code":14,"message":"etcdserver: no leader"}'))
        self.assertIn("\netcd_server_has_leader 0\n", gateway.request(s.ports[0], "GET", "/metrics")[1])
        s.type("restart S2", "restart S3", "wait 5")


class NestedTransactions(Case):
    def test_permissions_apply_from_3_6(self):
        """etcd's advisory GHSA-rfx7-8w68-q57q: 3.5.16 does not check them, 3.6.14 does."""
        for version, denied in ("3.5", 200), ("3.6", 403):
            s = self.serve(self.file("start", "set etcd %s\n" % version), name=version + ".scope")
            s.type("user add root:r", "user grant-role root root", "user add bob:b", "role add own",
                   "role grant-permission own readwrite mine", "user grant-role bob own", "auth enable")
            headers = {"Authorization": gateway.post(s.ports[0], "auth/authenticate", name="bob", password="b")["token"]}
            for operation in "request_put", "request_range", "request_delete_range":
                for key, status in ("mine", 200), ("other", denied):
                    inner = {"request_txn": {"success": [{operation: {"key": gateway.b64(key)}}]}}
                    body = json.dumps({"success": [{"request_txn": {"success": [inner]}}]})
                    self.assertEqual(gateway.request(s.ports[0], "POST", "/v3/kv/txn", body, headers)[0], status, (version, body))
            self.assertNotIn("broken", s.type("check"))
            s.stop()


class UnknownSortOrder(Case):
    def range(self, version):
        s = self.serve(self.file("start", "set etcd %s\nput a 2\nput b 1\nput c 3\n" % version))
        body = {"key": gateway.b64("a"), "range_end": gateway.b64("z"), "sort_order": 7, "sort_target": "VALUE"}
        return json.loads(gateway.request(s.ports[0], "POST", "/v3/kv/range", json.dumps(body))[-1])

    def test_is_key_order_before_3_6(self):
        """As on real 3.4.23 and 3.5.16."""
        self.assertEqual([kv["key"] for kv in self.range("3.5")["kvs"]], [gateway.b64(key) for key in "abc"])

    def test_is_an_error_from_3_6(self):
        """From etcd's checkRangeRequest."""
        self.assertEqual(self.range("3.6"), {"code": 3, "message": "etcdserver: invalid sort option"})


class BadEscapes(Case):
    def test_are_rejected_and_store_nothing(self):
        """Real 3.4.23 and 3.5.16 also respond with status 400 and code 3."""
        s = self.serve()
        for body in r'{"key":"YQ==\users"}', r'{"key\u00g1":"YQ=="}', r'{"key":"YQ==","other":"C:\\\users"}':
            status, *_, text = gateway.request(s.ports[0], "POST", "/v3/kv/put", body)
            error = json.loads(text)
            self.assertEqual((status, error["code"]), (400, 3), body)
            self.assertEqual(error["message"], "invalid JSON at byte %d: expected 4 hex digits after \\u" % (body.rindex("\\") + 1))
        valid = r'{"key":"\u0059Q==","other":"C:\\users"}'
        self.assertEqual(json.loads(gateway.request(s.ports[0], "POST", "/v3/kv/put", valid)[-1])["header"]["revision"], "2")


class WebPages(Case):
    def test_headers_of_a_browser_are_rejected(self):
        s = self.serve("--allow-host=etcd.test")
        for headers in [{"origin": "http://page.test"}, {"origin": "null"}, {"origin": ""}, {"sec-fetch-site": "same-origin"},
                        {"host": "page.test"}, {"host": "localhost.page.test"}, {"host": "127.0.0.1.page.test:80"},
                        {"upgrade": "WebSocket", "connection": "upgrade"}]:
            for method, path in ("POST", "/v3/kv/put"), ("GET", "/metrics"):
                self.assertEqual(gateway.request(s.ports[0], method, path, PUT, headers)[0], 403, headers)
            c = self.connect()
            stream = c.open("", **{":path": "/v3/kv/put", "content-type": "text/plain"}, **headers).send_bytes(PUT.encode(), end=True)
            c.wait_until_closed()
            self.assertEqual(stream.headers[":status"], "403")
        for path, header in ("/health", "Origin"), ("/health/../metrics", "Host"), ("/metrics?/health", "Host"):
            self.assertEqual(gateway.request(s.ports[0], "GET", path, None, {header: "page.test"})[0], 403, path)
        self.assertEqual(gateway.request(s.ports[0], "OPTIONS", "/v3/kv/put")[0], 403)
        self.assertEqual(self.connect().put("a", **{":authority": "any.test"}), 2)
        for headers in {"Host": "localhost:1"}, {"Host": "[::1]:1"}, {"Host": "ETCD.test"}, {"Sec-Fetch-Site": "none"}:
            self.assertEqual(gateway.request(s.ports[0], "POST", "/v3/kv/put", PUT, headers)[0], 200, headers)

    def test_nothing_runs_after_a_rejection(self):
        s = self.serve()
        put = "POST /v3/kv/put HTTP/1.1\r\nHost: localhost\r\nContent-Length: %d\r\n\r\n%s" % (len(PUT), PUT)
        with socket.create_connection(("127.0.0.1", s.ports[0]), PATIENCE) as c, c.makefile() as responses:
            c.sendall((put + put + "POST / HTTP/1.1\r\nOrigin: null\r\n\r\n" + put).encode())
            text = responses.read()
        self.assertEqual([part[:3] for part in text.split("HTTP/1.1 ")[1:]], ["200", "200", "403"])
        self.assertNotIn("Access-Control", text)
        self.assertEqual(self.connect().put("b"), 4)

    def test_a_malformed_header_is_rejected_with_a_reason(self):
        s = self.serve()
        # Since version 9, llhttp rejects the space itself.
        space = "(a header's name must not contain a space|Invalid header)"
        for header, reason in ("Bad Name: x", space), ("Name : x", space), ("Bad(Name: x", "Invalid header token"):
            with socket.create_connection(("127.0.0.1", s.ports[0]), PATIENCE) as c, c.makefile() as response:
                c.sendall(f"GET /version HTTP/1.1\r\nHost: localhost\r\n{header}\r\n\r\n".encode())
                self.assertRegex(response.read(), "(?s)^HTTP/1.1 400 .*malformed HTTP request: " + reason)

    def test_a_closed_socket_ends_its_watch(self):
        s = self.serve()
        c = gateway.connect(s.ports[0])
        c.request("POST", "/v3/watch", '{"create_request":%s}' % PUT)
        c.getresponse().readline()
        c.close()
        until(lambda: "unwatch w1" in s.recording())


if __name__ == "__main__":
    main()
