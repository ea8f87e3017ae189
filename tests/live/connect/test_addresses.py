"""Members' URLs and host names are treated as etcdctl treats them."""

import re

from harness import ENVIRONMENT, SeriesCase, endpoints
from certificates import certificate, extensions
from realetcd import free_port
from served import ETCDSCOPE, main, run


class Addresses(SeriesCase):
    def test_all_urls_of_a_member(self):
        def advertise(member):
            return ["--advertise-client-urls=%s,http://127.0.0.1:%d" % (member.url, free_port())]

        member = self.member(own_flags=advertise)
        peers = sorted("http://127.0.0.1:%d" % free_port() for _ in range(2))
        add = "member add S4 --learner --peer-urls=" + ",".join(peers)
        for text in member.ctl(*add.split()), self.etcdscope("run", "-", lines="wait 6\n" + add)[1]:
            self.assertIn("S4=%s,S4=%s" % tuple(peers), text)
        member.ctl("snapshot", "save", str(self.home / "now.db"))
        self.assertEqual(member.ctl("member", "list").count("http://"), 5)
        self.assertEqual(self.etcdscope("open", "now.db", "snapshot", "save", "copy.db")[0], 0)
        stored = member.ctl("member", "list")
        if self.series == "3.5":  # its database lacks the client URLs
            stored = re.sub(r"\S+(?=, false)", "", stored)
        for path in "now.db", "copy.db":
            self.assertIn(stored, self.etcdscope("open", path, "member", "list")[1])
        for options in "", "-w table", "-w fields", "-w json", "-w json --hex":
            self.assertEqual(self.pipe(member, "member list %s\n" % options), member.ctl("member", "list", *options.split()))

    def test_a_common_name_is_no_host_name(self):
        certificate(self.home, "ca")
        for names, is_valid in ("IP:127.0.0.1", False), ("IP:127.0.0.1,DNS:localhost", True):
            certificate(self.home, "localhost", "ca", *extensions("subjectAltName=" + names))
            member = self.member("--cert-file=home/localhost.pem", "--key-file=home/localhost.key", scheme="https")
            member.url = member.url.replace("127.0.0.1", "localhost")
            ca = "--cacert=%s/ca.pem" % self.home
            status, text = member.try_ctl(ca, "get", "a", *([] if is_valid else ["--command-timeout=1s"]))
            self.assertEqual(status == 0, is_valid, text)
            self.assertIn("found 0 leases" if is_valid else "not valid for the host name",
                          self.etcdscope("connect", endpoints([member]), ca, lines="lease list\n")[1])

    def test_wildcards_and_a_final_dot(self):
        """The file name of a Unix socket stands for a host name, and needs no DNS."""
        hosts = {"etcd-0.etcd": True, "ETCD-1.Etcd": True, "etcd_0.db.local": True, "a.my_db.local": True, "exact.name.": True,
                 "etcd-2.etcd.": True, "a.b.etcd": False, "etcd": False, "a.etcd2": False, "part1.db.test": False, "a.b.middle.test": False,
                 "rooted.name.": True, "rooted.name": False, "a+b.etcd": False, "-a.etcd": False, ".etcd": False, ".name": False}
        names = ["*.etcd", "*.db.local", "*.my_db.local", "exact.name", "part*.db.test", "a.*.middle.test", "rooted.name."]
        if self.series != "3.4":  # older releases of Go let it match any single label
            names.append("*")
        certificate(self.home, "ca")
        certificate(self.home, "server", "ca", *extensions("subjectAltName=" + ",".join("DNS:" + name for name in names)))
        self.member("--listen-client-urls=" + ",".join("unixs://%s:0" % host for host in hosts),
                    "--cert-file=home/server.pem", "--key-file=home/server.key")
        for host, is_valid in hosts.items():
            options = "--endpoints=unixs://%s:0" % host, "--cacert=home/ca.pem"
            timeout = "--command-timeout=" + ("20s" if is_valid else "500ms")
            status, text = run(self.programs + "/etcdctl", *options, timeout, "get", "a", cwd=self.directory, env=ENVIRONMENT)
            self.assertEqual(status == 0, is_valid, host + text)
            text = run(ETCDSCOPE, "connect", *options, input="lease list\n", cwd=self.directory, env=self.environment)[1]
            self.assertIn("found 0 leases" if is_valid else "not valid for the host name", text, host)


class Addresses35(Addresses):
    series = "3.5"


if __name__ == "__main__":
    main()
