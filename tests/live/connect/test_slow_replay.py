"""With --rev, a command about the past waits until it has arrived, or fails."""

import contextlib
import re
import select
import socket
import time
import types

from harness import ENVIRONMENT, Case, SeriesCase, end_process, endpoints, run
from fakes import FakeMember, response_header
from proxies import DelayingRelay, LosingRelay, Relay, split_frames
from realetcd import free_ports, start_etcd, until
from served import main

CHANGES = 6000  # etcd sends 1,000 revisions at a time
MARKER = b"marker"
END_OF_WATCH = b"\x18\x03\x20\x01"  # start_revision 3, and progress_notify


class FailingRelay(Relay):
    """Loses the bytes that contain MARKER, and is unreachable from then on."""

    def alter(self, data):
        self.refuses |= MARKER in data
        return b"" if self.refuses else data


class SlowEvents(Relay):
    """Delays the member's stream that contains MARKER from there on.  The other streams work."""

    SECONDS = 8

    def forward(self, client, number):
        pending, held, slow, release = b"", b"", None, 0
        with contextlib.suppress(OSError), client, socket.create_connection(("127.0.0.1", self.port)) as member:
            while True:
                for source in select.select([client, member], [], [], 0.05)[0]:
                    if not (data := source.recv(1 << 16)):
                        return
                    if source is client:
                        member.sendall(data)
                        continue
                    frames, pending = split_frames(pending + data)
                    for frame in frames:
                        if not slow and MARKER in frame:
                            slow, release = frame[5:9], time.monotonic() + self.SECONDS
                        if frame[5:9] == slow:
                            held += frame
                        else:
                            client.sendall(frame)
                if time.monotonic() >= release:
                    client.sendall(held)
                    held = b""


class RecordingRelay(Relay):
    data = b""

    def alter(self, data):
        self.data += data
        return data


