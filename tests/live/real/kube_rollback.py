"""Follows the advice of `undelete` and `diff --script` under a real control plane on real etcd.

    kube_rollback.py --etcdscope=PROGRAM --etcd=DIRECTORY [--keep=DIRECTORY] [CASE...]

Each case has its own namespace.  Whatever is live when a restore starts must still have its UID in the end, unless the case
releases it.
"""

from __future__ import annotations

import argparse
import base64
import json
import re
import shutil
import subprocess
import sys
import time
import types
from typing import Callable

from kubelet import Kubelet
from open_harness import Etcd, cleanup, history_flags, options, ours, same, tests, workspace

sys.path.insert(0, tests + "/live/serve")
from kubernetes import PROGRAMS, kubectl, skip, start_control_plane, wait_for, write

SETTLE_SECONDS = 45  # for the garbage collector to do any harm
DURABLE = "cm,secret,sa,rolebinding,svc,pdb,pvc,deploy,sts,ds,cj"
KINDS = DURABLE + ",rs,controllerrevisions,pods,ep,endpointslices"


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

    def apply_set(self, replicas: int = 2, when_scaled: str = "Retain") -> int:
        """The set owns its claims.  Returns the revision."""
        labels = {"app": "db"}
        pod = {"containers": [{"name": "c", "image": "db"}], "nodeName": "node"}
        claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        self.apply("apps/v1", "StatefulSet", {"name": "db"}, spec={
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

    def contents(self) -> dict[str, list]:
        """Returns what the user has configured.  Kubernetes issues the tokens."""
        return {"%s/%s" % (o["kind"], o["metadata"]["name"]): [
            {name: value for name, value in o.get(part, {}).items() if name not in ("token", "persistentVolumeClaimRetentionPolicy")}
            for part in ("spec", "data")] for o in self.listed(DURABLE)}

    def undelete(self, selection: str, path: str = "now.db") -> str:
        """Does only what the program advises, and checks that no live object changes.  Returns the warnings."""
        opened = "rm -f objects.yaml; etcdscope open %s --encryption-provider-config=encryption.json " % path
        done = shell(opened + "undelete " + selection)
        self.check("the script", (done.returncode, done.stdout), (2, ""))
        command, = re.findall("`(undelete .*?)`", done.stderr)
        done = shell(opened + command + " --out=objects.yaml")
        if since := re.search(r"(?m)^etcdscope: (--since=\d+) ", done.stderr):
            done = shell(opened + command + " --out=objects.yaml " + since[1])
        self.expect()
        live = self.contents()
        for advice in re.findall("`(kubectl create -f .*?)`", done.stderr) + re.findall("`(kubectl patch .*?)`", done.stderr):
            print("%s: %s\n%s" % (self.ns, advice, shell(advice + " 2>&1").stdout), end="", flush=True)
        self.check_later("the changed objects", lambda: [name for name, content in self.contents().items() if live.get(name, content) != content], [])
        return done.stderr

    def run(self, script: bytes, status: int, *texts: str) -> str:
        """Returns the output, which must have the texts."""
        self.expect()
        done = subprocess.run(["sh", "-s", "--", "--endpoints", self.member.url, "--command-timeout=60s"], input=script, capture_output=True)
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
    case.kubectl('patch configmap conf -p {"data":{"mode":"bad","added":"yes"}}')
    case.kubectl("delete secret password")
    case.replace_pods()
    create, replace = case.diff(revision, 'changed Kubernetes object: "/registry/configmaps/', 'absent Kubernetes object: "/registry/secrets/',
                                'surplus Kubernetes object: "/registry/pods/')
    shell("rm -f NEW_FILE; " + create.replace("now.db", "now.db --encryption-provider-config=encryption.json"))
    case.check("the Secrets", list(case.uids("secret")), ["Secret/password"])
    case.follow(replace, "configmaps/%s/conf" % case.ns)
    case.follow(replace, "services/endpoints/%s/web" % case.ns, "kubectl edit", False)
    case.follow(replace, "replicasets/%s/%s" % (case.ns, case.field("rs", ".items[0].metadata.name")), "kubectl edit", False)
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


def deploy(case: Case, name: str, pods: int) -> None:
    """Applies the fixture whose namespace has this name."""
    case.kubectl("apply --validate=false -f %s/fixtures/applications/%s.yaml" % (tests, name))
    wait_for(lambda: sum(map(bool, case.images())) == pods and set(case.field("pvc", ".items[*].status.phase").split()) == {"Bound"})
    case.wait_until_idle()


def check_return(case: Case, pods: int) -> None:
    """In the end the objects must be as they are now, which includes each claim's volume."""
    case.check_later("the objects", case.contents, case.contents())
    case.check_later("the claims", lambda: set(case.field("pvc", ".items[*].status.phase").split()), {"Bound"})
    case.check_later("the running Pods", lambda: sum(map(bool, case.images())), pods)


def shop(case: Case) -> None:
    """The namespace is deleted.  It has a StatefulSet with a retained volume, a token, and a finished Job."""
    deploy(case, "shop", 2)
    case.kubectl("create job migration --image=migration")
    wait_for(lambda: "migration" in case.images())
    pod = case.field("pods -l job-name=migration", ".items[0].metadata.name")
    case.kubectl('patch pod %s --subresource=status -p {"status":{"phase":"Succeeded"}}' % pod)
    case.kubectl("wait --for=condition=Complete job/migration")
    check_return(case, 2)
    old_token = case.field("secret/ci-token", ".data.token")
    case.kubectl("delete --wait=false namespace shop")
    wait_for(lambda: not kubectl("get namespace shop"))
    case.save()
    warnings = case.undelete("-n shop")
    case.check("the named Job", "migration: left out: this Job has finished" in warnings, True)
    case.check_later("the Jobs", lambda: list(case.uids("jobs")), ["Job/once"])
    wait_for(lambda: case.field("secret/ci-token", ".data.token"))
    token = case.field("secret/ci-token", ".data.token")
    case.check("the token is new", token != old_token, True)
    review = {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenReview", "spec": {"token": base64.b64decode(token).decode()}}
    case.check("its user", kubectl("create --validate=false -f - -o jsonpath={.status.user.username}", input=json.dumps(review)).split()[-1:],
               ["system:serviceaccount:shop:ci"])
    case.check("the named account", "default: a new namespace gets this account without its settings" in warnings, True)
    case.follow("etcdscope open now.db undelete KEY -o yaml --out=NEW_FILE && kubectl replace -f NEW_FILE", "serviceaccounts/shop/default")
    case.check("its settings", case.field("sa/default", ".imagePullSecrets[0].name"), "regcred")


def wiki(case: Case) -> None:
    """`kubectl delete -f` deletes all but the Namespace, also the volume."""
    deploy(case, "wiki", 3)
    check_return(case, 3)
    case.kubectl("delete --wait=false -l app=wiki -f %s/fixtures/applications/wiki.yaml" % tests)
    wait_for(lambda: not case.listed("pvc,pods") and not kubectl("get pv pv-wiki"))
    case.save()
    case.check("the named volume", "persistentvolumes/pv-wiki: restored objects need it" in case.undelete("-n wiki"), True)
    case.undelete("/registry/persistentvolumes/pv-wiki")


def one_secret(case: Case) -> None:
    case.kubectl("create secret generic password --from-literal=p=hunter2")
    case.wait_until_idle()
    case.check_later("the objects", case.contents, case.contents())
    case.kubectl("delete secret password")
    case.save()
    case.undelete("/registry/secrets/%s/password" % case.ns)


def old_backup(case: Case) -> None:
    """The backup also has objects that are live and have changed, and a claim whose volume the advised patch must not take."""
    spec, size = {"accessModes": ["ReadWriteOnce"]}, {"storage": "1Gi"}
    case.apply("v1", "PersistentVolume", {"name": "disk"}, spec={**spec, "storageClassName": "disk", "capacity": size, "hostPath": {"path": "/data"}})
    case.apply("v1", "PersistentVolumeClaim", {"name": "data"}, spec={**spec, "storageClassName": "disk", "resources": {"requests": size}})
    case.kubectl("create secret generic password --from-literal=p=old")
    case.apply_web()
    wait_for(lambda: case.field("pvc/data", ".status.phase") == "Bound")
    case.save("backup.db")
    case.kubectl('patch secret password -p {"stringData":{"p":"rotated"}}')
    case.kubectl("set image deployment/web web=web:2")
    wait_for(lambda: case.images() == ["web:2"] * 2)
    check_return(case, 2)
    case.kubectl("delete configmap conf")
    case.check("the patch", "kubectl patch pv disk" in case.undelete("-n %s --rev=end" % case.ns, "backup.db"), True)


def applied_again(case: Case) -> None:
    """The namespace is deleted and restored, and its unchanged files are applied again.  It also has a Pod that was debugged."""
    labels, pod = {"app": "web"}, {"containers": [{"name": "web", "image": "web:1"}], "nodeName": "node"}
    access, size = {"accessModes": ["ReadWriteOnce"], "storageClassName": "again"}, {"storage": "1Gi"}

    def apply_files():
        case.apply("v1", "PersistentVolumeClaim", {"name": "data"}, spec={**access, "resources": {"requests": size}})
        case.apply("v1", "Secret", {"name": "filled"})
        case.apply("apps/v1", "Deployment", {"name": "web"},
                   spec={"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}})

    case.apply("v1", "PersistentVolume", {"name": "again"}, spec={**access, "capacity": size, "hostPath": {"path": "/again"}})
    apply_files()
    case.kubectl('patch secret filled -p {"stringData":{"p":"later"}}')
    case.kubectl("scale deployment web --replicas=3")
    case.apply("v1", "Pod", {"name": "bare"}, spec=pod)
    case.kubectl("debug bare --image=busybox")
    wait_for(lambda: case.field("pvc/data", ".status.phase") == "Bound" and case.images().count("web:1") == 4)
    case.wait_until_idle()
    check_return(case, 4)
    case.kubectl("delete --wait=false namespace " + case.ns)
    wait_for(lambda: not kubectl("get namespace " + case.ns))
    case.save()
    case.undelete("-n " + case.ns)
    apply_files()


STORIES = spoiled_config, new_image, storage_version, scaled_up, shop, wiki, one_secret, old_backup, applied_again, corrupt_set


def main() -> None:
    same("the unknown cases", set(options.cases) - {story.__name__ for story in STORIES}, set())
    member = Etcd("member").start().ready()
    start_control_plane(cleanup, types.SimpleNamespace(urls=[member.url]), *history_flags())
    cleanup.enter_context(Kubelet())
    cases = []
    for story in STORIES:
        if not options.cases or story.__name__ in options.cases:
            cases.append(Case(member, story.__name__.replace("_", "-")))
            story(cases[-1])
            print("%s: %s" % (cases[-1].ns, "; ".join(cases[-1].faults) or "the advice was followed"), flush=True)
    time.sleep(SETTLE_SECONDS)
    for case in cases:
        case.check("the lost objects", sorted(name for name, _ in case.expected.items() - case.uids().items()), [])
        for check in case.last_checks:
            check()
        print("%s: %s" % (case.ns, "; ".join(case.faults) or "ok; %d live objects have kept their UIDs" % len(case.expected)), flush=True)
    same("the failed cases", [case.ns for case in cases if case.faults], [])


if not all(map(shutil.which, PROGRAMS)):
    skip("KUBERNETES=DIRECTORY must name a directory with " + ", ".join(PROGRAMS))
parser = argparse.ArgumentParser(usage=__doc__)
parser.add_argument("cases", nargs="*")
with workspace(parser):
    main()
