"""Debian's etcdctl on a served cluster of three: what the recorded cases do not have."""

import re
import signal
import subprocess

from certificates import certificate, client_context
from real_member import RealCluster
from served import ETCD, Case, main, run, until


class Etcdctl(Case):
    def words(self, line):
        return [ETCD + "/etcdctl", "--endpoints=" + self.server.urls[0], "--dial-timeout=60s", "--command-timeout=60s"] + line.split()

    def etcdctl(self, line):
        return re.sub(r'(?m)^\{"level":.*\n', "", run(*self.words(line), cwd=self.folder)[1])

    def start(self, line):
        p = subprocess.Popen(self.words(line), stdout=subprocess.PIPE, text=True)
        self.addCleanup(p.communicate)
        self.addCleanup(p.kill)
        return p

    def test_lock_and_elect(self):
        s = self.serve("--lease-ids=counter")
        for first, second, keys in ("lock l", "lock l", ["l/1\n", "l/2\n"]), ("elect e a", "elect e b", ["e/3\n", "e/4\n"]):
            holder = self.start(first)
            self.assertEqual(holder.stdout.readline(), keys[0])
            waiter = self.start(second)
            until(lambda: "watch " + keys[0].strip() in s.recording())
            holder.send_signal(signal.SIGINT)
            self.assertEqual(waiter.stdout.readline(), keys[1])

    def test_members(self):
        s = self.serve()
        self.assertEqual(self.etcdctl("endpoint health --cluster").count("is healthy"), 3)
        added = self.etcdctl("member add S4 --learner --peer-urls=http://127.0.0.1:1,http://127.0.0.1:2")
        self.assertIn("S4=http://127.0.0.1:1,S4=http://127.0.0.1:2", added)
        s.type("start S4", "wait 6")
        s.ports.append(int(re.search(r"S4, \S+ http://127.0.0.1:(\d+)", self.etcdctl("member list")).group(1)))
        c, member = self.connect(4), added.split()[1]
        self.assertEqual(c.start("KV/Range", {1: "a"}).status(), (9, "etcdserver: rpc not supported for learner"))
        self.assertIn("promoted", self.etcdctl("member promote " + member))
        self.assertIn("updated", self.etcdctl("member update %s --peer-urls=http://127.0.0.1:3" % member))
        c.put("a")
        self.assertIn("removed", self.etcdctl("member remove " + member))
        s.type("wait 5")
        c.wait_until_closed()
        self.assertIn("Leadership transferred", self.etcdctl("move-leader 91bc3c398fb3c146"))

    def test_users_as_typed(self):
        root, ann = " --user=root:pw", " --user=ann:pw2"
        lines = ["user add root:pw", "user add ann:pw2", "user grant-role root root", "role add r", "user grant-role ann r",
                 "role grant-permission r readwrite /a/ --prefix", "role get r", "user get ann --detail", "user list", "role list",
                 "auth enable", "put /a/1 x", "put /a/1 x" + ann, "put /b x" + ann, "get /a/1 --user=ann:no", "user list" + ann,
                 "role revoke-permission r /a/ --prefix" + root, "get /a/1" + ann, "user revoke-role ann r" + root,
                 "role delete r" + root, "user delete ann" + root, "auth disable" + root, "alarm list", "alarm disarm"]
        typed = self.serve(name="typed.scope")
        self.serve()
        for line in lines:
            self.assertEqual(self.etcdctl(line), typed.type(line, may_fail=True), line)

    def test_snapshot_starts_a_real_etcd(self):
        self.serve()
        c = self.connect()
        lease = c.call("Lease/LeaseGrant", {1: 600})[2]
        for i in range(300):
            c.call("KV/Put", {1: "k%d" % (i % 70), 2: "x" * 50 * i, 3: lease * (i % 2)})
        c.call("KV/DeleteRange", {1: "k1", 2: "k2"})
        c.call("KV/Compact", {1: 50})
        ours = c.call("Maintenance/HashKV", {})
        self.assertIn("Snapshot saved", self.etcdctl("snapshot save s.db"))
        self.assertNotIn("Error", self.etcdctl("snapshot restore s.db --data-dir=m0"))
        real = RealCluster(self.folder)
        self.addCleanup(real.kill)
        real.wait()
        self.server.ports.append(real.ports[0])
        theirs = self.connect(4).call("Maintenance/HashKV", {})
        self.assertEqual((theirs[1, 3], theirs[2], theirs[3]), (302, ours[2], 50))

    def test_tls(self):
        for name, issuer in ("ca", None), ("server", "ca"), ("root", "ca"):
            certificate(self.folder, name, issuer)
        s = self.serve("--cert=server.pem", "--key=server.key", "--ca=ca.pem")
        s.type("user add root:pw", "user grant-role root root", "auth enable", "put big @repeat(1400000,x) --user=root:pw")
        self.user = "--user=root:pw"
        self.assertEqual(len(self.etcdctl("--cacert=ca.pem --cert=root.pem --key=root.key get big")), 1400005)
        self.assertIn("as c1-root grpc S1 --logged-in=root -- get big", s.recording())
        c = self.connect(tls=client_context(self.folder, "root"))
        self.assertEqual((c.socket.selected_alpn_protocol(), c.put("a", "x" * 1000000)), ("h2", 3))


if __name__ == "__main__":
    main()
