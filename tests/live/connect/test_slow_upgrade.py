"""The header during an upgrade from etcd 3.4 to 3.5."""

from harness import SeriesCase, until
from realetcd import Unavailable, programs
from served import main


class Upgrade(SeriesCase):
    def upgrade(self, member):
        try:
            member.programs = programs("3.5")
        except Unavailable as reason:
            self.skipTest(str(reason))
        member.stop()
        member.start()
        member.wait()

    def test_the_header_names_a_version_only_if_the_members_agree(self):
        members = self.cluster(3, "--strict-reconfig-check=false")
        session = self.connect(members)
        session.repeat_until("show screen 80x24\n", r"revision 1  etcd 3\.4")
        for member in members[:2]:
            self.upgrade(member)
            self.connect(members).repeat_until("show screen 80x24\n", "revision 1  mixed versions")
        last = "%x" % members[2].status()["header"]["member_id"]
        members[2].stop()
        session.repeat_until("show screen 80x24\n", "m3 does not respond.*\n.*mixed versions")
        until(lambda: "not found" in members[0].try_ctl("member", "remove", last)[1], "the removal")
        session.repeat_until("show screen 80x24\n", r"revision 1  etcd 3\.5")


if __name__ == "__main__":
    main()
