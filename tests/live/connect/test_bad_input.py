"""Invalid options, Ctrl-C, and a server whose responses etcd would never send."""

import signal

from harness import Case, endpoints
from fakes import FakeMember, response_header
from served import main


class BadInput(Case):
    def test_an_invalid_listing_is_reported(self):
        for name, response in (("no revision", {}),
                               ("the last revision", {1: response_header(2 ** 63 - 1)}),
                               ("a negative count", {1: response_header(5), 4: -1}),
                               ("the same page again", {1: response_header(5), 2: {1: "a", 2: 3, 3: 3, 4: 1}, 3: 1, 4: 2})):
            with self.subTest(name):
                self.assertIn("Cannot list keys: invalid response", self.pipe(FakeMember(response), "history a\nshow screen\n"))

    def test_the_status_decides_after_a_response(self):
        """gRPC over HTTP/2: a response ends with trailers, which must have a status."""
        for trailers, error in (({"grpc-status": "13", "grpc-message": "broken"}, "Error: rpc error: code = Internal desc = broken"),
                                ({"grpc-status": "2"}, "Error: rpc error: code = Unknown"), ({"other": "x"}, "without a status")):
            with self.subTest(trailers):
                member = FakeMember({1: response_header(5)})
                member.trailers["Put"] = trailers
                status, text = self.etcdscope("connect", endpoints([member]), "--allow=write", lines="put a 1\n")
                self.assertEqual((status, "OK" in text.split("\n")), (1, False), text)
                self.assertIn(error, text)

    def test_a_watch_that_is_never_confirmed_fails(self):
        member = FakeMember({1: response_header(5)})
        status, text = self.etcdscope("connect", endpoints([member]), lines="watch a\n")
        self.assertEqual(status, 1, text)
        self.assertIn("no member confirmed the watch", text)

    def test_lag_is_reported_when_it_begins_and_ends(self):
        member, committed, applied = FakeMember({1: response_header(5)}), 5, 7
        member.responses["Status"].update({committed: 100, applied: 40})
        session = self.connect([member], "--plain")
        session.expect("lags by at least 60 committed entries")
        member.responses["Status"][applied] = 100
        session.expect("applied index 100 and shows no lag")

    def test_options_of_the_simulator_are_rejected(self):
        member = self.member()
        for option in "--members=3", "--seed=2", "--check=step":
            self.assertIn("is not an option of connect", self.pipe(member, "", option))

    def test_a_transcript_without_its_password_creates_no_user(self):
        member = self.member()
        lines = "$ etcdctl user add bob --interactive=false\n$ etcdctl put a 1\n"
        for mode in ["connect"], ["run", "-"]:
            status, text = self.etcdscope(*mode, endpoints([member]), "--allow=admin", lines=lines)
            self.assertEqual(status, 2, text)
            self.assertIn("the password is missing", text)
        self.assertEqual((member.ctl("user", "list") + member.ctl("get", "a")).split(), [])

    def test_switches_take_a_value_as_in_etcdctl(self):
        member = self.member()
        member.ctl("put", "/secrets/a", "hunter2")
        self.assertIn("hunter2", self.pipe(member, "history /secrets/a\n", "--show-secrets=true"))
        self.assertIn("(hidden", self.pipe(member, "history /secrets/a\n", "--show-secrets=false"))
        self.assertIn("expected true or false", self.pipe(member, "", "--insecure-skip-tls-verify=no"))

    def test_ctrl_c_drops_an_open_block_and_keeps_the_plain_session(self):
        session = self.connect([self.member()], "--plain", terminal=True)
        prompt = session.expect(r"\S+> ")[0]
        session.send("txn -i\n")
        session.expect("compares")
        session.process.send_signal(signal.SIGINT)
        session.expect(prompt)
        session.send("lease list\nquit\n")
        session.expect("found 0 leases")
        self.assertEqual(session.exit_status(), 0)


if __name__ == "__main__":
    main()
