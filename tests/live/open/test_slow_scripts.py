"""The scripts of `undelete` and `diff --script` finish, or say why they cannot."""

import os
import signal
import types
import unittest

from scripts import AWKWARD, PREFIX, SHELLS, LostResponse, ScriptCase, finish, numbered, revision, stored, summary
from certificates import certificate
from harness import PATIENCE, end_process, endpoints
from realetcd import free_port

SCRIPTS = "undelete.sh", "diff.sh"
CA, CLIENT = ["--cacert=ca.pem"], ["--cert=client.pem", "--key=client.key"]
DOUBT = "A write that got no response may have succeeded"


class SecuredCase(ScriptCase):
    def secured_cluster(self):
        """Three members.  The test uses their `url`; the scripts use `secured.url`, which requires a client certificate."""
        def listen_twice(member):
            member.secured = types.SimpleNamespace(url="https://127.0.0.1:%d" % free_port())
            return ["--listen-client-urls=%s,%s" % (member.url, member.secured.url)]

        for name, issuer in ("ca", None), ("server", "ca"), ("client", "ca"):
            certificate(self.home, name, issuer)
        members = self.cluster(3, "--cert-file=home/server.pem", "--key-file=home/server.key", "--trusted-ca-file=home/ca.pem",
                               "--client-cert-auth", own_flags=listen_twice)
        self.endpoints = endpoints(member.secured for member in members)
        return members


class Secured(SecuredCase):
    def assert_all_stop(self, *cases):
        """Each case is a list of options.  The scripts wait for their timeouts together."""
        runs = [self.start(script, *options, "--command-timeout=1s", shell=shell)
                for options in cases for script in SCRIPTS for shell in SHELLS]
        for process in runs:
            status, out, err = finish(process)
            self.assertEqual((status, out), (1, ""), process.args)
            self.assertRegex(err, "Error: .*deadline exceeded\nNothing was written: check .*--cacert.*quorum.\n$", process.args)

    def test_wrong_options_and_lost_members(self):
        members = self.secured_cluster()
        leader = members[0]
        leader.lead(members)
        self.delete(leader, AWKWARD)
        right = [self.endpoints, *CA, *CLIENT]
        self.assert_all_stop([self.endpoints, *CLIENT], [self.endpoints, *CA], ["--endpoints=127.0.0.1:%d" % free_port()])
        self.assertEqual(stored(leader), {})

        end_process(members[1].process)
        for script in SCRIPTS:
            status, _, err = self.restore(script, *right)
            self.assertEqual((status, stored(leader)), (0, AWKWARD), err)
            leader.ctl("del", PREFIX, "--prefix")

        end_process(members[2].process)
        self.assert_all_stop(right)


class Secured35(Secured):
    series = "3.5"


class SharedTransactions(ScriptCase):
    def test_plain_keys_share_transactions(self):
        member, values = self.member(), {**numbered(300), **AWKWARD}
        self.delete(member, values)
        for shell in SHELLS:
            before = revision(member)
            self.assertEqual(self.restore("undelete.sh", endpoints([member]), shell=shell), (0, summary(306, 306), ""))
            self.assertEqual((stored(member), revision(member) - before), (values, 3))
            member.ctl("del", PREFIX, "--prefix")

    def test_an_existing_key_is_named_and_kept(self):
        member = self.member()
        self.delete(member, AWKWARD)
        for shell in SHELLS:
            member.ctl("put", "/app/empty", "newer")
            self.assertEqual(self.restore("undelete.sh", endpoints([member]), shell=shell),
                             (0, 'skipped, because it exists: "/app/empty"\n' + summary(6, 5, 1), ""))
            self.assertEqual(stored(member), {**AWKWARD, b"/app/empty": b"newer"})
            member.ctl("del", PREFIX, "--prefix")

    def test_a_lower_limit_of_operations(self):
        member = self.member("--max-txn-ops=16")
        self.delete(member, numbered(40))
        self.assertEqual(self.restore("undelete.sh", endpoints([member]))[:2], (0, summary(40, 40)))
        self.assertEqual(stored(member), numbered(40))

    def test_a_user_who_may_not_write_the_last_key(self):
        member = self.member()
        self.delete(member, numbered(40))
        for command in ("user add root:pw", "user grant-role root root", "user add app:pw", "role add app", "user grant-role app app",
                        "role grant-permission app readwrite /app/ /app/00039", "auth enable"):
            member.ctl(*command.split())
        status, out, err = self.restore("undelete.sh", endpoints([member]), "--user=app:pw")  # who may not `get health` either
        self.assertEqual((status, out, stored(member, "--user=root:pw")), (1, summary(40, 39), numbered(39)))
        self.assertRegex(err, "permission denied\nStopped early")
        status, out, _ = self.restore("undelete.sh", endpoints([member]), "--user=app:pw")
        self.assertEqual((status, out.splitlines(True)[39:]), (1, [summary(40, 0, 39)]))
        member.ctl("role", "grant-permission", "app", "readwrite", PREFIX, "--prefix", "--user=root:pw")
        member.ctl("put", "/app/00039", "newer", "--user=root:pw")
        status, out, err = self.restore("undelete.sh", endpoints([member]), "--user=app:pw")
        self.assertEqual((status, out.splitlines(True)[40:], err), (0, [summary(40, 0, 40)], ""))

    def test_an_option_that_get_rejects(self):
        member = self.member()
        self.delete(member, numbered(2))
        for script, option in ("undelete.sh", "--write-out=table"), ("diff.sh", "--interactive=false"):
            status, _, err = self.restore(script, endpoints([member]), option)
            self.assertEqual((status, err, stored(member)), (0, "", numbered(2)))
            member.ctl("del", PREFIX, "--prefix")

    def test_a_lost_response(self):
        member = self.member()
        self.delete(member, numbered(131))
        relay = LostResponse(self, member, revision(member) + 2)
        relay.closes.set()
        status, out, err = self.restore("undelete.sh", endpoints([relay]))
        self.assertEqual((status, stored(member)), (0, numbered(131)), err)
        self.assertTrue(out.endswith(summary(131, 128, 3)), out)
        self.assertRegex(err, "(?s)Error: .*one by one.*" + DOUBT)

    def test_ctrl_c_prints_the_summary(self):
        member = self.member()
        self.delete(member, numbered(131))
        for shell in SHELLS:
            relay = LostResponse(self, member, revision(member) + 2)
            script = self.start("undelete.sh", endpoints([relay]), "--command-timeout=60s", shell=shell)
            self.assertTrue(relay.holds.wait(PATIENCE))
            os.killpg(script.pid, signal.SIGINT)
            status, out, err = finish(script)
            self.assertEqual((status, out, stored(member)), (130, summary(131, 128), numbered(131)))
            self.assertRegex(err, "Stopped early.*" + DOUBT)
            member.ctl("del", PREFIX, "--prefix")


