"""Runs restore scripts and their advice under a real control plane on real etcd, and compares the objects' UIDs.

    kube_rollback.py --etcdscope=PROGRAM --etcd=DIRECTORY [--keep=DIRECTORY] [CASE...]

Each case has its own namespace.  Whatever is live when a script starts must still have its UID in the end, unless the case
releases it.  The StatefulSet `db` owns its claims, as `whenDeleted: Delete` makes it do.
"""

from __future__ import annotations

import argparse
import contextlib
import json
import os
import re
import shutil
import subprocess
import sys
import time
import types
from typing import Callable

from kubelet import Kubelet
from open_harness import Etcd, history_flags, options, ours, same, tests, workspace

sys.path.insert(0, tests + "/live/serve")
from kubernetes import PROGRAMS, kubectl, skip, start_control_plane, wait_for, write

SETTLE_SECONDS = 45  # for the garbage collector to do any harm
LARGE = 140  # claims, which do not fit into one transaction
DURABLE = "cm,secret,sa,svc,pvc,deploy,rs,sts,controllerrevisions,hpa"
KINDS = DURABLE + ",pods,ep,endpointslices"


def shell(line: str) -> subprocess.CompletedProcess:
    """Runs a line as a user would type it."""
    functions = 'etcdscope() { "$0" "$@"; }; kubectl() { command kubectl --kubeconfig=config --cache-dir=cache "$@"; }; '
    return subprocess.run(["sh", "-c", functions + line, options.etcdscope], capture_output=True, text=True)


