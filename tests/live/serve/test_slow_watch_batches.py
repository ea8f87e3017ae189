"""A watcher that catches up gets the same responses from `serve` and at the prompt as from a real member."""

import json

from real_member import connect_to_real_member
from served import ETCDSCOPE, Case, main, run

REVISIONS = 4500
VALUE = "v" * 1000  # all values together exceed gRPC's default limit of 4 MiB for a message
EVENTS = 11  # the field of WatchResponse


def replay(c):
    """Returns the header revision and the events' revisions of each response."""
    for _ in range(REVISIONS):
        c.put("k", VALUE)
    watch, responses = c.watch({1: "k", 3: 2}), []
    while sum(len(revisions) for _, revisions in responses) < REVISIONS:
        response = watch.next()
        responses.append((response[1, 3], [event[2, 3] for event in response.all(EVENTS)]))
    return responses


def summary(responses):
    return [(header, revisions[0], len(revisions)) for header, revisions in responses]


class WatchBatches(Case):
    def replay_at_prompt(self, version):
        lines = ["set etcd " + version, "set watch-output etcdctl", *["put k v"] * REVISIONS, "watch k --rev=2 -w json"]
        status, text = run(ETCDSCOPE, "repl", input="\n".join(lines) + "\n")
        self.assertEqual(status, 0, text[-1000:])
        responses = [json.loads(line) for line in text.splitlines() if line.startswith("{")]
        return [(r["Header"]["revision"], [event["kv"]["mod_revision"] for event in r["Events"]]) for r in responses]

    def compare(self, series, *simulated):
        expected = summary(replay(connect_to_real_member(self, series)))
        for version in simulated:
            self.serve(self.file("start", "set etcd %s\n" % version), name=version + ".scope").type("play 1")
            with self.subTest("serve", version=version):
                self.assertEqual(summary(replay(self.connect())), expected)
            with self.subTest("prompt", version=version):
                self.assertEqual(summary(self.replay_at_prompt(version)), expected)

    def test_3_4(self):
        self.compare("3.4", "3.4")

    def test_3_5_and_later(self):
        self.compare("3.5", "3.5", "3.6")


if __name__ == "__main__":
    main()
