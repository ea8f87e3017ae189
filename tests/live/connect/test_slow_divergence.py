"""The comparison of revisions and leaders, with the Status responses that real members give only now and then, under writes."""

from harness import Case, until
from fakes import ScriptedMember
from served import main


class Divergence(Case):
    def start(self, *states):
        self.members = [ScriptedMember(number, state) for number, state in enumerate(states, 1)]
        self.session = self.connect(self.members, "--plain", "--prefix=quiet")
        return self.members

    def wait_for_comparison(self):
        """Returns when the queued responses and the present states have been compared."""
        until(lambda: not any(member.queue for member in self.members))
        polls = [member.polls for member in self.members]
        until(lambda: all(member.polls >= before + 2 for member, before in zip(self.members, polls)))

    def assert_why(self, verdict):
        self.wait_for_comparison()
        self.session.send("why\n")
        self.assertEqual(self.session.expect("(?m)^(DIVERGED|UNKNOWN|No command).*\n")[0], verdict + "\n")
        self.assertEqual(self.session.text.count("Verdict: DIVERGED"), 1, self.session.text)
        self.assertNotIn("healthy", self.session.text)

    def test_agreement_within_a_group_ends_no_divergence(self):
        first, _, _ = self.start((16, 20), (10, 20), (10, 20))
        self.session.expect("Verdict: DIVERGED")
        first.state = 17, 21
        self.assert_why("DIVERGED: m1 at revision 16; m2, m3 at 10")

    def test_inexact_responses_split_no_group(self):
        _, _, third = self.start((16, 20), (10, 20), (11, 21))
        self.session.expect("Verdict: DIVERGED")
        third.queue.extend([(9, 20), (10, 20), (11, 20), (10, 20)])
        self.assert_why("DIVERGED: m1 at revision 16; m2, m3 at 10")

    def test_a_divergence_outlasts_an_inexact_response_and_ends_with_agreement(self):
        _, _, third = self.start((11, 20), (11, 20), (10, 20))
        self.session.expect("Verdict: DIVERGED")
        third.queue.append((11, 20))
        self.assert_why("DIVERGED: m1, m2 at revision 11; m3 at 10")
        third.state = 11, 20
        self.session.expect("Verdict: healthy")

    def test_a_doubt_ends_although_the_pair_never_meets_again(self):
        _, _, third = self.start((10, 20), (11, 21), (9, 20))
        self.session.expect("Verdict: UNKNOWN: m3 may have diverged")
        third.state = 11, 21
        self.session.expect("Verdict: healthy")

    def test_a_gap_that_grows_is_a_divergence(self):
        first, _, _ = self.start((11, 20), (10, 20), (10, 20))
        self.session.expect("may have diverged")
        first.queue.append((12, 21))  # a poll without a comparison
        first.queue.extend((revision, 20) for revision in range(12, 1000))
        self.session.expect(r"Verdict: DIVERGED: m1 at revision \d+; m2, m3 at 10")
        self.assertNotIn("healthy", self.session.text)

    def test_two_leaders_for_two_polls_are_no_split(self):
        _, second, _ = self.start((10, 20), (10, 20), (10, 20))
        self.session.expect("Verdict: healthy")
        second.leaders.extend([2, 2])
        self.session.expect("(?s)m2 reports that it is the leader.*m2 follows m1")
        self.assertNotIn("claim to lead", self.session.text)

    def test_two_leaders_in_the_first_polls_are_no_split(self):
        members = [ScriptedMember(number, (10, 20)) for number in (1, 2, 3)]
        members[1].leaders.extend([2, 2])
        session = self.connect(members, "--plain", "--dial-timeout=60s")
        self.assertEqual(session.expect(r"Verdict: (\w+):")[1], "healthy")
        self.assertGreater(members[1].polls, 2)


if __name__ == "__main__":
    main()
