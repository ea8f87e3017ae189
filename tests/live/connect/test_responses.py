"""Well-formed responses that no correct member sends."""

import contextlib
import select
import socket
import threading

from harness import Case
from served import main
from wire import encode


def relay(listener, port, old, new):
    """Passes one connection on to the member, replacing bytes in its responses."""
    with contextlib.suppress(OSError), listener.accept()[0] as client, socket.create_connection(("127.0.0.1", port)) as member:
        while True:
            source = select.select([client, member], [], [])[0][0]
            data = source.recv(1 << 16)
            if not data:
                return
            if source is client:
                member.sendall(data)
            else:
                client.sendall(data.replace(old, new))


class Responses(Case):
    def assert_rejected(self, member, lines, old, new):
        with socket.create_server(("127.0.0.1", 0)) as listener:
            threading.Thread(target=relay, args=(listener, member.port, old, new), daemon=True).start()
            text = self.etcdscope("run", "--endpoints=127.0.0.1:%d" % listener.getsockname()[1], "--allow=write", "-", lines=lines)[1]
        self.assertRegex(text, "(?s)invalid response.*outcome is unknown")

    def test_results_for_an_empty_branch(self):
        succeeded, failed, put_result = b"\x10\x01", b"\x10\x00", b"\x1a\x06\x12"
        self.assert_rejected(self.member(), "txn\n\nput a 1\n\nend\n", succeeded + put_result, failed + put_result)

    def test_a_ttl_above_the_maximum(self):
        member, maximum = self.member(), 9000000000
        member.client().call("Lease/LeaseGrant", {1: maximum, 2: 1})
        self.assert_rejected(member, "lease keep-alive 1 --once\n", encode({3: maximum}), encode({3: maximum + 1}))


if __name__ == "__main__":
    main()
