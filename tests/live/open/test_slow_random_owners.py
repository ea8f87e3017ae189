"""Runs both restore scripts on random histories of owners and dependents, and checks that no revision changes a stored object.

The selection, the changes before each run and the point of an interruption are random too.  TEST_SEED chooses the sample.
"""

from __future__ import annotations

import json
import os
import random
import re
import subprocess
import unittest

from scripts import SHELLS, ScriptCase, revision
from harness import ETCDSCOPE, endpoints

HISTORIES = 60
SEED = int(os.environ.get("TEST_SEED") or 0)
# An object can only own those after it.
OBJECTS = [("ConfigMap", "top"), ("Deployment", "web"), ("StatefulSet", "db"), ("ReplicaSet", "web-1"), ("Pod", "p"),
           ("PersistentVolumeClaim", "data-0"), ("PersistentVolumeClaim", "data-1"), ("Secret", "s")]


def owners(value: dict) -> list[dict]:
    return value["metadata"].get("ownerReferences", [])


def controllers(value: dict) -> list[dict]:
    return [owner for owner in owners(value) if owner["controller"]]


def without_owners(value: dict) -> dict:
    return {**value, "metadata": {name: field for name, field in value["metadata"].items() if name != "ownerReferences"}}


class History:
    """The objects of one namespace."""

    def __init__(self, client, number: int):
        self.client, self.random, self.ns = client, random.Random(SEED << 32 | number), "n%d" % number
        self.keys = ["/registry/%ss/%s/%s" % (kind.lower(), self.ns, name) for kind, name in OBJECTS]

    def state(self, at: int = 0) -> dict[str, dict]:
        return {kv[1].decode(): json.loads(kv[5]) for kv in self.client.call("KV/Range", {1: "/", 2: "0", 4: at}).all(2)}

    def revisions(self, at: int) -> dict[str, int]:
        return {kv[1].decode(): kv[3] for kv in self.client.call("KV/Range", {1: "/", 2: "0", 4: at}).all(2)}

    def choose_owners(self, key: str, state: dict) -> list[dict]:
        candidates = [state[k] for k in self.keys[:self.keys.index(key)] if k in state]
        candidates += [value for value in candidates if value["kind"] == "StatefulSet"] * 4
        chosen = self.random.sample(candidates, min(len(candidates), self.random.choice([0, 1, 1, 1, 2])))
        return [{"kind": value["kind"], "name": value["metadata"]["name"], "uid": value["metadata"]["uid"],
                 "controller": value is chosen[0] and self.random.random() < 0.7} for value in chosen]

    def create(self, key: str, state: dict) -> None:
        kind, name = OBJECTS[self.keys.index(key)]
        metadata = {"name": name, "namespace": self.ns, "uid": "%x" % self.random.getrandbits(64)}
        self.put(key, {"apiVersion": "v1", "kind": kind, "metadata": metadata}, self.choose_owners(key, state))

    def put(self, key: str, value: dict, references: list[dict]) -> None:
        value = without_owners(value)
        if references:
            value["metadata"]["ownerReferences"] = references
        self.client.put(key, json.dumps(value))

    def delete(self, key: str, orphans: bool) -> None:
        uid = self.state()[key]["metadata"]["uid"]
        self.client.call("KV/DeleteRange", {1: key})
        for other in self.keys:
            value = self.state().get(other)
            kept = value and [owner for owner in owners(value) if owner["uid"] != uid]
            if value and kept != owners(value):
                self.put(other, value, kept) if orphans or kept else self.delete(other, False)

    def change(self, times: int) -> None:
        for _ in range(times):
            key, state = self.random.choice(self.keys), self.state()
            action = self.random.choice(["edit", "edit", "adopt", "terminate", "delete", "delete", "orphan", "replace"])
            if key not in state or action == "replace":
                self.create(key, state)
            elif action in ("delete", "orphan"):
                self.delete(key, action == "orphan")
            else:
                value = {**state[key], "data": self.random.randrange(1000)}
                if action == "terminate":
                    value["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z"
                self.put(key, value, self.choose_owners(key, state) if action == "adopt" else owners(value))

    def choose_selection(self) -> tuple[list[str], list[str]]:
        """Returns the arguments, and the keys that they select."""
        kinds = self.random.sample(sorted({kind for kind, _ in OBJECTS}), 3)
        key = self.random.choice(self.keys)
        whole = ["-n", self.ns], self.keys
        return self.random.choice([whole, whole, whole, ([key], [key]), (
            ["-n", self.ns, "--kind=" + ",".join(kinds)], [k for k, (kind, _) in zip(self.keys, OBJECTS) if kind in kinds])])


class RandomOwners(ScriptCase):
    def check_creation(self, new: dict, created: list[dict]) -> None:
        """`created` has all objects that this run has created so far."""
        self.assertNotIn("deletionTimestamp", new["metadata"])
        if new["kind"] == "PersistentVolumeClaim":
            self.assertEqual(owners(new), [])
        if new["kind"] == "Pod":
            self.assertEqual(controllers(new), [])
        if new["kind"] == "ReplicaSet":
            for owner in controllers(new):
                self.assertIn(owner["uid"], [value["metadata"]["uid"] for value in created])

    def run_checked(self, history: History, requests: int) -> tuple[int, str, list[dict]]:
        """The script's etcdctl fails after so many requests.  Returns the status, the output and the created objects."""
        (self.home / "left").write_text("%d\n" % requests)
        first, created = revision(self.etcd), []
        status, out, _ = self.restore("script.sh", endpoints([self.etcd]), shell=history.random.choice(SHELLS))
        for at in range(first, revision(self.etcd)):
            before, after = history.revisions(at), history.revisions(at + 1)
            self.assertEqual({key: after.get(key) for key in before}, before)
            new = [value for key, value in history.state(at + 1).items() if key not in before]
            created += new
            for value in new:
                self.check_creation(value, created)
        self.writes += len(created)
        return status, out, created

    def check_history(self, history: History) -> None:
        history.client.call("KV/DeleteRange", {1: "/", 2: "0"})
        for key in history.keys:
            history.create(key, history.state())
        history.change(history.random.randrange(3))
        target = revision(self.etcd)
        history.change(history.random.randrange(1, 10))
        arguments, selected = history.choose_selection()
        command = history.random.choice(["diff end %d --script", "undelete --rev=%d", "undelete --rev=%d", "undelete --since=%d"]) % target
        self.etcd.ctl("snapshot", "save", str(self.home / "now.db"))
        done = subprocess.run([ETCDSCOPE, "open", "now.db", *command.split(), *arguments], cwd=self.home, env=self.environment, capture_output=True, text=True)
        self.assertIn((done.returncode, bool(done.stdout)), [(0, True), (2, False)], done.stderr)
        (self.home / "script.sh").write_text(done.stdout)
        saved, wanted = history.state(), history.state(target)
        for requests in history.random.choice([[], [history.random.randrange(1, 6)]]) + [1000]:
            history.change(history.random.choice([0, 0, 1, 3]))
            status, out, created = self.run_checked(history, requests)
            if "diff" in command:
                self.assertEqual(created, [])
        if "diff" in command:
            different = [key for key in selected if saved.get(key) != wanted.get(key)]
            self.assertCountEqual(re.findall('Kubernetes object: "(.*)"', out), different)
            self.assertEqual(status, int(bool(different)))
        elif "--rev" in command and done.stdout:
            absent = (wanted.keys() & set(selected)) - history.state().keys()
            left_out = re.findall('left out, and absent: "(.*)"', out)
            generated = re.findall('left to its controller: "(.*)"', done.stdout)
            generated += [key for key in re.findall('has not created its owner: "(/registry/replicasets/.*)"', out) if key not in left_out]
            self.assertEqual((absent - set(generated), status), (set(left_out), int(bool(left_out))))

    def test_no_script_changes_a_key_that_holds_an_object(self):
        self.etcd, self.writes = self.member(), 0
        client = self.etcd.client()
        self.wrap("etcdctl", 'read -r left <left; [ "$left" != 0 ] || exit 1; echo $((left - 1)) >left')
        for number in range(HISTORIES):
            with self.subTest(history=number):
                self.check_history(History(client, number))
        if not SEED:
            self.assertGreater(self.writes, HISTORIES // 3)


if __name__ == "__main__":
    unittest.main()
