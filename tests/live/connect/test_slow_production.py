"""The screens of connect and open with the long names and large numbers of a production cluster."""

import re

from harness import Case, SeriesCase, end_process, endpoints
from served import main

SIZES = "80x24", "100x30", "200x55"


class Names(Case):
    def check_names(self, name, part, tags=(1, 2, 3), card_tags=None):
        """`part` is what must remain of each name.  Both have %s for the member's tag.

        The cards at 200x55 may keep a name's start and cut its tag.  `card_tags` is what must then remain."""
        members = self.cluster(3, names=[name % tag for tag in tags])
        for size in SIZES:
            screen = self.etcdscope("connect", endpoints(members), lines="show screen %s\n" % size)[1]
            for tag in card_tags if card_tags and size == "200x55" else tags:
                self.assertRegex(screen, part % tag + r"\S* +([0-9a-f]+ +)?(LEADER|follower)")
        for member in members:
            end_process(member.process)
        lanes = self.etcdscope("open", *(str(member.data) for member in members), lines="show lanes 80x24\n")[1]
        for tag in tags:
            self.assertRegex(lanes, part % tag + r"\S*  t\d")

    def test_names_that_differ_at_the_start(self):
        self.check_names("etcd-%s.prod.eu-west.example.com", "etcd-%s")

    def test_names_that_differ_in_the_middle(self):
        self.check_names("production-control-plane-%s.eu-west.compute.internal", "plane-%s")

    def test_names_that_differ_at_the_end(self):
        self.check_names("production-eu-west-control-plane-%s", "plane-%s")

    def test_names_without_separators(self):
        self.check_names("etcd%sproductionclusterfrankfurt", "etcd%sp", (1, 10, 11))

    def test_names_that_differ_in_one_letter(self):
        self.check_names("etcd%sproductionclusterfrankfurt", "etcd%s", "abc")

    def test_generated_names(self):
        self.check_names("production-etcd-cluster-%s", "-%s", ("7f9c4", "x8k2p", "5dqzw"), card_tags="7x5")

    def test_names_that_differ_in_a_word_or_a_separator(self):
        self.check_names("production-etcd-cluster%s", "%s", ("-primary", "-standby", "_new"), card_tags=("-p", "-s", "_"))

    def test_the_start_stays_if_it_tells_the_names_apart(self):
        self.check_names("k8s-%s.datacenter.example.com", "k8s-%s", ("a-etcd1", "a-etcd10", "b-etcd1"))

    def test_a_long_name_leaves_room_for_the_term(self):
        member, peer = self.cluster(2, names=["etcd-1.prod.example.com", "etcd-2.prod.example.com"])
        end_process(peer.process)
        end_process(member.process)
        member.flags += ["--pre-vote=false", "--heartbeat-interval=1", "--election-timeout=10"]
        member.start()
        member.expect("became candidate at term 150")
        end_process(member.process)
        self.assertRegex(self.etcdscope("open", str(member.data), lines="show lanes 80x24\n")[1], r"etcd-1\S*  t\d{3}")


class Store(SeriesCase):
    series = "3.5"

    def test_a_version_is_whole_beside_a_large_revision(self):
        member = self.member()
        backup = str(self.directory / "backup.db")
        member.ctl("snapshot", "save", backup)
        member.stop()
        member.data = self.directory / "restored"
        member.ctl("snapshot", "restore", backup, "--data-dir=%s" % member.data, "--bump-revision=12345600000", "--mark-compacted")
        member.start()
        member.wait()
        for _ in range(12):
            member.put_json("a", "1")
        fields = dict(re.findall(r'"(\w+)" : (\d+)', member.ctl("get", "a", "-w", "fields")))
        for size in SIZES:
            self.assertIn("mod %(ModRevision)s version %(Version)s" % fields, self.pipe(member, "show screen %s\n" % size))

    def test_a_tall_screen_has_room_for_keys(self):
        member = self.member()
        keys = ["key%02d" % i for i in range(18)]
        member.fill(keys)
        self.assertEqual(re.findall(r"key\d\d", self.pipe(member, "show screen 200x55\n")), keys)


if __name__ == "__main__":
    main()