class Case:
    """`expected` has the UIDs of the objects that must exist in the end, and `last_checks` further checks for that time."""

    def __init__(self, member: Etcd, ns: str):
        self.member, self.ns, self.expected, self.last_checks, self.faults = member, ns, {}, [], []
        self.kubectl("create namespace " + ns)

    def kubectl(self, line: str, **how) -> None:
        wait_for(lambda: kubectl("-n %s %s" % (self.ns, line), **how))

    def apply(self, api_version: str, kind: str, metadata: dict, **fields) -> None:
        self.kubectl("apply --validate=false -f -", input=json.dumps({"apiVersion": api_version, "kind": kind, "metadata": metadata, **fields}))

    def get(self, arguments: str) -> str:
        """Omits the warning that Endpoints are deprecated."""
        return re.sub("Warning: .*\n", "", kubectl("get -n %s %s" % (self.ns, arguments)))

    def listed(self, kinds: str) -> list[dict]:
        return json.loads(self.get("-o json " + kinds))["items"]

    def field(self, name: str, path: str) -> str:
        return self.get("%s -o jsonpath={%s}" % (name, path))

    def uids(self, kinds: str = KINDS) -> dict[str, str]:
        return {"%s/%s" % (o["kind"], o["metadata"]["name"]): o["metadata"]["uid"] for o in self.listed(kinds)
                if "deletionTimestamp" not in o["metadata"]}

    def expect(self, kinds: str = KINDS) -> None:
        self.expected = {**self.uids(kinds), **self.expected}

    def release(self, *prefixes: str) -> None:
        self.expected = {name: uid for name, uid in self.expected.items() if not name.startswith(prefixes)}

    def images(self) -> list[str]:
        return [p["spec"]["containers"][0]["image"] if p["status"]["phase"] == "Running" else "" for p in self.listed("pods")]

    def wait_until_idle(self) -> int:
        """Returns a revision after which the controllers have written nothing here for two seconds."""
        def versions():
            return [o["metadata"]["resourceVersion"] for o in self.listed(KINDS)]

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
        self.apply("apps/v1", "StatefulSet", {"name": "db", **metadata}, spec={
            "replicas": replicas, "podManagementPolicy": "Parallel", "selector": {"matchLabels": labels},
            "persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete", "whenScaled": when_scaled},
            "template": {"metadata": {"labels": labels}, "spec": pod}, "volumeClaimTemplates": [{"metadata": {"name": "d"}, "spec": claim}]})
        wait_for(lambda: sum("ownerReferences" in c["metadata"] for c in self.listed("pvc")) == replicas)
        return self.wait_until_idle()

    def apply_web(self) -> int:
        """Creates a Deployment, a Service and a ConfigMap.  Returns the revision."""
        for line in "deployment web --image=web:1 --replicas=2", "service clusterip web --tcp=80", "configmap conf --from-literal=mode=good":
            self.kubectl("create " + line)
        wait_for(lambda: self.images().count("web:1") == 2)
        return self.wait_until_idle()

    def replace_pods(self) -> None:
        self.kubectl("delete pods -l app=web")
        wait_for(lambda: self.images().count("web:1") == 2)

    def save(self, path: str = "now.db") -> None:
        self.wait_until_idle()
        self.member.ctl("snapshot", "save", path)

    def script(self, command: str, path: str = "now.db") -> bytes:
        return ours(path, "decrypt encryption.json\n%s -n %s" % (command, self.ns))

    def undelete(self, flags: str = "") -> bytes:
        self.save()
        return self.script("undelete " + flags)

    def undelete_accident(self, *earlier: str) -> bytes:
        """Follows the rejection of a plain `undelete`, whose list must begin with the `earlier` deletions."""
        self.save()
        done = shell("etcdscope open now.db undelete -n " + self.ns)
        self.check("the rejection", (done.returncode, done.stdout), (2, ""))
        lines = re.findall(r"(?m)^etcdscope: (--since=\d+) .* /registry/(\S+)$", done.stderr)
        self.check("the earlier deletions", [key.replace(self.ns + "/", "") for _, key in lines[:len(earlier)]], list(earlier))
        return self.script("undelete " + lines[len(earlier)][0])

    def run(self, script: bytes, status: int, *texts: str, **how) -> str:
        """Returns the output, which must have the texts."""
        self.expect()
        done = subprocess.run(["sh", "-s", "--", "--endpoints", self.member.url, "--command-timeout=60s"], input=script, capture_output=True, **how)
        output = (done.stdout + done.stderr).decode()
        self.check("the status", done.returncode, status)
        self.check("missing output", [text for text in texts if text not in output], [])
        return output

    def diff(self, revision: int, *texts: str) -> list[str]:
        """Runs the script of `diff`, and returns the commands that it advises."""
        self.save()
        output = self.run(self.script("diff end %d --script" % revision), 1, "written: 0,", *texts)
        return [line.replace("SNAPSHOT", "now.db").replace("NAMESPACE", self.ns) for line in re.findall("`(.*)`", output)]

    def follow(self, advice: str, key: str, text: str = " replaced", succeeds: bool = True) -> None:
        """Runs an advised command for a key.  Its output must have the text."""
        done = shell("rm -f NEW_FILE; " + advice.replace("KEY", "/registry/" + key))
        self.check("the advice for %s succeeds" % key, done.returncode == 0, succeeds)
        self.check("the advice for %s (%s)" % (key, done.stderr), text in done.stdout + done.stderr, True)

    def check(self, what: str, got, wanted) -> None:
        if got != wanted:
            self.faults.append("%s: %.300r instead of %r" % (what, got, wanted))

    def check_later(self, what: str, get: Callable, wanted) -> None:
        self.last_checks.append(lambda: self.check(what, get(), wanted))

    def check_service_later(self) -> None:
        def wrong_addresses():
            pods = sorted(self.field("pods -l app=web", ".items[*].status.podIP").split())
            lists = self.field("ep/web", ".subsets[*].addresses[*].ip"), self.field("endpointslices", ".items[*].endpoints[*].addresses[*]")
            return len(pods), [text for text in lists if sorted(text.split()) != pods]

        self.check_later("the Service's Pods, and wrong addresses", wrong_addresses, (2, []))


# ---- diff --script, and its advice


