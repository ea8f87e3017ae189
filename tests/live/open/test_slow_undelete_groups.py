"""The script of `undelete` is right about each key of a transaction after the user has edited its puts."""

import re
import subprocess
import unittest

from scripts import SHELLS, ScriptCase, summary
from harness import ETCDSCOPE, endpoints

PLAIN = {"/app/a": "1", "/app/b": "2", "/app/c": "3"}
EDITS = {"deleted": lambda line: "", "emptied": lambda line: "\n", "spaces": lambda line: " \t\n",
         "commented": lambda line: "#" + line, "indented comment": lambda line: "  # " + line}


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

    def test_a_removed_put(self):
        member, values = self.member(), PLAIN
        script = self.script_for(member, values)
        for removed in *([key] for key in values), list(values):
            rest = {key: value for key, value in values.items() if key not in removed}
            for name, edit in EDITS.items():
                for shell in SHELLS:
                    with self.subTest(removed=removed, edit=name, shell=shell):
                        status, out, err = self.run_edited(member, script, removed, edit, shell)
                        self.assertEqual((take_all(member), status, out), (rest, 0, summary(len(rest), len(rest))), err)
                        self.assertNotIn("Stopped early", err)

    def test_an_indented_put_is_run(self):
        member = self.member()
        script = self.script_for(member, PLAIN)
        for shell in SHELLS:
            status, out, err = self.run_edited(member, script, PLAIN, lambda line: " " + line, shell)
            self.assertEqual((take_all(member), status, out), (PLAIN, 0, summary(3, 3)), err)

    def test_an_interrupted_edited_script_has_stopped_early(self):
        member, values = self.member(), {key: "v" * 600000 for key in PLAIN}  # each gets its own transaction
        script, (first, second, _) = self.script_for(member, values), values
        self.wrap("etcdctl", "echo >>starts; [ $(wc -l <starts) != 3 ] || kill -s INT 0")
        for shell in SHELLS:
            (self.home / "starts").write_text("")
            status, out, err = self.run_edited(member, script, [first], EDITS["commented"], shell)
            self.assertEqual((status, out, list(take_all(member))), (130, summary(3, 1), [second]))
            self.assertIn("Stopped early", err)


class Groups35(Groups):
    series = "3.5"


if __name__ == "__main__":
    unittest.main()
