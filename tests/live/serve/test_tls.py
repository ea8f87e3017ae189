"""Handshakes, certificate files, and how a TLS connection ends."""

import contextlib
import ssl
import subprocess

import wire
from certificates import certificate, client_context, expire, extensions
from real_member import RealCluster
from served import ETCDSCOPE, Case, main, read, run, until
from realetcd import Unavailable, programs


class Tls(Case):
    def setUp(self):
        super().setUp()
        for name, issuer in ("ca", None), ("stranger", None), ("server", "ca"), ("intermediate", "ca"), ("app", "intermediate"):
            certificate(self.folder, name, issuer)
        self.serve("--cert=server.pem", "--key=server.key", "--ca=intermediate.pem")
        self.tls = client_context(self.folder, "app")

    def test_failed_handshakes_have_reasons(self):
        for tls, reason in [(client_context(self.folder), "did not return a certificate"), (None, "wrong version number"),
                            (client_context(self.folder, "stranger"), "self-signed certificate")]:
            self.assertRaises((ssl.SSLError, ConnectionError), lambda: self.connect(tls=tls).put("a"))
            until(lambda: reason in self.server.type("why"))
        self.assertEqual(self.connect(tls=self.tls).put("a", "x" * 1000000), 2)

    def test_clean_close(self):
        c = self.connect(tls=self.tls)
        c.put("a")
        c.frame(wire.GOAWAY, 0, 0, bytes(8))
        c.file.read()
        self.assertEqual(c.socket.unwrap().recv(1), b"")
        status, text = run("openssl", "s_client", "-connect", "127.0.0.1:%d" % self.server.ports[0], "-cert", "app.pem", "-key", "app.key",
                           "-ign_eof", input="GET /version HTTP/1.0\r\n\r\n", cwd=self.folder)
        self.assertEqual(status, 0, text)
        self.assertRegex(text, r"(?s)Acceptable client certificate CA names\nCN ?= ?intermediate.*etcdserver")

    def test_no_ping_policy_as_in_etcd(self):
        real = RealCluster(self.folder, tls=True)
        self.addCleanup(real.kill)
        real.wait()
        for port in real.ports[0], self.server.ports[0]:
            c = wire.Connection(port, tls=self.tls)
            self.addCleanup(c.close)
            for _ in range(8):
                c.ping()
            self.assertEqual((c.put("a"), c.goaway), (2, None))

    def test_replaced_certificate(self):
        def serial():
            return self.connect(tls=self.tls).socket.getpeercert()["serialNumber"]

        first = serial()
        self.file("server.pem", "half written")
        self.assertEqual(serial(), first)
        certificate(self.folder, "server", "ca")
        self.assertNotEqual(serial(), first)