def spoiled_config(case: Case) -> None:
    case.kubectl("create secret generic password")
    revision = case.apply_web()
    case.expect("secret")
    case.kubectl('patch configmap conf -p {"data":{"mode":"bad","added":"yes"}}')
    case.kubectl("delete secret password")
    case.replace_pods()
    create, replace = case.diff(revision, 'changed Kubernetes object: "/registry/configmaps/', 'absent Kubernetes object: "/registry/secrets/',
                                'surplus Kubernetes object: "/registry/pods/')
    case.run(shell(create).stdout.encode(), 0, "restored: 1,")
    case.follow(replace, "configmaps/%s/conf" % case.ns)
    case.follow(replace, "services/endpoints/%s/web" % case.ns, "kubectl edit", False)
    case.follow(replace, "replicasets/%s/%s" % (case.ns, case.field("rs", ".items[0].metadata.name")), "kubectl edit", False)
    case.follow(replace.replace("KEY", "--kind=svc,ep -n " + case.ns).replace("kubectl replace", "kubectl apply"), "", "service/web configured")
    case.check("the ConfigMap", case.field("cm/conf", ".data"), '{"mode":"good"}')
    case.check_service_later()


def new_image(case: Case) -> None:
    revision = case.apply_web()
    case.kubectl("set image deployment/web web=web:2")
    case.kubectl("set env deployment/web ADDED=yes")
    wait_for(lambda: case.images() == ["web:2"] * 2)
    case.follow(case.diff(revision)[-1], "deployments/%s/web" % case.ns)
    case.release("Pod/")
    case.check("the added variable", case.field("deploy/web", ".spec.template.spec.containers[0].env"), "")
    case.check_later("the images", case.images, ["web:1"] * 2)
    case.check_service_later()


def define(case: Case, kind: str, *versions: str) -> int:
    """Applies a CRD whose last version is the stored one.  Returns the revision."""
    schema, plural = {"openAPIV3Schema": {"type": "object"}}, kind.lower() + "s"
    case.apply("apiextensions.k8s.io/v1", "CustomResourceDefinition", {"name": plural + ".shop.example"}, spec={
        "group": "shop.example", "scope": "Namespaced", "names": {"kind": kind, "plural": plural},
        "versions": [{"name": name, "served": True, "storage": name == versions[-1], "schema": schema} for name in versions]})
    return case.wait_until_idle()


def storage_version(case: Case) -> None:
    revision = define(case, "Widget", "v1")
    define(case, "Widget", "v1", "v2")
    case.apply("shop.example/v2", "Widget", {"name": "one"})
    widgets = case.uids("widgets")
    case.save()
    output = case.run(ours("now.db", "diff end %d --script --kind=crd" % revision), 1, "changed Kubernetes object")
    case.follow(re.findall("`(.*)`", output)[-1].replace("SNAPSHOT", "now.db"),
                "apiextensions.k8s.io/customresourcedefinitions/widgets.shop.example", "status.storedVersions", False)
    case.check_later("the widgets", lambda: case.uids("widgets"), widgets)


def scaled_up(case: Case) -> None:
    """The rollback removes the second Pod, but not its claim."""
    revision = case.apply_set(1, "Delete")
    case.apply_set(2, "Delete")
    case.follow(case.diff(revision)[-1], "statefulsets/%s/db" % case.ns)
    case.release("Pod/db-1")
    case.check_later("the images", case.images, ["db"])


def corrupt_set(case: Case) -> None:
    """The StatefulSet is newer than the revision, and loses its first bytes.  It is repaired as the manual says."""
    revision = case.wait_until_idle()
    good = case.apply_set()
    case.expect()
    key = "/registry/statefulsets/%s/db" % case.ns
    case.member.put(key.encode(), case.member.ctl("get", key, "--print-value-only")[4:-1])
    case.member.ctl("snapshot", "save", "now.db")
    write("diff.sh", case.script("diff end %d --script" % revision).decode())
    done = shell("sh diff.sh --endpoints=" + case.member.url)
    case.check("the script", (done.returncode, 'surplus Kubernetes object: "%s"' % key in done.stdout), (1, True))
    case.follow("etcdscope open now.db get KEY --rev=%d --print-value-only | head -c -1 | etcdctl --endpoints=%s put KEY" % (good, case.member.url),
                key.removeprefix("/registry/"), "OK")
    case.kubectl("scale sts db --replicas=3")
    case.check_later("the images", case.images, ["db"] * 3)


# ---- undelete


