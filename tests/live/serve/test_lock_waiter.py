"""A waiter of Lock.Lock gets the same response from `serve` as from a real member, also if it has lost its key."""

from real_member import connect_to_real_member
from served import Case, main, until


def response_to_waiter(c, holder, mishap):
    """Returns the status, and the key and header revision of a success.  The waiter's lease is holder + 1."""
    waiter = holder + 1
    key = b"l%d/%x" % (holder, waiter)
    for lease in holder, waiter:
        c.call("Lease/LeaseGrant", {1: 600, 2: lease})
    c.call("Lock/Lock", {1: "l%d" % holder, 2: holder})
    request = c.start("Lock/Lock", {1: "l%d" % holder, 2: waiter})
    until(lambda: c.call("KV/Range", {1: key})[4])
    if mishap == "revoke":
        c.call("Lease/LeaseRevoke", {1: waiter})
    elif mishap == "delete":
        c.call("KV/DeleteRange", {1: key})
    c.call("Lease/LeaseRevoke", {1: holder})
    if request.status()[0]:
        return request.status()
    response = request.next()
    return 0, response[2], response[1, 3]


def responses(c):
    return [response_to_waiter(c, holder, mishap) for holder, mishap in ((1, "revoke"), (3, "delete"), (5, None))]


class LockWaiter(Case):
    def compare(self, series, *simulated):
        expected = responses(connect_to_real_member(self, series))
        for version in simulated:
            self.serve(self.file("start", "set etcd %s\n" % version), name=version + ".scope").type("play 1")
            self.assertEqual(responses(self.connect()), expected, version)

    def test_3_4(self):
        self.compare("3.4", "3.4")

    def test_3_5_and_later(self):
        self.compare("3.5", "3.5", "3.6")


if __name__ == "__main__":
    main()
