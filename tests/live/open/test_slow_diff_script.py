"""The script of `diff --script` leaves keys that have changed since its source."""

import os
import signal
import subprocess
import unittest

from scripts import AWKWARD, PREFIX, SHELLS, LostResponse, ScriptCase, finish, numbered, revision, stored
from harness import ETCDSCOPE, PATIENCE, endpoints


def report(written, applied, *skipped):
    names = "".join('skipped, because it has changed: "%s"\n' % key for key in skipped)
    return names + "written: %d, already applied: %d, skipped: %d\n" % (written, applied, len(skipped))


class Conflicts(ScriptCase):
    def write_rollback(self, member, target):
        member.ctl("snapshot", "save", str(self.home / "now.db"))
        script = subprocess.check_output([ETCDSCOPE, "open", "now.db", "diff", "end", str(target), "--script"], cwd=self.home, env=self.environment)
        (self.home / "diff.sh").write_bytes(script)

    def run_script(self, member, shell="sh"):
        return self.restore("diff.sh", endpoints([member]), shell=shell)[:2]

    def test_later_puts_and_deletes(self):
        member = self.member()
        client = member.client()
        names = ["/app/%s-%s" % (change, later) for change in ("added", "changed", "deleted") for later in ("del", "none", "put", "repaired")]
        for name in names[4:]:
            client.put(name, "good")
        target = revision(member)
        for name in names[:8]:
            client.put(name, "bad")
        member.ctl("del", "/app/deleted", "--prefix")
        self.write_rollback(member, target)
        for name in names:
            if name.endswith("-put"):
                client.put(name, "later")
            elif name.endswith("-del") or name == "/app/added-repaired":
                member.ctl("del", name)
            elif name.endswith("-repaired"):
                client.put(name, "good")
        skipped = "/app/added-put", "/app/changed-del", "/app/changed-put", "/app/deleted-put"
        self.assertEqual(self.run_script(member), (1, report(4, 4, *skipped)))
        expected = {b"/app/%s-put" % change: b"later" for change in (b"added", b"changed", b"deleted")}
        expected.update({b"/app/" + name: b"good" for name in b"changed-none changed-repaired deleted-del deleted-none deleted-repaired".split()})
        self.assertEqual(stored(member), expected)
        before = revision(member)
        for shell in SHELLS:
            self.assertEqual(self.run_script(member, shell), (1, report(0, 8, *skipped)))
        self.assertEqual(revision(member), before)
        self.write_rollback(member, target)
        self.assertEqual((self.run_script(member)[0], set(stored(member).values()), len(stored(member))), (0, {b"good"}, 8))

    def test_a_key_that_was_written_again_with_the_same_value(self):
        member = self.member()
        for value in "good", "bad":
            member.ctl("put", "/app/k", value)
        self.write_rollback(member, 2)
        member.ctl("put", "/app/k", "bad")
        self.assertEqual((self.run_script(member), stored(member)), ((1, report(0, 0, "/app/k")), {b"/app/k": b"bad"}))

    def test_a_cluster_that_reuses_the_revisions(self):
        """As one does that was restored from a backup."""
        source, other = self.member(), self.member()
        values = {b"/app/large": b"x" * 1000000, b"/app/small": b"x", b"/app/same": b"y" * 1000000}
        for member, ending in (source, b"bad"), (other, b"later"):
            for key, value in values.items():
                member.client().put(key, value)
            for key, value in values.items():
                member.client().put(key, value + (b"bad" if key == b"/app/same" else ending))
        self.write_rollback(source, 4)
        expected = {**stored(other), b"/app/same": values[b"/app/same"]}
        self.assertEqual(self.run_script(other), (1, report(1, 0, "/app/large", "/app/small")))
        self.assertTrue(stored(other) == expected)

    def test_leases(self):
        member = self.member()
        client, kept, expired = member.client(), 2**62 + 1, 2
        for lease in kept, expired:
            client.call("Lease/LeaseGrant", {1: 3000, 2: lease})
        leases = {"/app/expired": expired, "/app/gains": 0, "/app/kept": kept, "/app/loses": kept}
        for value in "good", "bad":
            target = revision(member)
            for key, lease in leases.items():
                client.call("KV/Put", {1: key, 2: value, 3: lease})
        self.write_rollback(member, target)
        client.call("Lease/LeaseRevoke", {1: expired})
        client.call("KV/Put", {1: "/app/gains", 2: "good", 3: kept})
        client.put("/app/loses", "good")
        skipped = "/app/expired", "/app/gains", "/app/loses"
        self.assertEqual(self.run_script(member), (1, report(1, 0, *skipped)))
        self.assertEqual(self.run_script(member), (1, report(0, 1, *skipped)))
        self.assertEqual(stored(member)[b"/app/kept"], b"good")
        client.call("Lease/LeaseRevoke", {1: kept})
        self.assertEqual(stored(member), {b"/app/loses": b"good"})

    def test_a_key_that_has_lost_its_lease(self):
        member = self.member()
        client = member.client()
        client.call("Lease/LeaseGrant", {1: 3000, 2: 1})
        client.call("KV/Put", {1: "/app/k", 2: "good", 3: 1})
        client.put("/app/k", "bad")
        self.write_rollback(member, 2)
        self.assertEqual(self.run_script(member), (0, report(1, 0)))
        client.call("Lease/LeaseRevoke", {1: 1})
        self.assertEqual(stored(member), {b"/app/k": b"good"})

    def test_output_variables_of_etcdctl(self):
        member = self.member()
        self.delete(member, numbered(2))
        self.environment.update(ETCDCTL_WRITE_OUT="json", ETCDCTL_HEX="true")
        for script in "diff.sh", "undelete.sh":
            status, _, err = self.restore(script, endpoints([member]))
            self.assertEqual((status, err, stored(member)), (0, "", numbered(2)))
            member.ctl("del", PREFIX, "--prefix")

    def test_binary_keys_and_values(self):
        member = self.member()
        values = {**AWKWARD, b'/app/* -- "?" [': b'\n"Succeeded" : true\n', b"/app/large": bytes(range(256)) * 4000}
        self.delete(member, values)
        for shell in SHELLS:
            self.assertEqual((self.run_script(member, shell), stored(member)), ((0, report(8, 0)), values))
            self.assertEqual(self.run_script(member, shell), (0, report(0, 8)))
            member.ctl("del", PREFIX, "--prefix")
        for key in values:
            member.client().put(key, b'\n"Succeeded" : true\n"Lease" : 0\n')
        status, out = self.run_script(member)
        self.assertEqual((status, out.count("it has changed"), len(set(stored(member).values()))), (1, 8, 1))

    def test_ctrl_c_and_a_second_run(self):
        member = self.member()
        self.delete(member, numbered(5))
        for shell in SHELLS:
            relay = LostResponse(self, member, revision(member) + 2)
            script = self.start("diff.sh", endpoints([relay]), "--command-timeout=60s", shell=shell)
            self.assertTrue(relay.holds.wait(PATIENCE))
            os.killpg(script.pid, signal.SIGINT)
            status, out, _ = finish(script)
            self.assertEqual((status == 0, out, stored(member)), (False, "", numbered(2)))
            member.ctl("put", "/app/00003", "later")
            self.assertEqual(self.run_script(member, shell), (1, report(2, 2, "/app/00003")))
            member.ctl("del", PREFIX, "--prefix")

    def test_a_truncated_script_fails_and_writes_no_partial_value(self):
        member = self.member()
        self.delete(member, {b"/app/a": b"first", b"/app/b": b"second"})
        script = (self.home / "diff.sh").read_text()
        for shell in SHELLS:
            for end in script.rindex("second") + 3, script.index("\n\n", script.index('"first"')) + 1:
                (self.home / "diff.sh").write_text(script[:end])
                self.assertEqual((self.run_script(member, shell)[0] == 0, stored(member)), (False, {b"/app/a": b"first"}))
                member.ctl("del", PREFIX, "--prefix")

    def test_authentication(self):
        member = self.member()
        self.delete(member, numbered(2))
        for command in ("user add root:r", "user grant-role root root", "user add ann:a", "role add app", "user grant-role ann app",
                        "role grant-permission app readwrite /app/00000", "auth enable"):
            member.ctl(*command.split())
        for user, expected in ([], (1, "")), (["--user=ann:a"], (1, "")), (["--user=root:r"], (0, report(1, 1))):
            self.assertEqual(self.restore("diff.sh", endpoints([member]), *user)[:2], expected)

    def test_an_error_is_no_conflict(self):
        member = self.member("--max-request-bytes=1000")
        self.delete(member, {b"/app/" + b"k" * 600: b"v"})
        status, out, err = self.restore("diff.sh", endpoints([member]))
        self.assertEqual((status, out), (1, ""))
        self.assertIn("request is too large", err)

    def test_the_scripts_of_connect_and_of_the_simulator(self):
        member, commands = self.member(), ["put /app/a good", "put /app/b good", "put /app/a bad", "put /app/b bad"]
        for command in commands:
            member.ctl(*command.split())
        self.write_rollback(member, 3)
        line = "diff end 3 --script\n"
        for mode, text in (["connect", endpoints([member]), "--rev=3"], line), (["repl"], "\n".join(["set etcd " + self.series, *commands, line])):
            out = subprocess.run([ETCDSCOPE, *mode], input=text, env=self.environment, capture_output=True, text=True, check=True).stdout
            self.assertEqual(out[out.index("#!"):], (self.home / "diff.sh").read_text())


class Conflicts35(Conflicts):
    series = "3.5"


if __name__ == "__main__":
    unittest.main()