class WholePast(SeriesCase):
    watches_all_keys = True

    def test_a_rollback_reaches_the_old_revision(self):
        member = self.member()
        client = member.client()
        client.put("/app/config", "v")
        for n in range(CHANGES):
            client.put("/app/beat", str(n))
        client.call("KV/DeleteRange", {1: "/app/config"})
        client.put("/elsewhere")  # under the prefix, no event has the newest revision
        self.assertIn("%d  del /app/config  # was v at 2" % (CHANGES + 3), self.pipe(member, "deleted\n", "--rev=2"))
        script = re.sub(r"(?m)^note: .*", "", self.pipe(member, "diff end 2 --script\n", "--rev=2", "--prefix=/app/"))
        environment = dict(ENVIRONMENT, PATH=self.programs + ":" + ENVIRONMENT["PATH"])
        status, text = run("sh", "-c", script, "rollback", "--endpoints=" + member.url, env=environment)
        self.assertEqual(status, 0, text)
        self.assertEqual(member.ctl("get", "/app/", "--prefix"), member.ctl("get", "/app/", "--prefix", "--rev=2"))

    def slow_past(self, *writes):
        """Runs `deleted` while the member's first events are held back for longer than five seconds."""
        member = self.member()
        for write in "put /app/config v", *writes, "put /elsewhere v":
            member.ctl(*write.split())
        return self.pipe(SlowEvents(self, member), "deleted\n", "--rev=2", "--prefix=/app/")

    def test_a_slow_member_with_a_put(self):
        self.assertRegex(self.slow_past("put /app/config marker"), "observed revisions 2 to 4,")

    def test_a_slow_member_with_a_deletion(self):
        self.assertIn("5  del /app/config", self.slow_past("put /app/k marker", "del /app/k", "del /app/config"))

    def test_a_slow_member_with_a_key_that_came_and_went(self):
        self.assertRegex(self.slow_past("put /app/k marker", "del /app/k"), "(?s)4  del /app/k.*observed revisions 2 to 5,")

    def grpc_proxy(self, member, *flags):
        address = "127.0.0.1:%d" % free_ports(1)[0]
        self.addCleanup(end_process, start_etcd(["grpc-proxy", "start", endpoints([member]), "--listen-addr=" + address, *flags],
                                                self.programs, cwd=self.directory, env=ENVIRONMENT))
        until(lambda: run(self.programs + "/etcdctl", "--endpoints=" + address, "get", "ready", env=ENVIRONMENT)[0] == 0)
        return types.SimpleNamespace(url="http://" + address)

    def test_two_sessions_through_the_grpc_proxy(self):
        """The proxy caches serializable ranges, so the second session gets the first one's responses."""
        member = self.member()
        proxy = self.grpc_proxy(member)
        for write in "put /app/config v", "del /app/config":
            member.ctl(*write.split())
        for last in 5, 7:
            member.ctl("put", "/elsewhere", "v")
            member.ctl("del", "/elsewhere")
            text = self.pipe(proxy, "deleted\n", "--rev=2", "--prefix=/app/")
            self.assertRegex(text, "(?s)3  del /app/config.*observed revisions 2 to %d," % last)
            self.assertNotIn("/elsewhere", text)

    def test_beside_another_watcher_of_the_grpc_proxy(self):
        member = self.member()
        client, proxy = member.client(), self.grpc_proxy(member)
        client.put("/app/config", "v")
        for _ in range(CHANGES // 2):
            client.put("/elsewhere")
        client.call("KV/DeleteRange", {1: "/app/config"})
        self.connect([proxy], "--plain").expect("Watching")
        for options in [], ["--prefix=/app/"]:
            self.assertIn("%d  del /app/config" % (CHANGES // 2 + 3), self.pipe(proxy, "deleted\n", "--rev=2", *options))

    def test_a_proxy_whose_namespace_hides_a_revision(self):
        member = self.member()
        proxy = self.grpc_proxy(member, "--namespace=ns")
        for key in "ns/app/a", "ns/app/b", "elsewhere":
            member.ctl("put", key, "v")
        session = self.connect([proxy], "--rev=2", "--prefix=/app/", terminal=True)
        session.expect("Loaded")
        session.send(":deleted\r")
        session.expect("(?s)arriving.*--namespace")
        member.ctl("put", "ns/app/c", "v")
        for line in "deleted", "show watch", "show store":
            status, text = self.etcdscope("connect", endpoints([proxy]), "--rev=2", "--prefix=/app/", lines=line + "\n")
            self.assertEqual(status, 2, line)
            self.assertRegex(text, "^Cannot load the changes after revision 3: .*without --namespace")

    def test_other_keys_cross_the_connection_only_for_the_past(self):
        member = self.member()
        for write in "put /app/config v", "put /elsewhere past":
            member.ctl(*write.split())
        relay = RecordingRelay(self, member)
        session = self.connect([relay], "--rev=2", "--prefix=/app/", "--plain")
        session.send("deleted\n")
        session.expect("observed revisions 2 to 3,")
        for write in "put /elsewhere present", "put /app/config new":
            member.ctl(*write.split())
        session.expect("5 PUT /app/config new")
        self.assertEqual((b"past" in relay.data, b"present" in relay.data), (self.watches_all_keys, False))
        self.assertNotRegex(session.text, "/elsewhere|interrupted")

    def test_a_user_who_may_read_only_the_prefix(self):
        member = self.member()
        for line in ("put /app/config v", "del /app/config", "put /elsewhere v", "role add app", "role grant-permission app read /app/ --prefix",
                     "user add ann:pw", "user grant-role ann app", "user add root:pw", "auth enable"):
            member.ctl(*line.split())
        options = endpoints([member]), "--user=ann:pw", "--prefix=/app/"
        status, text = self.etcdscope("connect", *options, "--rev=2", lines="deleted\n")
        self.assertEqual(status, 2 if self.watches_all_keys else 0, text)
        self.assertRegex(text, "permission denied.*needs a watch of all keys" if self.watches_all_keys else "3  del /app/config")
        self.assertEqual(self.etcdscope("connect", *options, "--rev=4", lines="deleted\n")[0], 0)  # there is no past

    def test_a_compaction_before_the_watch_is_no_gap(self):
        for options in [], ["--prefix=/app/"]:
            member = self.member()
            for write in "put /app/config v", "put /app/k v", "del /app/k", "put /elsewhere v":
                member.ctl(*write.split())
            relay = DelayingRelay(self, member, END_OF_WATCH, seconds=3600)
            session = self.connect([relay], "--rev=2", *options)
            until(relay.has_delayed.is_set, "the watch request")
            member.ctl("compact", "5")
            relay.close_connections()
            session.send("deleted\nquit\n")
            self.assertEqual(session.exit_status(), 2, session.text)
            session.expect("Cannot load the changes after revision 2: compacted; omit --rev")


class WholePast35(WholePast):
    """etcd 3.5.16 confirms the end with a progress notification."""

    series, watches_all_keys = "3.5", False


class PartOfThePast(Case):
    def setUp(self):
        super().setUp()
        self.source = self.member()
        client = self.source.client()
        client.put("/app/config", "v")
        client.put("/app/large", b"x" * 20000 + MARKER)  # the marker is in the response's second HTTP/2 frame
        client.call("KV/DeleteRange", {1: "/app/config"})

    def losing_relay(self):
        return LosingRelay(self, self.source, MARKER)

    def test_a_pipe_fails(self):
        cases = [("--prefix=/app/", "deleted"), ("--prefix=/app/", "history /app/config"), ("--prefix=/app/", "show store"),
                 ("--prefix=/app/", "show watch"), ("--allow=admin", "compact 4"), ("--prefix=/app/", "diff end 2 --script"),
                 ("--plain", "history / --prefix")]
        sessions = []
        for option, command in cases:  # they wait side by side
            sessions.append(self.connect([FailingRelay(self, self.source)], "--rev=2", option))
            sessions[-1].send(command + "\nquit\n")
        for session in sessions:
            self.assertEqual(session.exit_status(), 2, session.text)
            session.expect(r"the past is still arriving \(revision 2 of 4\)")

    def test_a_lost_watch_is_opened_again(self):
        self.assertIn("4  del /app/config", self.pipe(self.losing_relay(), "deleted\n", "--rev=2", "--prefix=/app/"))

    def test_a_frozen_display_stays_incomplete(self):
        session = self.connect([self.losing_relay()], "--rev=2", "--prefix=/app/", "--plain")
        session.expect("Loaded 1 key")
        session.send("pause\ndeleted\n")
        session.expect("was still arriving at the time shown")

    def test_a_pane_fails_before_the_keys_are_listed(self):
        relay = LosingRelay(self, self.source, b"/app/config")
        result = self.etcdscope("connect", endpoints([relay]), "--rev=2", lines="pause\nshow watch\n")
        self.assertEqual(result, (2, "Listing keys.\n"))

    def test_the_screen_does_not_wait(self):
        """The silent watch is opened again within a pipe's wait, and the past then arrives."""
        session = self.connect([self.losing_relay()], "--rev=2", terminal=True)
        session.expect("Loaded")
        self.assertIn("still loading", session.text)
        session.send(":deleted\r")
        session.expect("arriving")

    def test_a_rejected_revision_is_not_awaited(self):
        text = self.pipe(self.source, "show screen\ncompact 4\ndeleted\n", "--rev=99", "--allow=admin")
        self.assertNotIn("still loading", text)
        self.assertRegex(text, "(?s)WATCH.*compacted revision 4.*give another --rev")

    def test_without_a_leader_the_newest_member_sets_the_end(self):
        members = [FakeMember({1: response_header(revision, number)}) for number, revision in ((1, 3), (2, 9))]
        for member in members:
            member.responses["Status"] = {**member.responses["Range"], 2: "3.5.16"}
            member.responses["MemberList"] = {**member.responses["Range"], 2: [{1: 1, 2: "m1"}, {1: 2, 2: "m2"}]}
        session = self.connect(members, "--rev=3", terminal=True)
        session.expect("Loaded")
        session.send(":deleted\r")
        session.expect("revision 3 of 9")


if __name__ == "__main__":
    main()
