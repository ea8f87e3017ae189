"""A revision with many changes arrives whole, and is requested only once."""

import time

from harness import Case, SeriesCase
from proxies import Relay
from served import main

KEYS = 60000  # etcd needs many seconds to split so many events into fragments


class SlowRelay(Relay):
    BYTES_PER_SECOND = 100000

    def alter(self, data):
        time.sleep(len(data) / self.BYTES_PER_SECOND)
        return data


class LargeDeletion(SeriesCase):
    def test_deleted_and_a_typed_watch_have_every_key(self):
        member = self.member()
        member.fill(["/app/sessions/user-%08d" % n for n in range(KEYS)])
        before = member.status()["header"]["revision"]
        member.ctl("del", "/app/", "--prefix")
        self.assertEqual(self.pipe(member, "deleted\n", "--rev=%d" % before, "--prefix=/app/").count(" del /app/"), KEYS)
        session = self.connect([member], "--prefix=/elsewhere/")
        session.send("watch /app/ --prefix --rev=%d\n" % (before + 1))
        session.expect("user-%08d" % (KEYS - 1))
        self.assertEqual(session.text.count("DELETE /app/"), KEYS)


class LargeDeletion35(LargeDeletion):
    series = "3.5"


class SlowLink(Case):
    def test_a_response_that_is_still_arriving_is_not_a_stall(self):
        """It takes at least 18 seconds, and a silent watch is opened again after 15."""
        member = self.member()
        for key in "ab":
            member.put_json(key, "x" * 9 * SlowRelay.BYTES_PER_SECOND)
        self.connect([SlowRelay(self, member)], "--plain", "--rev=1").expect("3 PUT b")
        self.assertEqual(member.requests("Watch"), 1)


if __name__ == "__main__":
    main()