def replaced_pods(case: Case) -> None:
    revision = case.apply_web()
    case.expect("cm")
    case.replace_pods()
    case.kubectl("delete configmap conf")
    scripts = case.undelete_accident(), case.undelete("--since=%d" % revision)
    case.run(scripts[1], 0, "keys: 1, restored: 1", "left to their controllers: 2")
    case.run(scripts[0], 0, "keys: 1, restored: 0")
    case.check_service_later()


def delete_autoscaler(case: Case) -> None:
    """If it returns, it scales the StatefulSet down to one replica, and the second claim is deleted."""
    case.apply_set(1, "Delete")
    case.kubectl("autoscale sts db --min=1 --max=1")
    case.kubectl("delete hpa db")
    case.apply_set(2, "Delete")
    case.check_later("the autoscalers", lambda: case.uids("hpa"), {})


def old_autoscaler(case: Case) -> None:
    delete_autoscaler(case)
    case.kubectl("create configmap conf")
    case.expect()
    case.kubectl("delete configmap conf")
    case.run(case.undelete_accident("horizontalpodautoscalers/db"), 0)


def delete_application(case: Case, deletion: str) -> None:
    """The Deployment is paused, so that it would not create a ReplicaSet."""
    delete_autoscaler(case)
    case.apply_web()
    case.kubectl("rollout pause deployment web")
    case.wait_until_idle()
    case.expect(DURABLE)
    write("app.yaml", case.get("-o yaml cm/conf svc/web deploy/web sts/db"))
    case.kubectl("delete " + deletion)
    wait_for(lambda: not case.listed("pods,pvc,rs,controllerrevisions"))
    case.check_later("the images", case.images, ["db", "db", "web:1", "web:1"])
    case.check_service_later()


def deleted_file(case: Case) -> None:
    delete_application(case, "-f app.yaml")
    case.run(case.undelete_accident("horizontalpodautoscalers/db"), 0)


def deleted_in_foreground(case: Case) -> None:
    """The dependents are deleted before their owners.  Meanwhile the StatefulSet creates its ControllerRevision again, with a new UID."""
    delete_application(case, "deploy/web sts/db --cascade=foreground")
    case.release("ControllerRevision/")
    case.run(case.undelete_accident("horizontalpodautoscalers/db"), 0)


def deleted_all(case: Case) -> None:
    delete_application(case, "all --all")
    case.run(case.undelete_accident("horizontalpodautoscalers/db"), 0)


def namespace(case: Case) -> None:
    delete_application(case, "namespace " + case.ns)
    case.run(case.undelete(), 0, "sets whenDeleted and whenScaled to Retain", "d-db-1: restoring it removes its ownerReferences")


def scaled_down(case: Case) -> None:
    """The second claim was deleted with the Pod that owned it by then."""
    case.apply_set(2, "Delete")
    case.expect("pvc")
    case.kubectl("scale sts db --replicas=1")
    wait_for(lambda: len(case.listed("pvc")) == 1)
    case.run(case.undelete_accident(), 0, "keys: 1, restored: 1")
    case.wait_until_idle()
    case.apply_set(2, "Delete")


def unselected_claims(case: Case) -> None:
    """Alone, the StatefulSet would create empty claims.  The third claim was deleted on purpose, and stays deleted."""
    case.apply_set(3, "Delete")
    case.kubectl("scale sts db --replicas=2")
    wait_for(lambda: len(case.listed("pvc")) == 2)
    case.kubectl("create configmap conf")
    case.save("backup.db")
    revision = case.wait_until_idle()
    case.expect("pvc,sts,cm")
    case.kubectl("delete sts/db cm/conf")
    wait_for(lambda: not case.listed("pvc,pods"))
    for script in case.undelete("--since=%d --kind=sts,cm" % revision), case.script("undelete --rev=end --kind=sts,cm", "backup.db"):
        case.run(script, 1, "db: left out: its claims are not selected")
    case.wait_until_idle()
    case.check("the new claims", case.uids("pvc"), {})
    case.run(case.undelete("--since=%d" % revision), 0)
    case.check_later("the claims", lambda: len(case.listed("pvc")), 2)
    case.check_later("the images", case.images, ["db"] * 2)


