"""Deletes namespaces under a real control plane on real etcd, brings them back, and checks them a minute later.

    recovery.py --etcdscope=PROGRAM --etcd=DIRECTORY [--keep=DIRECTORY]

The member starts from a restored snapshot, so its WAL does not begin with an empty store, as in any older cluster.
"""

import argparse
import json
import shutil
import sys
import time
import types

from open_harness import cleanup, history_flags, ours, restored, same, tests, workspace

sys.path.insert(0, tests + "/live/serve")
from kubernetes import PROGRAMS, kubectl, skip, start_control_plane, wait_for, write

OBJECTS = "deployment/web service/web pvc/data secret/password widget/one job/once"
SETTLE_SECONDS = 60


def create(api_version, kind, metadata, **fields):
    manifest = json.dumps({"apiVersion": api_version, "kind": kind, "metadata": metadata, **fields})
    wait_for(lambda: kubectl("create --validate=false -f -", input=manifest))


def define(kind):
    plural = kind.lower() + "s"
    version = {"name": "v1", "served": True, "storage": True,
               "additionalPrinterColumns": [{"name": "Size", "type": "integer", "jsonPath": ".spec.size"}],
               "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}}
    create("apiextensions.k8s.io/v1", "CustomResourceDefinition", {"name": plural + ".shop.example"},
           spec={"group": "shop.example", "scope": "Namespaced", "names": {"kind": kind, "plural": plural}, "versions": [version]})


def populate(ns):
    for line in ("namespace " + ns, "deployment web --image=nginx --replicas=2", "service clusterip web --tcp=80",
                 "secret generic password --from-literal=p=hunter2", "job once --image=busybox", "configmap obsolete"):
        assert kubectl("create -n %s %s" % (ns, line)), line
    create("v1", "PersistentVolumeClaim", {"name": "data", "namespace": ns},
           spec={"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}})
    create("shop.example/v1", "Widget", {"name": "one", "namespace": ns}, spec={"size": 3}, aardvark=True)
    assert kubectl("delete configmap obsolete -n " + ns)


def state(ns):
    items = json.loads(kubectl("get -o json -n %s namespace/%s %s" % (ns, ns, OBJECTS)))["items"]
    return [(o["kind"], o["metadata"].get("deletionTimestamp"), o.get("data"),
             o["kind"] != "Job" and o.get("spec")) for o in items]  # a Job's spec has its UID


def compact(m):
    m.ctl("compact", "--physical", m.put(b"tick", b"")["header"]["revision"])


def undelete(path, arguments):
    return ours(path, "decrypt encryption.json\nundelete " + arguments)


def check_wal_against_database(m):
    """Compacts, and compares the history from the WAL with that of a snapshot from just before."""
    m.ctl("snapshot", "save", "uncompacted.db")
    compact(m)
    stored, logged = ([(c["key"], c["type"], c.get("value_base64"), c["revision"])
                       for c in json.loads(ours(path, "history /registry/ --prefix -w json"))["changes"]]
                      for path in ("uncompacted.db", m.name))
    logged = [c for c in logged if c[-1] <= stored[-1][-1]]
    print("WAL: %d of %d changes found with their revision; %d others" % (
        len(set(stored) & set(logged)), len(stored), len(set(logged) - set(stored))), flush=True)


def check_decoding():
    resources = ",".join(set(kubectl("api-resources --verbs=list -o name").split()) - {"componentstatuses", "endpoints", "events.events.k8s.io"})
    line = "get -A -o json --show-managed-fields " + resources
    listing = kubectl(line)
    write("listing.json", listing)  # for --keep
    real = json.loads(listing)["items"]
    read = {(o["metadata"]["uid"], o["metadata"]["resourceVersion"]): o
            for o in json.loads(ours("member", "decrypt encryption.json\nkubectl " + line))["items"]}
    pairs = [(o, read.get((o["metadata"]["uid"], o["metadata"]["resourceVersion"]))) for o in real]
    print("kubectl get: %d of %d objects are equal; %d have changed meanwhile" % (
        sum(a == b for a, b in pairs), len(real), sum(not b for _, b in pairs)), flush=True)
    same("kinds that differ", {a["kind"] for a, b in pairs if b and a != b}, set())


def save_while_terminating(m):
    """Leaves a backup whose only version of namespace `late` is terminating."""
    assert kubectl("create namespace late")
    create("v1", "ConfigMap", {"name": "held", "namespace": "late", "finalizers": ["shop.example/hold"]})
    assert kubectl("delete namespace late --wait=false")
    wait_for(lambda: kubectl("get configmap held -n late -o jsonpath={.metadata.deletionTimestamp}"))
    compact(m)
    m.ctl("snapshot", "save", "terminating.db")
    assert kubectl('patch configmap held -n late --type=merge -p {"metadata":{"finalizers":null}}')
    wait_for(lambda: not kubectl("get namespace late"))


def main():
    m = restored("member", tests + "/fixtures/plain.db")
    start_control_plane(cleanup, types.SimpleNamespace(urls=[m.url]), *history_flags())
    define("Widget")
    define("Gadget")
    populate("shop")
    wait_for(lambda: kubectl("get pods -A -o name").count("web-") == 2)
    before = state("shop")
    assert kubectl("delete --wait=false namespace/shop crd/gadgets.shop.example")
    wait_for(lambda: not kubectl("get namespace shop"))
    check_wal_against_database(m)
    save_while_terminating(m)
    for paths, selection in (m.name, "-n shop"), (m.name, "--kind=crd --since=1"), ("terminating.db " + m.name, "-n late --rev=end --missing-in=" + m.name):
        assert kubectl("create -f -", input=undelete(paths, selection + " -o yaml").decode()), selection
    time.sleep(SETTLE_SECONDS)
    same("the namespace", state("shop"), before)
    same("pods", kubectl("get pods -A -o name").count("web-"), 2)
    assert not kubectl("get configmap obsolete -n shop")
    assert kubectl("get -n late configmap/held crd/gadgets.shop.example") and kubectl("create configmap new -n late")
    print("a minute after undelete all objects are there", flush=True)
    check_decoding()


if not all(map(shutil.which, PROGRAMS)):
    skip("KUBERNETES=DIRECTORY must name a directory with " + ", ".join(PROGRAMS))
with workspace(argparse.ArgumentParser(usage=__doc__)):
    main()
