"""The recordings, password files and HTTP routes of `serve` in earlier releases keep working."""

import os
import shutil
import socket

import gateway
from served import ETCD, ETCDSCOPE, Case, main, read, run
from wire import PATIENCE

STORED = os.path.abspath("tests/golden/released/4b10b4f")
TITLE = "# Recorded by etcdscope serve. It holds every value that clients wrote.\n"


class Released(Case):
    def test_password_file(self):
        for suffix in "", ".passwords":
            os.chmod(shutil.copy(STORED + "/serve.scope" + suffix, self.file("session.scope" + suffix)), 0o600)
        server = self.serve(self.file("session.scope"))
        get = ETCD + "/etcdctl", "--endpoints=" + server.urls[0], "--dial-timeout=60s", "--command-timeout=60s", "get", "/served"
        self.assertEqual(run(*get, "--user=root:example-password"), (0, "/served\n2\n"))
        self.assertIn("authentication failed", run(*get, "--user=root:wrong")[1])
        server.stop()

    def test_control_socket(self):
        self.serve("--control=control")
        with socket.socket(socket.AF_UNIX) as c:
            c.connect(self.file("control"))
            c.sendall(b"simple\nput a 1")
            c.shutdown(socket.SHUT_WR)
            self.assertEqual(c.makefile("rb").read(), b"0 3\nOK\n")

    def test_status_routes_accept_any_host_and_options(self):
        port = self.serve("--etcd=3.4").ports[0]
        for path, body in ("/health?exclude=NOSPACE", '{"health":"true"}'), ("/version", '{"etcdserver":"3.4.23","etcdcluster":"3.4.0"}'):
            for method in "GET", "OPTIONS":
                self.assertEqual(gateway.request(port, method, path, None, {"Host": "etcd.test"}), (200, body))

    def test_header_lines_without_carriage_return(self):
        with socket.create_connection(("127.0.0.1", self.serve().ports[0]), PATIENCE) as c:
            c.sendall(b"GET /health HTTP/1.1\nHost: localhost\n\n")
            self.assertEqual(c.recv(12), b"HTTP/1.1 200")

    def test_invalid_headers_are_rejected(self):
        """etcd responds to each with 400."""
        port = self.serve().ports[0]
        for header in b"X: a\0b", b"X: a\x1bb", b"X : a", b"X: a\rb":
            with socket.create_connection(("127.0.0.1", port), PATIENCE) as c:
                c.sendall(b"GET /health HTTP/1.1\r\nHost: localhost\r\n" + header + b"\r\n\r\n")
                self.assertEqual(c.recv(12), b"HTTP/1.1 400", header)

    def grant(self):
        return self.connect().call("Lease/LeaseGrant", {1: 600})[2]

    def test_lease_ids_do_not_fit_a_double(self):
        server = self.serve()
        self.assertGreater(self.grant(), 2 ** 53)
        for lines in ["new", "new"], ["back 100", "put a 1", "put a 1"]:
            server.type(*lines, "continue", may_fail=True)
            self.assertGreater(self.grant(), 2 ** 53)

    def test_counted_lease_ids_on_request(self):
        for options in ["--lease-ids=counter"], [self.file("a.scope", "set lease-ids counter\n")], [self.file("b.scope", "new --lease-ids=counter\n")]:
            server = self.serve(*options)
            self.assertEqual(self.grant(), 1)
            server.stop()
            self.serve(server.path)
            self.assertEqual(self.grant(), 2)
            self.server.stop()
            os.remove(server.path)
        self.serve("--lease-ids=counter").type("new")
        self.assertEqual(self.grant(), 1)

    def test_a_recording_with_counted_lease_ids_continues(self):
        self.serve(self.file("session.scope", TITLE + "as c1 grpc S1 -- lease grant 600\nas c1 grpc S1 -- put k v --lease=1\n"))
        self.assertEqual(self.connect().call("KV/Range", {1: "k"})[2, 6], 1)
        self.assertGreater(self.grant(), 2 ** 53)

    def test_a_recording_that_an_editor_has_converted_continues(self):
        for encoding, newline in ("utf-8", "\r\n"), ("utf-8-sig", "\n"), ("utf-16", "\r\n"):
            with open(self.file("session.scope"), "w", encoding=encoding, newline=newline) as f:
                f.write(TITLE + "put k v\n")
            server = self.serve(f.name)
            self.assertEqual(self.connect().call("KV/Range", {1: "k"})[2, 5], b"v")
            server.stop()

    def test_a_recorded_lease_id_collision_stays_an_error(self):
        self.serve(self.file("old.scope", "as c1 grpc S1 -- lease grant 600 --id=1\nas c1 grpc S1 -- lease grant 600\n"))
        self.assertEqual([lease[1] for lease in self.connect().call("Lease/LeaseLeases", {}).all(2)], [1])

    def test_a_recorded_write_without_a_quorum_still_waits(self):
        old = "set etcd 3.5\nkill S1 S3\nwait 5\nas c1 grpc S2 -- put k v\nwait 20\nrestart S1 S3\nwait 5\n"
        self.serve(self.file("old.scope", old))
        self.assertEqual(self.connect().call("KV/Range", {1: "k"})[2, 5], b"v")

    def test_a_slow_leader_of_1_0_20_replays_to_the_acknowledged_values(self):
        """Its put of "claim" timed out and was lost.  A txn then found no "claim", and stored k=new."""
        path = shutil.copy("tests/golden/released/744d4d2b/serve-slow-leader.scope", self.file("session.scope"))
        replayed = self.file("replayed.scope", read(path) + "get k --print-value-only\n")
        self.assertTrue(run(ETCDSCOPE, "run", replayed)[1].endswith("\nnew\n"))
        for _ in range(2):  # the second start reads what the first one wrote
            server = self.serve(path)
            self.assertEqual(self.connect().call("KV/Range", {1: "k"})[2, 5], b"new")
            self.assertEqual(server.type("set fault-model"), "etcd\n")
            server.stop_and_replay()
        self.assertEqual(read(path).count("set fault-model simple\n"), 1)
        self.assertEqual(os.listdir(self.folder).count("session-1.scope"), 0)

    def test_a_join_of_1_0_23_replays_to_the_acknowledged_values(self):
        """Its clients wrote just after a second voter had started.  The expected keys are those that etcdctl then read."""
        path = shutil.copy("tests/golden/released/55b0a0c3/serve-join.scope", self.file("session.scope"))
        acknowledged = [(b"after", b"4", 5), (b"before", b"1", 2), (b"during", b"2", 3), (b"k", b"new", 4)]
        for _ in range(2):  # the second start reads what the first one wrote
            server = self.serve(path)
            keys = self.connect().call("KV/Range", {1: "a", 2: "z"}).all(2)
            self.assertEqual([(kv[1], kv[5], kv[3]) for kv in keys], acknowledged)
            self.assertEqual(server.type("set join-model"), "etcd\n")
            server.stop_and_replay()
        self.assertEqual(read(path).count("set join-model simple\n"), 1)

    def test_frozen_watchers_and_informers_of_1_0_24_replay_to_the_acknowledged_values(self):
        """The expected keys and revisions are those that etcdctl read at the end of each session."""
        for name, acknowledged in [("informer", [(b"k1", 2), (b"k2", 3), (b"k3", 4)]),
                                   ("paused-waiter", [(b"a", 5), (b"k", 6), (b"m/32699b76daa80001", 2), (b"m/e489b76daa80001", 3)]),
                                   ("stalled-watcher", [(b"a", 3), (b"k", 2), (b"seen", 4), (b"z", 5)])]:
            with self.subTest(name):
                path = shutil.copy(f"tests/golden/released/40329507/serve-{name}.scope", self.file("session.scope"))
                for _ in range(2):  # the second start reads what the first one wrote
                    server = self.serve(path)
                    keys = self.connect().call("KV/Range", {1: "a", 2: "zz"}).all(2)
                    self.assertEqual([(kv[1], kv[3]) for kv in keys], acknowledged)
                    self.assertEqual(server.type("set watch-model"), "etcd\n")
                    server.stop_and_replay()
                self.assertEqual([read(path).count(f"set {model}-model simple\n") for model in ("watch", "join")], [1, 0])

    def test_only_a_start_adds_steps_to_a_recording_of_1_0_23(self):
        head = TITLE + "# recorded by etcdscope 1.0.23\nnew --etcd=3.5\nkill S2 S3\ndisk S3 --wipe\n"
        for restart, settings in ("restart S2\n", 0), ("restart S3 --initial-cluster-state=existing\n", 2):
            self.serve(self.file("session.scope", head + restart)).stop()
            self.assertEqual(self.server.recording().count("-model "), settings)

    def test_a_resumed_watcher_of_an_old_recording_follows_the_leader(self):
        commands = "kill S1\nwait 2\nrestart S1\nmove-leader S1\nput k new\nget k --print-value-only\n"
        for setup in "watch k\n", "put a 1\nwatch k\n", "watch k\nput a 1\nprogress w1\n", "watch k --rev=7\nprogress\n":
            with self.subTest(setup):
                status, output = run(ETCDSCOPE, "run", self.file("old.scope", TITLE + setup + commands))
                self.assertEqual((status, output.splitlines()[-1]), (0, "new"))

    def test_a_moved_watcher_of_an_old_recording_still_repeats_an_event(self):
        """The client of etcd 3.4 resumes at the revision of a progress notification.  The count of events is golden."""
        commands = "kill S3\nrestart S3\nwatch k\nput k 1\nmove-leader S2\nprogress\nkill S2\nwait 2\n"
        status, output = run(ETCDSCOPE, "run", self.file("old.scope", TITLE + commands))
        self.assertEqual((status, output.count("w1: PUT k 1 ")), (0, 2))

    def test_an_injected_bug_of_a_moved_watcher_is_still_reported(self):
        commands = "bug watch-from-last-seen\nput k 1\nwatch k\nkill S3\nmove-leader S2\nput k 2\n"
        status, output = run(ETCDSCOPE, "run", self.file("old.scope", TITLE + commands))
        self.assertEqual(status, 1)
        self.assertIn("Watches Are Ordered is broken", output)

    def test_raw_bytes_of_an_old_recording_replay(self):
        with open(self.file("session.scope"), "wb") as f:
            f.write(TITLE.encode() + b"# \xe4\nput a \xe4\nwhy \xe4\nput b x\0y\n")
        self.assertEqual(run(ETCDSCOPE, "run", f.name)[0], 0)
        self.serve(f.name)
        self.assertEqual([self.connect().call("KV/Range", {1: key})[2, 5] for key in "ab"], [b"\xe4", b"x\0y"])

    def test_a_raw_byte_is_recorded_as_an_escape(self):
        server = self.serve("--control=control")
        self.assertEqual(run(ETCDSCOPE, "ctl", "--control=control", b"put a \xe4", cwd=self.folder), (0, "OK\n"))
        self.assertIn("expected UTF-8", run(ETCDSCOPE, "ctl", "--control=control", b"user add u\n\xe4\n\xe4", cwd=self.folder)[1])
        server.stop_and_replay()
        self.assertIn('put a "\\xe4"\n', read(server.path))

    def test_a_new_recording_of_a_slow_leader_is_not_migrated(self):
        server = self.serve()
        self.assertIn("OK", server.type("disk S1 --delay=2s", "put k v", "disk S1 --reset", "wait 5"))

    def test_new_grants_skip_chosen_lease_ids(self):
        self.serve("--lease-ids=counter")
        c = self.connect()
        for chosen in range(1, 17):
            c.call("Lease/LeaseGrant", {1: 600, 2: chosen})
        self.assertEqual(c.call("Lease/LeaseGrant", {1: 600})[2], 17)
        c.call("KV/Put", {1: "in-the-replayed-hash", 3: 17})


if __name__ == "__main__":
    main()