def apply_owned_set(case: Case) -> int:
    """The ConfigMap `top` owns the StatefulSet, as an operator's custom resource would.  Returns the revision."""
    case.kubectl("create configmap top")
    return case.apply_set(ownerReferences=[{"apiVersion": "v1", "kind": "ConfigMap", "name": "top", "uid": case.field("cm/top", ".metadata.uid")}])


def owned_set(case: Case) -> None:
    apply_owned_set(case)
    case.expect(DURABLE)
    case.kubectl("delete sts db")
    wait_for(lambda: not case.listed("pvc,pods"))
    case.run(case.undelete_accident(), 0, "db: restoring it sets whenDeleted to Retain")
    case.check_later("the owner", lambda: case.field("sts/db", ".metadata.ownerReferences[*].name"), "top")


def replaced_owner(case: Case) -> None:
    """The StatefulSet would adopt the live Pods, and be deleted with them."""
    revision = apply_owned_set(case)
    for line in "delete sts db --cascade=orphan", "delete configmap top", "create configmap top":
        case.kubectl(line)
    case.run(case.undelete("--rev=%d" % revision), 1, "its owner now has another UID", 'left out, and absent: "/registry/statefulsets/')
    case.kubectl("apply --validate=false -f -", input=case.script("undelete --rev=%d --kind=sts -o yaml" % revision).decode())
    case.check_later("the ready Pods", lambda: case.field("sts/db", ".status.readyReplicas"), "2")


def owner_replaced_after_backup(case: Case) -> None:
    """As above, but the backup still has the old owner."""
    apply_owned_set(case)
    case.save("backup.db")
    for line in "delete sts db --cascade=orphan", "delete configmap top", "create configmap top":
        case.kubectl(line)
    case.run(case.script("undelete --rev=end", "backup.db"), 1, "--missing-in", 'left out, and absent: "/registry/statefulsets/')
    case.check_later("the images", case.images, ["db"] * 2)


def removed_version(case: Case) -> None:
    """The CRD is deleted, and a later release of it is installed."""
    define(case, "Gadget", "v1")
    case.apply("shop.example/v1", "Gadget", {"name": "old"})
    case.kubectl("create configmap conf")
    revision = case.wait_until_idle()
    case.kubectl("delete crd/gadgets.shop.example configmap/conf")
    define(case, "Gadget", "v2")
    case.apply("shop.example/v2", "Gadget", {"name": "new"})
    case.run(case.undelete("--since=%d" % revision), 1, "its CRD no longer has its version")
    manifest = case.script("undelete --since=%d --kind=gadgets -o yaml" % revision).decode()
    case.kubectl("apply --validate=false -f -", input=manifest.replace("shop.example/v1", "shop.example/v2"))
    case.check_later("the gadgets", lambda: sorted(case.uids("gadgets.v2.shop.example")), ["Gadget/new", "Gadget/old"])


def terminating_claims(case: Case) -> None:
    """The Pods stay, so the claims stay terminating.  The first script must leave room for the second."""
    revision = case.apply_set()
    case.expect("pvc,sts")
    case.kubectl('patch pod db-0 db-1 -p {"metadata":{"finalizers":["shop.example/hold"]}}')
    case.kubectl("delete sts db")
    wait_for(lambda: not case.uids("pvc,controllerrevisions"))
    case.run(case.undelete("--rev=%d" % revision), 1, "its terminating claims")
    case.kubectl('patch pod db-0 db-1 --type=merge -p {"metadata":{"finalizers":null}}')
    wait_for(lambda: not case.listed("pvc,pods"))
    case.run(case.undelete_accident(), 0)
    case.check_later("the images", case.images, ["db"] * 2)


def terminating_namespace(case: Case) -> None:
    """A finalizer holds the namespace, whose controller would delete the restored objects again."""
    case.kubectl("create configmap conf")
    case.apply("v1", "ConfigMap", {"name": "held", "finalizers": ["shop.example/hold"]})
    revision = case.wait_until_idle()
    case.expect("cm")
    case.kubectl("delete --wait=false namespace " + case.ns)
    wait_for(lambda: not case.uids("cm"))
    case.save("terminating.db")
    case.follow("etcdscope open terminating.db undelete KEY", "configmaps/%s/conf" % case.ns, "is still terminating", False)
    case.kubectl('patch configmap held --type=merge -p {"metadata":{"finalizers":null}}')
    wait_for(lambda: not kubectl("get namespace " + case.ns))
    case.save()
    case.run(case.script("undelete --rev=%d --missing-in=now.db" % revision, "terminating.db now.db"), 0)


