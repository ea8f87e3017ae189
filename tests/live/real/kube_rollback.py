"""Runs restore scripts under a real control plane on real etcd, and compares the UIDs of the volume claims.

    kube_rollback.py --etcdscope=PROGRAM --etcd=DIRECTORY [--keep=DIRECTORY]

Each case has its own namespace.  The StatefulSet `db` owns its claims, as `whenDeleted: Delete` makes it do.
"""

from __future__ import annotations

import argparse
import json
import os
import shutil
import subprocess
import sys
import time
import types

from kubelet import Kubelet
from open_harness import Etcd, cleanup, history_flags, ours, same, tests, workspace

sys.path.insert(0, tests + "/live/serve")
from kubernetes import PROGRAMS, kubectl, skip, start_control_plane, wait_for, write

SETTLE_SECONDS = 45  # for the garbage collector to do any harm
LARGE = 140  # claims, which do not fit into one transaction


class Case:
    """`expected` has the claims that must exist in the end."""

    def __init__(self, member: Etcd, ns: str):
        self.member, self.ns, self.expected, self.faults = member, ns, {}, []
        self.kubectl("create namespace " + ns)

    def kubectl(self, line: str, **how) -> None:
        wait_for(lambda: kubectl("-n %s %s" % (self.ns, line), **how))

    def listed(self, kinds: str) -> list[dict]:
        return json.loads(kubectl("get -o json -n %s %s" % (self.ns, kinds)))["items"]

    def claims(self) -> dict[str, str]:
        return {c["metadata"]["name"]: c["metadata"]["uid"] for c in self.listed("pvc") if "deletionTimestamp" not in c["metadata"]}

    def owners(self) -> list[str]:
        return [owner["uid"] for c in self.listed("pvc") for owner in c["metadata"].get("ownerReferences", [])]

    def is_adopted(self, replicas: int) -> bool:
        sets = self.listed("sts")
        return bool(sets) and self.owners() == [sets[0]["metadata"]["uid"]] * replicas

    def wait_until_idle(self) -> int:
        """Returns a revision after which the controllers have written nothing here for two seconds."""
        def versions():
            return [o["metadata"]["resourceVersion"] for o in self.listed("sts,deploy,rs,pvc,pods")]

        def is_idle():
            before = versions()
            time.sleep(2)
            return versions() == before

        wait_for(is_idle)
        return int(self.member.put(b"tick", b"")["header"]["revision"])

    def apply_set(self, replicas: int = 2, when_scaled: str = "Retain", **metadata) -> int:
        """The Pods of a large set stay pending.  Returns the revision."""
        labels = {"app": "db"}
        pod = {"containers": [{"name": "c", "image": "db"}], **({"nodeName": "node"} if replicas < LARGE else {})}
        claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        spec = {"replicas": replicas, "podManagementPolicy": "Parallel", "selector": {"matchLabels": labels},
                "persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete", "whenScaled": when_scaled},
                "template": {"metadata": {"labels": labels}, "spec": pod}, "volumeClaimTemplates": [{"metadata": {"name": "d"}, "spec": claim}]}
        self.kubectl("apply --validate=false -f -", input=json.dumps(
            {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db", **metadata}, "spec": spec}))
        wait_for(lambda: self.is_adopted(replicas))
        self.expected = self.claims()
        return self.wait_until_idle()

    def delete_set(self) -> None:
        self.kubectl("delete sts db")
        wait_for(lambda: not self.listed("pvc,pods"))

    def script(self, command: str) -> bytes:
        self.member.ctl("snapshot", "save", "now.db")
        return ours("now.db", "decrypt encryption.json\n%s -n %s" % (command, self.ns))

    def rollback(self, revision: int, selection: str = "") -> bytes:
        self.wait_until_idle()
        return self.script("diff end %d --script %s" % (revision, selection))

    def undelete(self, revision: int) -> bytes:
        """Deletes a ConfigMap first, so that there is a script even if all else is left out."""
        self.kubectl("create configmap other")
        self.kubectl("delete configmap other")
        self.wait_until_idle()
        return self.script("undelete --since=%d" % revision)

    def run(self, script: bytes, status: int, *reasons: str, **how) -> None:
        done = subprocess.run(["sh", "-s", "--", "--endpoints", self.member.url, "--command-timeout=60s"], input=script, capture_output=True, **how)
        self.check("the status", done.returncode, status)
        self.check("missing reasons", [reason for reason in reasons if reason not in done.stdout.decode()], [])

    def check(self, what: str, got, wanted) -> None:
        if got != wanted:
            self.faults.append("%s: %.300r instead of %r" % (what, got, wanted))


def create_again(case: Case) -> int:
    """A new StatefulSet adopts the claims.  Returns a revision of the old one."""
    revision = case.apply_set()
    case.kubectl("delete sts db --cascade=orphan")
    case.apply_set()
    return revision


def new_owner(case: Case) -> None:
    script = case.rollback(create_again(case))
    case.kubectl("annotate sts db later=yes")
    case.run(script, 1, "its UID would change", "its owners would change")


def only_claims(case: Case) -> None:
    case.run(case.rollback(create_again(case), "--kind=pvc"), 1, "its owners would change")


def added_owner(case: Case) -> None:
    case.apply_set()
    case.kubectl("delete sts db --cascade=orphan")
    revision = case.wait_until_idle()
    case.apply_set()
    case.run(case.rollback(revision, "--kind=sts"), 1, "deletes no Kubernetes object")


def delete_slowly(case: Case) -> int:
    """The Pods stay, so the claims stay terminating.  Returns a revision from before."""
    revision = case.apply_set()
    case.kubectl('patch pod db-0 db-1 -p {"metadata":{"finalizers":["shop.example/hold"]}}')
    case.kubectl("delete sts db")
    wait_for(lambda: not case.claims() and not case.listed("controllerrevisions"))
    same("the terminating claims", len(case.listed("pvc")), 2)
    return revision


def release_pods(case: Case) -> None:
    case.kubectl('patch pod db-0 db-1 --type=merge -p {"metadata":{"finalizers":null}}')


def terminating_claims(case: Case) -> None:
    case.run(case.rollback(delete_slowly(case)), 0)
    release_pods(case)


def late_scripts(case: Case) -> None:
    """The first two scripts are out of date when they run, and must leave room for the third."""
    revision = delete_slowly(case)
    rollback, undelete = case.rollback(revision), case.undelete(revision)
    release_pods(case)
    wait_for(lambda: not case.listed("pvc,pods"))
    case.run(rollback, 1, "an object of its transaction has changed")
    case.run(undelete, 0)
    case.kubectl("delete configmap other")
    case.run(case.rollback(revision), 0)


def edit(case: Case) -> None:
    case.kubectl("create secret generic encrypted")
    revision = case.apply_set()
    case.kubectl("label sts/db pvc/d-db-0 secret/encrypted wrong=yes")
    case.run(case.rollback(revision), 0)
    case.check("the labelled objects", case.listed("sts,pvc,secrets -l wrong"), [])


def deletion(case: Case) -> None:
    revision = case.apply_set()
    case.delete_set()
    case.run(case.rollback(revision), 0)


def namespace(case: Case) -> None:
    revision = case.apply_set()
    case.kubectl("delete namespace %s --wait=false" % case.ns)
    wait_for(lambda: not kubectl("get namespace " + case.ns))
    case.run(case.rollback(revision), 0)


def scaled_up(case: Case) -> None:
    revision = case.apply_set(1, "Delete")
    case.apply_set(2, "Delete")
    case.run(case.rollback(revision, "--kind=sts"), 1, "it would scale down")


def orphaned_pods(case: Case) -> None:
    """The earlier StatefulSet would adopt both Pods, and needs only one."""
    revision = case.apply_set(1, "Delete")
    case.apply_set(2, "Delete")
    case.kubectl("delete sts db --cascade=orphan")
    case.run(case.rollback(revision, "--kind=sts"), 0)
    wait_for(lambda: len(case.listed("pods")) == 1)
    case.wait_until_idle()
    case.check("the claims", case.claims(), case.expected)
    case.apply_set(2, "Delete")


def surplus_pod(case: Case) -> None:
    """The StatefulSet was scaled down while it retained claims, and no longer does so."""
    revision = case.apply_set(2)
    case.kubectl("scale sts db --replicas=1")
    wait_for(lambda: len(case.listed("pods")) == 1)
    case.kubectl('patch sts db -p {"spec":{"persistentVolumeClaimRetentionPolicy":{"whenScaled":"Delete"}}}')
    case.run(case.undelete(revision), 0)
    case.wait_until_idle()
    case.check("the claims", case.claims(), case.expected)


def old_backup(case: Case) -> None:
    """The same from a backup, which does not show the second claim.  Its manifest also applies to a live StatefulSet."""
    case.apply_set(1, "Delete")
    manifests, script = (case.script("undelete --rev=end --kind=sts " + form) for form in ("-o yaml", ""))
    for is_live in True, False:
        case.apply_set(2, "Delete")
        if is_live:
            case.kubectl("apply --validate=false -f -", input=manifests.decode())
        else:
            case.kubectl("delete sts db --cascade=orphan")
            case.run(script, 0)
        wait_for(lambda: len(case.listed("pods")) == 1)
        case.wait_until_idle()
        case.check("the claims", case.claims(), case.expected)
    case.apply_set(2, "Delete")


def orphan_claims_of_owned_set(case: Case) -> int:
    """Deletes a StatefulSet that the ConfigMap `top` owns, and keeps its claims.  Returns a revision from before."""
    case.kubectl("create configmap top")
    uid = case.listed("cm --field-selector=metadata.name=top")[0]["metadata"]["uid"]
    revision = case.apply_set(ownerReferences=[{"apiVersion": "v1", "kind": "ConfigMap", "name": "top", "uid": uid}])
    case.kubectl("delete sts db --cascade=orphan")
    return revision


def missing_owner(case: Case) -> None:
    revision = orphan_claims_of_owned_set(case)
    case.kubectl("delete configmap top")
    case.run(case.rollback(revision, "--kind=sts"), 0)


def owner_deleted_later(case: Case) -> None:
    script = case.rollback(orphan_claims_of_owned_set(case), "--kind=sts")
    case.kubectl("delete configmap top")
    case.run(script, 0)


def volume_field(name: str, path: str) -> str:
    return kubectl("get pv %s -o jsonpath={%s}" % (name, path))


def bind_volume(case: Case, name: str) -> int:
    """Binds a volume to a new claim `data`.  Its directory has the name of the case, and one file.  Returns the revision."""
    os.makedirs(case.ns, exist_ok=True)
    write(case.ns + "/data", "")
    spec = {"accessModes": ["ReadWriteOnce"], "storageClassName": name}
    volume = {**spec, "capacity": {"storage": "1Gi"}, "persistentVolumeReclaimPolicy": "Delete", "hostPath": {"path": os.path.abspath(case.ns)}}
    for kind, own, fields in ("PersistentVolume", name, volume), ("PersistentVolumeClaim", "data", {**spec, "resources": {"requests": {"storage": "1Gi"}}}):
        case.kubectl("apply --validate=false -f -", input=json.dumps({"apiVersion": "v1", "kind": kind, "metadata": {"name": own}, "spec": fields}))
    wait_for(lambda: volume_field(name, ".status.phase") == "Bound")
    return case.wait_until_idle()


def release_volume(case: Case, name: str) -> None:
    case.kubectl('patch pv %s -p {"spec":{"persistentVolumeReclaimPolicy":"Retain"}}' % name)
    case.kubectl("delete pvc data")
    wait_for(lambda: volume_field(name, ".status.phase") == "Released")


def check_disk(case: Case, name: str, phase: str) -> None:
    case.wait_until_idle()
    case.check("the volume", [volume_field(name, path) for path in (".status.phase", ".spec.persistentVolumeReclaimPolicy")], [phase, "Retain"])
    case.check("its file exists", os.path.exists(case.ns + "/data"), True)


def retained_volume(case: Case) -> None:
    """The volume was set to Retain before its claim was deleted.  Then it is deleted too.  It returns first, and the claim last."""
    revision = bind_volume(case, "data")
    release_volume(case, "data")
    rollback = "diff end %d --script --kind=pv" % revision
    case.member.ctl("snapshot", "save", "now.db")
    case.run(ours("now.db", rollback), 1, "no longer be retained")
    case.kubectl("apply --validate=false -f -", input=ours("now.db", "undelete --rev=%d --kind=pv -o yaml" % revision).decode())
    check_disk(case, "data", "Released")
    case.kubectl("delete pv data")
    case.member.ctl("snapshot", "save", "now.db")
    case.run(ours("now.db", rollback), 0)
    check_disk(case, "data", "Released")
    case.run(case.rollback(revision, "--kind=pvc"), 0)
    wait_for(lambda: volume_field("data", ".status.phase") == "Bound")


def moved_disk(case: Case) -> None:
    """A new volume and claim use the disk.  The scripts select the old claim too, or find it in a backup."""
    revision = bind_volume(case, "old")
    case.member.ctl("snapshot", "save", "backup.db")
    release_volume(case, "old")
    case.kubectl("delete pv old")
    bind_volume(case, "new")
    case.member.ctl("snapshot", "save", "now.db")
    for path, command in ("now.db", "undelete --rev=%d --kind=pv,pvc" % revision), ("backup.db", "undelete --rev=end --kind=pv"):
        case.run(ours(path, command + " --contains=" + case.ns), 0)
        check_disk(case, "old", "Released")
        case.kubectl("delete pv old --ignore-not-found")


def new_image(case: Case) -> None:
    def runs_only(image):
        return [p["spec"]["containers"][0]["image"] for p in case.listed("pods")] == [image] * 2

    case.kubectl("create deployment web --image=web:1 --replicas=2")
    wait_for(lambda: runs_only("web:1"))
    revision = case.wait_until_idle()
    case.kubectl("set image deployment/web web=web:2")
    wait_for(lambda: runs_only("web:2"))
    case.run(case.rollback(revision), 0)
    wait_for(lambda: runs_only("web:1"))
    case.kubectl("delete deployment web")
    wait_for(lambda: not case.listed("pods"))
    case.run(case.rollback(revision), 0)
    wait_for(lambda: runs_only("web:1"))


def large(case: Case) -> None:
    """The first run ends when it has written the StatefulSet, and the second begins when that has made its Pods."""
    revision = case.apply_set(LARGE)
    case.delete_set()
    script = case.script("undelete --since=%d" % revision)
    os.mkdir("interrupting")
    write("interrupting/etcdctl", '#!/bin/sh\n%s --endpoints=%s get /registry/statefulsets/%s/db --keys-only | grep -q . && exit 1\nexec %s "$@"\n' % (
        shutil.which("etcdctl"), case.member.url, case.ns, shutil.which("etcdctl")))
    os.chmod("interrupting/etcdctl", 0o755)
    case.run(script, 1, env=dict(os.environ, PATH=os.path.abspath("interrupting") + os.pathsep + os.environ["PATH"]))
    wait_for(lambda: len(case.listed("pods")) == LARGE)
    case.run(script, 0)


def main() -> None:
    member = Etcd("member").start().ready()
    start_control_plane(cleanup, types.SimpleNamespace(urls=[member.url]), *history_flags())
    cleanup.enter_context(Kubelet())
    cases = []
    for story in (new_owner, only_claims, added_owner, terminating_claims, late_scripts, edit, deletion, namespace, scaled_up,
                  orphaned_pods, surplus_pod, old_backup, missing_owner, owner_deleted_later, retained_volume, moved_disk, new_image, large):
        cases.append(Case(member, story.__name__.replace("_", "-")))
        story(cases[-1])
        print("%s: the scripts have run" % cases[-1].ns, flush=True)
    time.sleep(SETTLE_SECONDS)
    for case in cases:
        case.check("the lost claims", sorted(name for name, _ in case.expected.items() - case.claims().items()), [])
        if case.expected and not case.faults:
            wait_for(lambda: case.is_adopted(len(case.expected)))
        print("%s: %s" % (case.ns, "; ".join(case.faults) or "all %d claims have their UIDs" % len(case.expected)), flush=True)
    same("the failed cases", [case.ns for case in cases if case.faults], [])


if not all(map(shutil.which, PROGRAMS)):
    skip("KUBERNETES=DIRECTORY must name a directory with " + ", ".join(PROGRAMS))
with workspace(argparse.ArgumentParser(usage=__doc__)):
    main()