class EncryptedFiles(Case):
    """The server has no terminal, so OpenSSL would read a pass phrase from its standard input."""

    def setUp(self):
        super().setUp()
        for name, issuer in ("ca", None), ("server", "ca"), ("app", "ca"):
            certificate(self.folder, name, issuer)
        self.options = "--cert=server.pem", "--key=server.key", "--ca=ca.pem"

    def encrypted_key(self, *options):
        status, text = run("openssl", "pkey", "-in", "server.key", "-aes128", "-passout", "pass:secret", *options, cwd=self.folder)
        self.assertEqual(status, 0, text)
        return text

    def encrypted_certificate(self, name):
        """Only its header is that of an encrypted file, which is enough for a prompt."""
        return read(self.file(name)).replace("\n", "\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,%s\n\n" % ("0" * 32), 1)

    def serial(self):
        try:
            return self.connect(tls=client_context(self.folder, "app")).socket.getpeercert()["serialNumber"]
        except OSError:
            self.server.kill()  # at a prompt, it would block the replay too
            raise

    def test_a_reload_does_not_prompt(self):
        self.serve(*self.options, start_new_session=True)
        for name, encrypted in (("server.key", self.encrypted_key), ("server.key", lambda: self.encrypted_key("-traditional")),
                                ("server.pem", lambda: self.encrypted_certificate("server.pem"))):
            before = self.serial()
            certificate(self.folder, "server", "ca")
            plain = read(self.file(name))
            self.file(name, encrypted())
            self.assertEqual(self.serial(), before)
            self.assertIn(name + " cannot be used", self.server.type("why"))
            self.file(name, plain)
            self.assertNotEqual(self.serial(), before)

    def test_the_start_prompts(self):
        self.file("server.key", self.encrypted_key())
        with subprocess.Popen([ETCDSCOPE, "serve", "--listen=0", *self.options], cwd=self.folder, start_new_session=True, text=True,
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as server:
            print("secret", file=server.stdin, flush=True)
            greeting = server.stdout.readline()
            server.kill()
        self.assertIn("listening on https://", greeting)


class ClientCertificates(Case):
    """Each expectation is checked on real etcd too."""

    series = "3.4"
    ENCIPHERS = "keyUsage=keyEncipherment,dataEncipherment "
    CLIENT = ENCIPHERS + "extendedKeyUsage=clientAuth"

    def setUp(self):
        super().setUp()
        for name, issuer in ("ca", None), ("server", "ca"), ("root", "ca"):
            certificate(self.folder, name, issuer)
        certificate(self.folder, "unconstrained", None, *extensions("keyUsage=keyCertSign"))
        self.file("trusted.pem", read(self.file("ca.pem")) + read(self.file("unconstrained.pem")))
        try:
            real = RealCluster(self.folder, directory=programs(self.series), tls=True, ca="trusted.pem")
        except Unavailable as reason:
            self.skipTest(str(reason))
        self.addCleanup(real.kill)
        self.serve("--cert=server.pem", "--key=server.key", "--ca=trusted.pem")
        real.wait()
        self.ports = real.ports[0], self.server.ports[0]

    def status(self, port):
        """The gRPC status of a put with app.pem, or None if the connection fails."""
        tls = client_context(self.folder, "app")
        with contextlib.suppress(ssl.SSLError, ConnectionError), contextlib.closing(wire.Connection(port, tls=tls)) as c:
            return c.start("KV/Put", {1: "a"}).status()[0]
        return None

    def check(self, accepted):
        self.assertEqual([self.status(port) == 0 for port in self.ports], [accepted, accepted], "real etcd, serve")

    def test_usages(self):
        for accepted, usage in (
                (True, self.CLIENT),
                (True, self.ENCIPHERS),
                (True, self.ENCIPHERS + "extendedKeyUsage=serverAuth,clientAuth"),
                (True, "extendedKeyUsage=anyExtendedKeyUsage"),
                (True, "nsCertType=server"),
                (False, "extendedKeyUsage=serverAuth"),
                (False, self.ENCIPHERS + "extendedKeyUsage=codeSigning"),
                (False, "nsCertType=client extendedKeyUsage=1.2.3.4"),
                (False, "nsCertType=critical,server"),
                (False, "nsCertType=critical,client"),
                (True, "subjectAltName=critical,DNS:app"),
                (False, self.CLIENT + " subjectAltName=critical,RID:1.2.3"),
                (False, self.CLIENT + " sbgp-ipAddrBlock=critical,IPv4:inherit"),
                (False, self.CLIENT + " sbgp-autonomousSysNum=critical,AS:inherit"),
                (False, self.CLIENT + " noCheck=critical,ignored"),
                (False, self.CLIENT + " 1.2.3.4=critical,ASN1:NULL")):
            with self.subTest(usage):
                certificate(self.folder, "app", "ca", *extensions(usage))
                self.check(accepted)

    def test_intermediates(self):
        authority = "basicConstraints=CA:TRUE "
        for accepted, usage in (
                (True, authority + "extendedKeyUsage=clientAuth"),
                (False, authority + "extendedKeyUsage=serverAuth"),
                (False, authority + "keyUsage=digitalSignature"),
                (False, authority + "nsCertType=critical,sslCA"),
                (False, "basicConstraints=CA:FALSE")):
            with self.subTest(usage):
                certificate(self.folder, "intermediate", "ca", *extensions(usage))
                certificate(self.folder, "app", "intermediate", *extensions(self.CLIENT))
                self.file("app.pem", read(self.file("app.pem")) + read(self.file("intermediate.pem")))
                self.check(accepted)

    def test_an_accepted_usage_hides_no_other_error(self):
        certificate(self.folder, "stranger")
        certificate(self.folder, "namesake", None, "-subj", "/CN=ca")
        for issuer in None, "stranger", "namesake", "unconstrained":
            with self.subTest(issuer):
                certificate(self.folder, "app", issuer, *extensions(self.CLIENT))
                self.check(False)
        certificate(self.folder, "app", "ca", *extensions(self.CLIENT))
        expire(self.folder, "app", "ca")
        self.check(False)
        until(lambda: "certificate has expired" in self.server.type("why"))

    def test_the_last_common_name_is_the_user(self):
        for port in self.ports:
            with contextlib.closing(wire.Connection(port, tls=client_context(self.folder, "root"))) as c:
                c.call("Auth/UserAdd", {1: "root", 2: "pw"})
                c.call("Auth/RoleAdd", {1: "root"})
                c.call("Auth/UserGrantRole", {1: "root", 2: "root"})
                c.call("Auth/AuthEnable", {})
        self.user, denied = "--user=root:pw", 7
        for subject, status in (("/CN=root/CN=nobody", denied), ("/CN=nobody/CN=root", 0), ("/CN=a/CN=root/O=b/CN=c", denied),
                                ("/CN=a/CN=b/CN=root/O=c", 0), ("/CN=root+CN=nobody", denied)):
            with self.subTest(subject):
                certificate(self.folder, "app", "ca", "-subj", subject)
                self.assertEqual([self.status(port) for port in self.ports], [status, status], "real etcd, serve")


class ClientCertificatesOn35(ClientCertificates):
    series = "3.5"


if __name__ == "__main__":
    main()