def pruned_replica_set(case: Case) -> None:
    """In the backup it has two replicas."""
    case.apply_web()
    case.save("backup.db")
    case.kubectl('patch deployment web -p {"spec":{"revisionHistoryLimit":0}}')
    case.kubectl("set image deployment/web web=web:2")
    wait_for(lambda: case.images() == ["web:2"] * 2 and len(case.listed("rs")) == 1)
    case.wait_until_idle()
    case.run(case.script("undelete --rev=end", "backup.db"), 0, "this run has not created its owner", "restored: 0,")


def old_backup(case: Case) -> None:
    """The StatefulSet of the backup adopts both Pods, and needs only one."""
    case.apply_set(1, "Delete")
    case.save("backup.db")
    case.apply_set(2, "Delete")
    case.kubectl("delete sts db --cascade=orphan")
    case.run(case.script("undelete --rev=end", "backup.db"), 0)
    case.release("Pod/db-1")
    case.check_later("the images", case.images, ["db"])


def volume_field(name: str, path: str) -> str:
    return kubectl("get pv %s -o jsonpath={%s}" % (name, path))


def bind_volume(case: Case, name: str) -> int:
    """Binds a volume to a new claim `data`.  Its directory has the name of the case, and one file.  Returns the revision."""
    os.makedirs(case.ns, exist_ok=True)
    write(case.ns + "/data", "")
    spec = {"accessModes": ["ReadWriteOnce"], "storageClassName": name}
    volume = {**spec, "capacity": {"storage": "1Gi"}, "persistentVolumeReclaimPolicy": "Delete", "hostPath": {"path": os.path.abspath(case.ns)}}
    for kind, own, fields in ("PersistentVolume", name, volume), ("PersistentVolumeClaim", "data", {**spec, "resources": {"requests": {"storage": "1Gi"}}}):
        case.apply("v1", kind, {"name": own}, spec=fields)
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
    case.save()
    case.follow("etcdscope open now.db undelete KEY --rev=%d -o yaml" % revision, "persistentvolumes/data", "kubectl edit", False)
    case.kubectl("delete pv data")
    case.save()
    case.run(ours("now.db", "undelete --rev=%d --kind=pv" % revision), 0, "sets persistentVolumeReclaimPolicy to Retain")
    check_disk(case, "data", "Released")
    case.run(case.undelete_accident(), 0)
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


def large(case: Case) -> None:
    """The first run ends when it has written the StatefulSet, and the second begins when that has made its Pods."""
    case.apply("v1", "Secret", {"name": "token", "annotations": {"kubernetes.io/service-account.name": "default"}},
               type="kubernetes.io/service-account-token")  # it is written after the StatefulSet
    revision = case.apply_set(LARGE)
    case.expect("pvc,sts,secret")
    case.kubectl("delete sts/db secret/token")
    wait_for(lambda: not case.listed("pvc,pods"))
    script = case.undelete("--since=%d" % revision)
    os.mkdir("interrupting")
    write("interrupting/etcdctl", '#!/bin/sh\n%s --endpoints=%s get /registry/statefulsets/%s/db --keys-only | grep -q . && exit 1\nexec %s "$@"\n' % (
        shutil.which("etcdctl"), case.member.url, case.ns, shutil.which("etcdctl")))
    os.chmod("interrupting/etcdctl", 0o755)
    case.run(script, 1, env=dict(os.environ, PATH=os.path.abspath("interrupting") + os.pathsep + os.environ["PATH"]))
    wait_for(lambda: len(case.listed("pods")) == LARGE)
    case.run(script, 0)


def undelete_without_key(case: Case, flags: str) -> bytes:
    case.save()
    return ours("now.db", "undelete -n %s %s" % (case.ns, flags))


