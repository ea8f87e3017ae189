"""The script of `diff --script` never writes a Kubernetes object before its owner, so no garbage collector deletes it."""

import json
import subprocess
import unittest

from scripts import SHELLS, ScriptCase, revision
from harness import ETCDSCOPE, endpoints

NAMESPACE = "/registry/namespaces/d"


def key_of(kind, name):
    return "/registry/%ss/d/%s" % (kind.lower(), name)


def objects(*rows, **fields):
    """Each row has a kind, a UID and the owner's UID or None.  The name is the UID without its "@" part."""
    result = {}
    for kind, uid, owner in rows:
        metadata = {"name": uid.split("@")[0], "namespace": "d", "uid": uid}
        if owner:
            metadata["ownerReferences"] = [{"name": owner.split("@")[0], "uid": owner}]
        result[key_of(kind, metadata["name"])] = json.dumps({"apiVersion": "v1", "kind": kind, "metadata": metadata, **fields})
    return result


def namespace(**metadata):
    return {NAMESPACE: json.dumps({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "d", "uid": "ns", **metadata}})}


def deployment(suffix=""):
    return objects(("Deployment", "web" + suffix, None), ("ReplicaSet", "web-1" + suffix, "web" + suffix), ("Pod", "web-1-a" + suffix, "web-1" + suffix))


def orphans(state):
    """The values whose owner is missing."""
    metadata = {value: json.loads(value)["metadata"] for value in state.values()}
    uids = {entry["uid"] for entry in metadata.values()}
    return {value for value, entry in metadata.items() for owner in entry.get("ownerReferences", []) if owner["uid"] not in uids}


class Owners(ScriptCase):
    def setUp(self):
        super().setUp()
        self.etcd = self.member()
        self.client = self.etcd.client()

    def state(self, at=0):
        return {kv[1].decode(): kv[5].decode() for kv in self.client.call("KV/Range", {1: "/", 2: "0", 4: at}).all(2)}

    def store(self, state):
        self.client.call("KV/DeleteRange", {1: "/", 2: "0"})
        for key, value in state.items():
            self.client.put(key, value)
        return revision(self.etcd)

    def write_rollback(self, good, bad):
        target = self.store(good)
        self.store(bad)
        self.etcd.ctl("snapshot", "save", str(self.home / "now.db"))
        script = subprocess.check_output([ETCDSCOPE, "open", "now.db", "diff", "end", str(target), "--script"], cwd=self.home, env=self.environment)
        (self.home / "diff.sh").write_bytes(script)

    def run_script(self, status=0, shell="sh"):
        """Returns the state at each revision that the script has made."""
        before = revision(self.etcd)
        result = self.restore("diff.sh", endpoints([self.etcd]), shell=shell)
        self.assertEqual(result[0], status, result)
        return [self.state(at) for at in range(before + 1, revision(self.etcd) + 1)]

    def check_rollback(self, good, bad):
        for shell in SHELLS:
            self.write_rollback(good, bad)
            states = self.run_script(shell=shell)
            self.assertEqual(states[-1], good)
            for state in states:
                self.assertEqual(orphans(state) & set(good.values()), set())
            self.assertEqual(self.run_script(shell=shell), [])
        return states

    def test_deleted_objects_and_their_namespace(self):
        states = self.check_rollback({**deployment(), **namespace()}, {})
        self.assertEqual([len(state) for state in states], [2, 3, 4])
        self.assertNotIn(NAMESPACE, states[-2])

    def test_a_claim_comes_with_its_owner(self):
        good = objects(("StatefulSet", "db", None), ("PersistentVolumeClaim", "data", "db"), ("ConfigMap", "conf", "db"))
        self.assertEqual(self.check_rollback(good, {}), [good])

    def test_objects_that_were_created_again(self):
        self.check_rollback(deployment("@old"), deployment("@new"))

    def test_an_orphaned_object_gets_its_owner_back(self):
        self.check_rollback(objects(("ReplicaSet", "rs", None), ("Pod", "p", "rs")), objects(("Pod", "p", None)))

    def test_an_adopted_object_is_released_before_its_owner_is_deleted(self):
        states = self.check_rollback(objects(("ReplicaSet", "rs", None)), objects(("Deployment", "web", None), ("ReplicaSet", "rs", "web")))
        self.assertEqual([orphans(state) for state in states], [set(), set()])

    def test_a_namespace_stops_terminating_first(self):
        states = self.check_rollback({**deployment(), **namespace()}, namespace(deletionTimestamp="2026-01-01T00:00:00Z"))
        self.assertEqual(states[0], namespace())

    def test_a_family_beyond_the_limits_of_a_transaction(self):
        many = [("ReplicaSet", "rs", None), *(("Pod", "p%d" % n, "rs") for n in range(70))]
        for rows, padding in (many, 1), (many[:4], 300000):
            good = objects(*rows, data="g" * padding)
            self.write_rollback(good, objects(*rows, data="b" * padding))
            self.assertEqual(self.run_script()[-1], good)

    def test_the_scripts_of_connect_and_of_the_simulator(self):
        self.write_rollback(deployment(), {})
        puts = "".join("put %s '%s'\n" % pair for pair in deployment().items())
        for mode, lines in (["connect", endpoints([self.etcd]), "--rev=4"], ""), (["repl"], "set etcd %s\n%sdel / --prefix\n" % (self.series, puts)):
            out = subprocess.run([ETCDSCOPE, *mode], input=lines + "diff end 4 --script\n", env=self.environment, capture_output=True, text=True, check=True).stdout
            self.assertEqual(out[out.index("#!"):], (self.home / "diff.sh").read_text())

    def test_a_changed_key_does_not_stop_its_family(self):
        self.write_rollback(deployment(), {})
        later = objects(("ReplicaSet", "web-1", None))
        self.client.put(*next(iter(later.items())))
        self.assertEqual(self.run_script(status=1)[-1], {**deployment(), **later})

    def test_a_claim_of_an_owned_owner_comes_first_without_it(self):
        owners = {**objects(("Deployment", "top", None), ("StatefulSet", "db", "top")), **namespace()}
        self.write_rollback({**owners, **objects(("PersistentVolumeClaim", "data", "db"))}, namespace())
        claim = json.loads(self.run_script()[0][key_of("PersistentVolumeClaim", "data")])
        self.assertEqual(claim["metadata"], {"name": "data", "namespace": "d", "uid": "data"})


class Owners35(Owners):
    series = "3.5"


if __name__ == "__main__":
    unittest.main()
