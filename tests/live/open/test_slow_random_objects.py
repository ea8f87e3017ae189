"""Runs both restore scripts on random histories, and checks that neither changes a key that holds an object, or any key under /registry/.

The selection, the changes before each run and the point of an interruption are random too.  TEST_SEED chooses the sample.
"""

from __future__ import annotations

import os
import random
import re
import subprocess
import unittest

from scripts import SHELLS, ScriptCase, revision
from harness import ETCDSCOPE, endpoints

HISTORIES = 40
SEED = int(os.environ.get("TEST_SEED") or 0)
KEYS = ["/registry/secrets/d/s", "/registry/namespaces/d", "/registry/x", "/other/secrets/d/s", "/other/namespaces/d", "/app/a", "/app/b"]
OBJECTS = [b'{"apiVersion":"v1","kind":"Secret","metadata":{"uid":"1"}}', b"k8s\0\n\x0c\n\x02v1\x12\x06Secret", b"k8s:enc:kms:v2:k:x", b"\xd9\xd9\xf7\xa0",
           b'{"apiVersion":"v1","kind":"Namespace","metadata":{"deletionTimestamp":"2026-01-01T00:00:00Z"}}']
PLAIN = [b"one", b"two", b'{"kind":"plain"}', b"k8s"]
SELECTIONS = ["/ --prefix", "/ --prefix", "/ --prefix --exclude=", "/other/ --prefix", "-n d", "--kind=secrets", "--contains=k", *KEYS[2:4]]


def is_object(key: str, value: bytes | None) -> bool:
    return key.startswith("/registry/") or value in OBJECTS


class RandomObjects(ScriptCase):
    def state(self, at: int = 0) -> dict[str, tuple[int, bytes]]:
        """Returns the mod revision and the value of each key."""
        return {kv[1].decode(): (kv[3], kv[5]) for kv in self.client.call("KV/Range", {1: "/", 2: "0", 4: at}).all(2)}

    def change(self, keys: list[str]) -> None:
        for key in keys:
            if value := self.random.choice([None] * 4 + OBJECTS + PLAIN * 2):
                self.client.put(key, value)
            else:
                self.client.call("KV/DeleteRange", {1: key})

    def run_checked(self, requests: int) -> tuple[int, str]:
        """The script's etcdctl fails after so many requests.  Returns the status and the output."""
        (self.home / "left").write_text("%d\n" % requests)
        first = revision(self.etcd)
        status, out, _ = self.restore("script.sh", endpoints([self.etcd]), shell=self.random.choice(SHELLS))
        for at in range(first, revision(self.etcd)):
            for key, (_, value) in self.state(at).items() ^ self.state(at + 1).items():
                self.assertFalse(is_object(key, value), key)
            self.writes += 1
        return status, out

    def check_history(self) -> None:
        self.change(KEYS)
        target = revision(self.etcd)
        self.change(self.random.choices(KEYS, k=self.random.randrange(6)))
        for key in self.random.sample(KEYS, self.random.randrange(len(KEYS))):
            self.client.call("KV/DeleteRange", {1: key})
        command = self.random.choice(["diff end {} --script", "undelete --rev={}", "undelete --since={}", "undelete"]).format(target)
        selection = self.random.choice(SELECTIONS)
        self.etcd.ctl("snapshot", "save", str(self.home / "now.db"))
        done = subprocess.run([ETCDSCOPE, "open", "now.db", *command.split(), *selection.split()], cwd=self.home, env=self.environment,
                              capture_output=True, text=True)
        self.assertIn((done.returncode, bool(done.stdout)), [(0, True), (2, False)], done.stderr)
        (self.home / "script.sh").write_text(done.stdout)
        for requests in self.random.choice([[], [self.random.randrange(1, 5)]]) + [1000]:
            self.change(self.random.choices(KEYS, k=self.random.choice([0, 0, 1, 3])))
            status, out = self.run_checked(requests)
        if "--rev" in command and selection.startswith("/ ") and done.stdout:
            wanted = self.state(target)
            objects = {key for key, (_, value) in wanted.items() if is_object(key, value)}
            self.assertEqual((set(re.findall('Kubernetes object: "(.*)"', out)), status), (objects, int(bool(objects))))
            self.assertLessEqual(wanted.keys() - objects, self.state().keys())

    def test_no_script_changes_an_object(self):
        self.etcd, self.writes = self.member(), 0
        self.client = self.etcd.client()
        self.wrap("etcdctl", 'read -r left <left; [ "$left" != 0 ] || exit 1; echo $((left - 1)) >left')
        for number in range(HISTORIES):
            self.random = random.Random(SEED << 32 | number)
            with self.subTest(history=number):
                self.check_history()
        if not SEED:
            self.assertGreater(self.writes, HISTORIES // 4)


if __name__ == "__main__":
    unittest.main()