def encrypted_set(case: Case) -> None:
    """Without the key, only the claims return.  With it, so does the manifest of the StatefulSet."""
    revision = case.apply_set()
    case.expect("pvc")
    case.kubectl("delete sts db")
    wait_for(lambda: not case.listed("pvc,pods"))
    script = undelete_without_key(case, "--since=%d" % revision)
    case.run(script, 1, "db: left out: it is encrypted", 'left out, and absent: "/registry/statefulsets/')
    case.kubectl("apply --validate=false -f -", input=case.undelete("--since=%d --kind=sts -o yaml" % revision).decode())
    case.check_later("the images", case.images, ["db"] * 2)


def encrypted_workloads(case: Case) -> None:
    """Each would adopt its live Pod, and be deleted with it because its owner is replaced.  The Secret and the ConfigMap return."""
    for line in "serviceaccount top", "secret generic password", "configmap conf":
        case.kubectl("create " + line)
    owner = {"apiVersion": "v1", "kind": "ServiceAccount", "name": "top", "uid": case.field("sa/top", ".metadata.uid")}
    kinds = {"deploy": ("apps/v1", "Deployment"), "ds": ("apps/v1", "DaemonSet"), "rc": ("v1", "ReplicationController")}
    for name, (version, kind) in kinds.items():
        labels = {"app": name}
        case.apply(version, kind, {"name": name, "ownerReferences": [owner]}, spec={
            "selector": labels if name == "rc" else {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "c", "image": name}]}}})
    wait_for(lambda: case.images() == list(kinds))
    revision = case.wait_until_idle()
    case.expect("secret,cm")
    for line in "delete deploy,ds,rc --all --cascade=orphan", "delete sa/top secret/password cm/conf", "create serviceaccount top":
        case.kubectl(line)
    case.run(undelete_without_key(case, "--rev=%d" % revision), 1, "restored: 2,", *("/%s: left out: it is encrypted" % name for name in kinds))


def encrypted_version(case: Case) -> None:
    """If the old Gadget returned, Kubernetes could not list the kind, and no namespace could finish terminating."""
    define(case, "Gadget", "v1")
    case.apply("shop.example/v1", "Gadget", {"name": "old"})
    case.kubectl("create configmap conf")
    revision = case.wait_until_idle()
    case.kubectl("delete crd/gadgets.shop.example configmap/conf")
    define(case, "Gadget", "v2")
    case.apply("shop.example/v2", "Gadget", {"name": "new"})
    case.run(undelete_without_key(case, "--since=%d" % revision), 1, "old: left out: it is encrypted")
    case.check_later("the gadgets", lambda: case.get("gadgets.v2.shop.example -o name").split(), ["gadget.shop.example/new"])


def encrypted_claims(case: Case) -> None:
    """The StatefulSet would create an empty claim.  It returns after the user has bound a new one to the volume, as the manual says."""
    spec, size = {"accessModes": ["ReadWriteOnce"]}, {"storage": "1Gi"}
    case.apply("v1", "PersistentVolume", {"name": "disk"}, spec={**spec, "capacity": size, "hostPath": {"path": os.path.abspath(case.ns)}})
    case.kubectl("create configmap conf")
    case.apply_set(1)
    wait_for(lambda: volume_field("disk", ".status.phase") == "Bound")
    revision = case.wait_until_idle()
    case.expect("sts,cm")
    case.kubectl("delete sts/db cm/conf")
    wait_for(lambda: not case.listed("pvc,pods") and volume_field("disk", ".status.phase") == "Released")
    case.run(undelete_without_key(case, "--rev=%d" % revision), 1, "db: left out: its claims are left out")
    case.wait_until_idle()
    case.check("the new claims", case.uids("pvc"), {})
    case.apply("v1", "PersistentVolumeClaim", {"name": "d-db-0"}, spec={**spec, "resources": {"requests": size}, "volumeName": "disk"})
    case.kubectl('patch pv disk -p {"spec":{"claimRef":{"uid":null}}}')
    case.run(undelete_without_key(case, "--rev=%d" % revision), 0)
    case.check_later("the claim", lambda: [case.field("pvc/d-db-0", path) for path in (".status.phase", ".spec.volumeName")], ["Bound", "disk"])
    case.check_later("the images", case.images, ["db"])