class SecondRun(ScriptCase):
    def test_a_restored_group_takes_at_most_two_requests(self):
        member, values = self.member(), {**numbered(505), **AWKWARD, b"/app/\0": b"first"}
        self.delete(member, values)
        self.assertEqual(self.restore("undelete.sh", endpoints([member]))[0], 0)
        self.wrap("etcdctl", "echo >>starts")
        for shell in SHELLS:
            member.ctl("del", sorted(values)[384].decode(), "--from-key")
            (self.home / "starts").write_text("")
            status, out, err = self.restore("undelete.sh", endpoints([member]), shell=shell)
            *names, last, _ = out.split("\n")
            self.assertEqual((status, last + "\n", err, stored(member)), (0, summary(512, 128, 384), "", values))
            self.assertEqual(len({name for name in names if name.startswith('skipped, because it exists: "/app/')}), 384)
            # The connection test, two requests each for the first and the last group, and one each for the two between.
            self.assertEqual(len((self.home / "starts").read_text()), 7)

    def test_ctrl_c_after_a_skipped_group(self):
        member = self.member()
        self.delete(member, numbered(131))
        self.assertEqual(self.restore("undelete.sh", endpoints([member]))[0], 0)
        self.wrap("etcdctl", 'echo >>starts; [ $(wc -l <starts) != 4 ] || kill -s INT 0')
        for shell in SHELLS:
            (self.home / "starts").write_text("")
            status, out, _ = self.restore("undelete.sh", endpoints([member]), shell=shell)
            self.assertEqual((status, out.splitlines(True)[128:]), (130, [summary(131, 0, 128)]))

    def test_ctrl_c_while_a_group_is_counted(self):
        member = self.member()
        self.delete(member, numbered(131))
        self.wrap("grep", "kill -s INT 0")
        for shell in SHELLS:
            status, out, err = self.restore("undelete.sh", endpoints([member]), shell=shell)
            self.assertEqual((status, out), (130, summary(131, len(stored(member)))))
            self.assertRegex(err, "^Stopped early")
            member.ctl("del", PREFIX, "--prefix")

    def test_a_stale_member_does_not_make_it_skip_a_deleted_key(self):
        member, (stale, peer) = self.member(), self.cluster(2)
        self.delete(member, numbered(2))
        self.assertEqual(self.restore("undelete.sh", endpoints([stale]))[0], 0)
        end_process(peer.process)
        member.ctl("put", "/app/00000", "value 0")
        self.wrap("etcdctl", 'echo >>starts; [ $(wc -l <starts) != 3 ] || set -- %s txn' % endpoints([stale]))
        self.assertEqual(self.restore("undelete.sh", endpoints([member]))[0], 0)
        self.assertEqual(stored(member), numbered(2))


class SecondRun35(SecondRun):
    series = "3.5"


if __name__ == "__main__":
    unittest.main()
