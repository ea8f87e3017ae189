"""A server without Raft.  The responses are those of kine 0.16.4: it has the member ID 0, and rejects serializable reads."""

from harness import Case
from fakes import FakeMember
from served import main


def kine():
    server = FakeMember({})
    server.responses["Status"] = {1: {}, 2: "3.6.11", 3: 36864}
    server.responses["MemberList"] = {1: {}, 2: [{2: "kine", 3: server.url, 4: server.url}]}
    server.trailers["Range"] = {"grpc-status": "12", "grpc-message": "serializable is not implemented by kine"}
    return server


class Kine(Case):
    def test_nothing_is_said_of_a_leader_or_a_term(self):
        for command, expected in ("why", "UNKNOWN: kine reports no Raft state"), ("show screen", "responds +no Raft state"), ("show story", "no member ID"):
            text = self.pipe(kine(), command + "\n")
            self.assertRegex(text, expected)
            self.assertNotRegex(text, r"NO LEADER|NO QUORUM|writes fail|has no leader|term \d|applied \d")


if __name__ == "__main__":
    main()
