"""Real members whose data is whole although etcd may not start on it, as `open` and `why` describe them."""

import json
import shutil
import struct

from harness import SeriesCase, end_process, endpoints, until
from served import main


def frame_with(wal, text):
    """Returns the offset and the length field of the first frame that contains the text."""
    at = 0
    while True:
        length, = struct.unpack_from("<Q", wal, at)
        end = at + 8 + length % (1 << 56) + (length >> 56 & 7)
        if text in wal[at:end]:
            return at, length
        at = end


class WholeData34(SeriesCase):
    def verify(self, *members):
        """Returns the exit status, the text, and the JSON for each member."""
        arguments = ["open", *(member.data for member in members), "verify"]
        return *self.etcdscope(*arguments), json.loads(self.etcdscope(*arguments, "-w", "json")[1])["files"]

    def assert_saves(self, member, keys):
        text = self.etcdscope("open", member.data, "snapshot", "save", member.name + ".db")[1]
        self.assertIn(" %d keys," % keys, text)
        self.assertNotIn("WARNING", text)

    def test_members_that_a_lagging_one_has_removed(self):
        stale, *others = members = self.cluster(3)
        session = self.connect(members, "--plain")
        session.expect("Verdict: healthy: 3 of 3")
        stale.fill(["k%d" % i for i in range(10)])
        stale.stop()
        others[0].catch_up()
        others[0].fill(["k%d" % i for i in range(10, 50)])
        others[1].catch_up()
        for member in others:
            member.stop()
        stale.flags.append("--force-new-cluster")
        stale.start()
        stale.wait()
        verdict = "healthy: 1 of 1 member; 2 endpoints do not respond"
        session.expect("Verdict: " + verdict)
        end_process(session.process)
        status, text = self.etcdscope("connect", endpoints(members), lines="why\n")
        self.assertEqual((status, text.splitlines()[:3]), (0, [verdict] + ["  %s does not respond, and is not counted as a member." % m.url for m in others]))
        stale.stop()
        status, text, files = self.verify(*members)
        self.assertEqual(status, 1)
        self.assertNotRegex(text + str(files), "DAMAGED|in part|wrong data|so etcd exits")
        self.assertEqual([(f["keys"], f["damaged"], f["result"]) for f in files], [(10, False, "ok")] + 2 * [(50, True, "damaged")])
        for member, file in zip(others, files[1:]):
            self.assertIn("%s: REMOVED from its cluster, but its data is whole" % member.data, text)
            self.assertRegex(file["starts"], "^not safely: .*removal")
            self.assertIn("`compare`", file["next"])
            self.assert_saves(member, 50)
        wal = next(others[0].data.glob("member/wal/*.wal"))
        wal.write_bytes(wal.read_bytes().replace(b"k49", b"x49"))
        self.assertIn("%s: DAMAGED" % others[0].data, self.verify(*members)[1])

    def test_a_replaced_member_needs_an_empty_directory(self):
        first, second, third = self.cluster(3, "--strict-reconfig-check=false")
        first.fill(["kept"])
        old_id = "%x" % third.status()["header"]["member_id"]
        third.stop()
        first.catch_up()
        first.ctl("member", "remove", old_id)
        second.catch_up()
        text = self.etcdscope("connect", endpoints([first, second, third]), lines="show screen\n")[1]
        self.assertIn("healthy: 2 of 2 members; 1 endpoint does not respond", text)
        first.ctl("member", "add", third.name, "--peer-urls=" + third.peer_url)
        second.catch_up()
        third.flags.append("--initial-cluster-state=existing")
        third.start()
        third.expect("permanently removed")
        until(lambda: third.process.poll() is not None, "the removed member to exit")
        self.assertIn("why replace-member", self.etcdscope("why", third.log)[1])
        self.assertRegex(self.topic("replace-member"), "needs an empty data directory.*op-guide/data_corruption/")
        shutil.rmtree(third.data)
        third.start()
        third.wait()
        self.assertEqual(third.ctl("get", "kept"), "kept\nv\n")

    def member_with_large_record(self):
        member = self.member("--max-request-bytes=33554432")
        member.fill(["k%d" % i for i in range(12)])
        member.put_json("large", "x" * 11_000_000)
        member.stop()
        return member

    def assert_start_is_predicted(self, member):
        """Returns whether etcd starts, and the exit status and text of `verify`."""
        status, text, (file,) = self.verify(member)
        self.assertIn("etcd before 3.5.5 does not start", text)
        self.assertNotRegex(text, "invalid record header|in part|truncates it")
        member.start()
        # etcd 3.5 may log the size error, repair the WAL and start.
        until(lambda: "ready to serve" in member.log.read_text() or member.process.poll() is not None, "etcd to start or exit")
        member.expect("ready to serve client requests|max entry size limit exceeded")
        starts = "ready to serve" in member.log.read_text()
        member.stop()
        self.assertRegex(file["starts"], "^yes" if starts else "^not safely")
        if not starts:
            explanation = " ".join(self.etcdscope("why", member.log)[1].split())
            self.assertRegex(explanation, "Before 3.5.5, .* 10 MiB or more.* From 3.5.5 on, .* truncated")
        return starts, status, text

    def test_a_record_of_11_mb(self):
        member = self.member_with_large_record()
        starts, status, text = self.assert_start_is_predicted(member)
        self.assertEqual((status, "DAMAGED" in text), (0, False) if starts else (1, True))
        (member.data / "member/snap/db").unlink()
        self.assert_saves(member, 13)

    def assert_torn_record_is_predicted(self, file_size):
        member = self.member_with_large_record()
        (member.data / "member/snap/db").unlink()
        with next(member.data.glob("member/wal/*.wal")).open("r+b") as wal:
            wal.truncate(1 << 20)
            wal.truncate(file_size)
        self.assertIn("the last record is torn", self.assert_start_is_predicted(member)[2])

    def test_a_torn_record_of_11_mb(self):
        self.assert_torn_record_is_predicted(64_000_000)

    def test_a_torn_record_that_passes_the_end_of_the_file(self):
        self.assert_torn_record_is_predicted(1 << 20)

    def test_a_corrupt_length_is_no_large_record(self):
        member = self.member()
        for key in "first", "last key":
            member.fill([key])
        member.stop()
        (member.data / "member/snap/db").unlink()
        with next(member.data.glob("member/wal/*.wal")).open("r+b", buffering=0) as wal:
            at, length = frame_with(wal.read(1 << 16), b"last key")
            for bit in 24, 25, 26, 40:
                wal.seek(at)
                wal.write(struct.pack("<Q", length ^ 1 << bit))
                status, text, (file,) = self.verify(member)
                self.assertEqual(status, 1)
                self.assertNotRegex(text, "is torn|10 MiB")
                self.assertRegex(file["starts"], "^not safely")
                self.assertIn("WARNING", self.etcdscope("open", member.data, "snapshot", "save", "%d.db" % bit)[1])


class WholeData35(WholeData34):
    series = "3.5"


if __name__ == "__main__":
    main()
