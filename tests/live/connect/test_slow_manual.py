"""The EXAMPLES of etcdscope-connect(1), as rendered.  The test's own member and directory take the place of those on the page."""

import contextlib
import os
import shlex
import signal

from harness import ETCDSCOPE, Case, Session
from certificates import certificate
from served import main, manual_examples


class Examples(Case):
    def setUp(self):
        super().setUp()
        self.kubeadm, self.log = manual_examples("etcdscope-connect.1", "EXAMPLES")
        self.environment["PATH"] = os.path.dirname(ETCDSCOPE) + os.pathsep + os.environ["PATH"]

    def start(self, example, replacements, terminal):
        for shown, own in replacements.items():
            self.assertIn(shown, example)
            example = example.replace(shown, shlex.quote(str(own)))
        session = Session(self, ["-ec", example], terminal, program="sh")
        self.addCleanup(self.end_pipeline, session)
        return session

    @staticmethod
    def end_pipeline(session):
        with contextlib.suppress(ProcessLookupError):
            os.killpg(session.process.pid, signal.SIGKILL)

    def test_a_kubeadm_control_plane(self):
        pki = self.directory / "pki"
        pki.mkdir()
        for name, issuer in ("ca", None), ("server", "ca"):
            certificate(pki, name, issuer)
            (pki / (name + ".crt")).symlink_to(name + ".pem")
        member = self.member("--cert-file=pki/server.crt", "--key-file=pki/server.key", "--trusted-ca-file=pki/ca.crt", "--client-cert-auth",
                             scheme="https")
        session = self.start(self.kubeadm, {"/etc/kubernetes/pki/etcd": pki, "https://127.0.0.1:2379": member.url}, terminal=True)
        session.expect("healthy")
        session.send("q")
        self.assertEqual(session.exit_status(), 0)

    def test_a_log_of_changes(self):
        member = self.member()
        session = self.start(self.log, {"$URL": member.url}, terminal=False)
        session.expect("Watching")
        member.ctl("put", "/app/mode", "blue")
        session.expect("PUT /app/mode blue")
        self.assertIsNone(session.process.poll())


if __name__ == "__main__":
    main()
