"""The script of `undelete` is right about each key of a transaction: one whose put was removed, and one that a stale member still has."""

import json
import re
import subprocess
import unittest

from scripts import SHELLS, ScriptCase, summary
from harness import ETCDSCOPE, end_process, endpoints

PLAIN = {"/app/a": "1", "/app/b": "2", "/app/c": "3"}
EDITS = {"deleted": lambda line: "", "emptied": lambda line: "\n", "spaces": lambda line: " \t\n",
         "commented": lambda line: "#" + line, "indented comment": lambda line: "  # " + line}


def kubernetes_object(kind, name, owner=None):
    """Returns the key and the value.  The object's UID is its name."""
    metadata = {"name": name, "namespace": "d", "uid": name}
    if owner:
        metadata["ownerReferences"] = [{"apiVersion": "apps/v1", "kind": "Deployment", "name": owner, "uid": owner}]
    return "/registry/%ss/d/%s" % (kind.lower(), name), json.dumps({"apiVersion": "apps/v1", "kind": kind, "metadata": metadata})


UNRELATED = dict(kubernetes_object("Deployment", name) for name in "abc")
FAMILY = dict([kubernetes_object("Deployment", "web"), *(kubernetes_object("ReplicaSet", name, "web") for name in ("web-1", "web-2"))])


def put_all(member, values):
    client = member.client()
    for key, value in values.items():
        client.call("KV/Put", {1: key, 2: value})


def take_all(member):
    """Deletes all keys, and returns them with their values."""
    response = member.client().call("KV/DeleteRange", {1: "/", 2: "0", 3: 1})
    return {kv[1].decode(): kv[5].decode() for kv in response.all(3)}


class Groups(ScriptCase):
    def script_for(self, member, values):
        """Puts and deletes the keys, and returns the script that restores them."""
        put_all(member, values)
        take_all(member)
        member.ctl("snapshot", "save", str(self.home / "now.db"))
        return subprocess.run([ETCDSCOPE, "open", "now.db", "undelete", "/", "--prefix", "--since=1"], cwd=self.home, env=self.environment,
                              check=True, capture_output=True, text=True).stdout

    def run_edited(self, member, script, keys, edit, shell):
        for key in keys:
            script, count = re.subn('(?m)^put -- "%s" .*\n' % key, lambda match: edit(match[0]), script)
            self.assertEqual(count, 1)
        (self.home / "edited.sh").write_text(script)
        return self.restore("edited.sh", endpoints([member]), shell=shell)

    def check_removed_puts(self, values):
        member = self.member()
        script = self.script_for(member, values)
        for removed in *([key] for key in values), list(values):
            rest = {key: value for key, value in values.items() if key not in removed}
            for name, edit in EDITS.items():
                for shell in SHELLS:
                    with self.subTest(removed=removed, edit=name, shell=shell):
                        status, out, err = self.run_edited(member, script, removed, edit, shell)
                        self.assertEqual((take_all(member), status, out), (rest, 0, summary(len(rest), len(rest))), err)
                        self.assertNotIn("Stopped early", err)

    def test_a_removed_plain_key(self):
        self.check_removed_puts(PLAIN)

    def test_a_removed_object_with_its_own_transaction(self):
        self.check_removed_puts(UNRELATED)

    def test_a_removed_object_of_a_shared_transaction(self):
        self.check_removed_puts(FAMILY)

    def test_an_indented_put_is_run(self):
        for values in PLAIN, FAMILY:
            member = self.member()
            script = self.script_for(member, values)
            for shell in SHELLS:
                status, out, err = self.run_edited(member, script, values, lambda line: " " + line, shell)
                self.assertEqual((take_all(member), status, out), (values, 0, summary(3, 3)), err)

    def test_an_interrupted_edited_script_has_stopped_early(self):
        member = self.member()
        script, (first, second, _) = self.script_for(member, UNRELATED), UNRELATED
        self.wrap("etcdctl", "echo >>starts; [ $(wc -l <starts) != 3 ] || kill -s INT 0")
        for shell in SHELLS:
            (self.home / "starts").write_text("")
            status, out, err = self.run_edited(member, script, [first], EDITS["commented"], shell)
            self.assertEqual((status, out, list(take_all(member))), (130, summary(3, 1), [second]))
            self.assertIn("Stopped early", err)

    def test_a_stale_member_does_not_make_it_skip_a_deleted_object(self):
        member, (stale, peer) = self.member(), self.cluster(2)
        (self.home / "undelete.sh").write_text(self.script_for(member, FAMILY))
        put_all(stale, FAMILY)
        end_process(peer.process)
        owner = next(iter(FAMILY))
        # The fourth etcdctl checks the first dependent, after the connection test, the transaction and the check of the owner.
        self.wrap("etcdctl", "echo >>starts; [ $(wc -l <starts) != 4 ] || set -- %s txn" % endpoints([stale]))
        skipped = 'skipped, because it exists: "%s"\n' % owner
        for shell in SHELLS:
            (self.home / "starts").write_text("")
            put_all(member, {owner: FAMILY[owner]})
            status, out, err = self.restore("undelete.sh", endpoints([member]), shell=shell)
            self.assertEqual((status, out), (1, skipped + summary(3, 0, 1)), err)
            self.assertIn("Stopped early", err)
            self.assertEqual(self.restore("undelete.sh", endpoints([member]), shell=shell)[:2], (0, skipped + summary(3, 2, 1)))
            self.assertEqual(take_all(member), FAMILY)


class Groups35(Groups):
    series = "3.5"


if __name__ == "__main__":
    unittest.main()
