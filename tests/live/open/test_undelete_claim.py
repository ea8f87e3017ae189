"""`undelete` removes the owners of a volume claim, and changes nothing else.

Its script runs on a real member.  The field numbers are those of Kubernetes' generated.proto files.
"""

import json
import os
import subprocess
import sys
import unittest

sys.path.append("tests/live/connect")
from harness import ETCDSCOPE, Case, endpoints, run
from wire import encode

CLAIM = "/registry/persistentvolumeclaims/shop/data"
NAMESPACE = "/registry/namespaces/shop"
DATABASE = {"apiVersion": "shop.example/v1", "kind": "Database", "name": "db", "uid": "u1"}
STATEFUL_SET = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "db", "uid": "u2"}
FINALIZER = "kubernetes.io/pvc-protection"
UNKNOWN_FIELD = 99


def json_object(reference, owners, **fields):
    metadata = {"name": reference["name"], "namespace": "shop", "uid": reference["uid"], "finalizers": [FINALIZER]}
    if owners:
        metadata["ownerReferences"] = owners
    whole = {"apiVersion": reference["apiVersion"], "kind": reference["kind"], "metadata": metadata, **fields}
    return json.dumps(whole, separators=(",", ":"), sort_keys=True).encode() + b"\n"


def json_claim(owners):
    reference = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "name": "data", "uid": "u3"}
    return json_object(reference, owners, spec={"volumeName": "pv-1", "unknown": [1, "é"]}, status={"phase": "Bound"})


def protobuf_object(kind, fields):
    return b"k8s\0" + encode({1: {1: "v1", 2: kind}, 2: fields, 3: "", 4: ""})


def protobuf_claim(owners):
    references = [{1: owner["kind"], 3: owner["name"], 4: owner["uid"], 5: owner["apiVersion"]} for owner in owners]
    labels = [{1: "app", 2: "db"}]
    metadata = {1: "data", 3: "shop", 5: "u3", 11: labels, 13: references, 14: FINALIZER, UNKNOWN_FIELD: b"\0\xff\n\"'$"}
    spec = {1: "ReadWriteOnce", 3: "pv-1", 13: "not an owner, despite its number"}
    return protobuf_object("PersistentVolumeClaim", {1: metadata, 2: spec, 3: {1: "Bound"}})


class UndeleteClaim(Case):
    def setUp(self):
        super().setUp()
        self.etcd = self.member()
        self.client = self.etcd.client()
        self.client.call("KV/Put", {1: NAMESPACE, 2: protobuf_object("Namespace", {1: {1: "shop", 5: "u0"}})})

    def stored(self, key):
        return self.client.call("KV/Range", {1: key})[2, 5]

    def undelete(self):
        backup = self.directory / "backup.db"
        self.etcd.ctl("snapshot", "save", str(backup))
        script = self.directory / "undelete.sh"
        script.write_bytes(subprocess.check_output([ETCDSCOPE, "open", backup, "undelete", "-n", "shop", "--since=1"], env=self.environment))
        path = os.path.abspath(self.etcd.programs) + os.pathsep + os.environ["PATH"]
        status, text = run("sh", str(script), endpoints([self.etcd]), env=dict(self.environment, PATH=path))
        self.assertEqual(status, 0, text)

    def restored(self, claim):
        """Deletes and restores the claim and its owners, and returns the claim's new value."""
        owners = {"/registry/shop.example/databases/shop/db": json_object(DATABASE, []),
                  "/registry/statefulsets/shop/db": json_object(STATEFUL_SET, [DATABASE])}
        for key, value in {**owners, CLAIM: claim}.items():
            self.client.call("KV/Put", {1: key, 2: value})
            self.client.call("KV/DeleteRange", {1: key})
        self.undelete()
        self.assertEqual({key: self.stored(key) for key in owners}, owners)
        return self.stored(CLAIM)

    def test_protobuf_loses_only_its_owners(self):
        self.assertEqual(self.restored(protobuf_claim([STATEFUL_SET, DATABASE])), protobuf_claim([]))

    def test_json_loses_only_its_owners(self):
        self.assertEqual(json.loads(self.restored(json_claim([STATEFUL_SET, DATABASE]))), json.loads(json_claim([])))


if __name__ == "__main__":
    unittest.main()