def encrypted_namespace(case: Case) -> None:
    """Its last version is terminating.  If that returned, Kubernetes would delete the restored objects again."""
    case.kubectl("create configmap conf")
    revision = case.wait_until_idle()
    case.expect("cm")
    case.kubectl("delete namespace " + case.ns)
    case.run(undelete_without_key(case, "--since=%d" % revision), 1, case.ns + ": left out: it is encrypted")
    case.kubectl("create namespace " + case.ns)


def encrypted_definition(case: Case) -> None:
    """The same holds for a CRD, whose custom resources have returned first."""
    define(case, "Gizmo", "v1")
    case.apply("shop.example/v1", "Gizmo", {"name": "one"})
    gizmos, revision = case.uids("gizmos"), case.wait_until_idle()
    case.kubectl("delete crd gizmos.shop.example")
    case.run(undelete_without_key(case, "--since=%d" % revision), 0)
    case.follow("etcdscope open now.db undelete KEY", "apiextensions.k8s.io/customresourcedefinitions/gizmos.shop.example",
                "left out: it is encrypted", False)
    define(case, "Gizmo", "v1")
    case.check_later("the gizmos", lambda: case.uids("gizmos"), gizmos)


STORIES = {  # by the resources that the API server encrypts
    "secrets": (spoiled_config, new_image, storage_version, scaled_up, replaced_pods, old_autoscaler, deleted_file, deleted_in_foreground,
                deleted_all, namespace, scaled_down, unselected_claims, owned_set, replaced_owner, owner_replaced_after_backup,
                terminating_claims, terminating_namespace, removed_version, pruned_replica_set, old_backup, retained_volume, moved_disk,
                large, corrupt_set),
    "statefulsets.apps": (encrypted_set,),
    "namespaces,customresourcedefinitions.apiextensions.k8s.io": (encrypted_namespace, encrypted_definition),
    "secrets,configmaps,persistentvolumeclaims,replicationcontrollers,deployments.apps,daemonsets.apps,gadgets.shop.example": (
        encrypted_workloads, encrypted_version, encrypted_claims)}


def run_stories(stack: contextlib.ExitStack, encrypted: str, stories: list[Callable]) -> list[str]:
    """Starts a control plane in the current directory.  Returns the failed cases."""
    member = Etcd("member").start().ready()
    start_control_plane(stack, types.SimpleNamespace(urls=[member.url]), *history_flags(encrypted))
    stack.enter_context(Kubelet())
    cases = []
    for story in stories:
        cases.append(Case(member, story.__name__.replace("_", "-")))
        story(cases[-1])
        print("%s: %s" % (cases[-1].ns, "; ".join(cases[-1].faults) or "the scripts have run"), flush=True)
    time.sleep(SETTLE_SECONDS)
    for case in cases:
        case.check("the lost objects", sorted(name for name, _ in case.expected.items() - case.uids().items()), [])
        for check in case.last_checks:
            check()
        print("%s: %s" % (case.ns, "; ".join(case.faults) or "all %d objects have their UIDs" % len(case.expected)), flush=True)
    return [case.ns for case in cases if case.faults]


def main() -> None:
    failed = []
    same("the unknown cases", set(options.cases) - {story.__name__ for stories in STORIES.values() for story in stories}, set())
    for encrypted, stories in STORIES.items():
        chosen = [story for story in stories if not options.cases or story.__name__ in options.cases]
        if chosen:
            os.mkdir(encrypted)
            os.chdir(encrypted)
            with contextlib.ExitStack() as stack:
                failed += run_stories(stack, encrypted, chosen)
            os.chdir("..")
    same("the failed cases", failed, [])


if not all(map(shutil.which, PROGRAMS)):
    skip("KUBERNETES=DIRECTORY must name a directory with " + ", ".join(PROGRAMS))
parser = argparse.ArgumentParser(usage=__doc__)
parser.add_argument("cases", nargs="*")
with workspace(parser):
    main()
