#!/usr/bin/env python3
"""record.py BIN ETCD FILE: runs the commands of a file of recorded/ on a real control plane, and
prints the file with the writes that followed.

BIN holds kube-apiserver, kube-controller-manager, kube-scheduler and kubectl.  All listen on loopback.
The kubelets are played (played_kubelet.py).  Watches give the writes, the audit log their writers.
"""
import contextlib
import datetime
import json
import shlex
import socket
import ssl
import subprocess
import sys
import tempfile
import time
import urllib.request

import writes
from played_kubelet import Kubelet, background

FOLDERS = {
    "/api/v1/namespaces": "namespaces", "/api/v1/nodes": "minions", "/api/v1/pods": "pods",
    "/api/v1/services": "services/specs", "/api/v1/endpoints": "services/endpoints",
    "/api/v1/events": "events", "/api/v1/configmaps": "configmaps",
    "/api/v1/serviceaccounts": "serviceaccounts", "/apis/apps/v1/deployments": "deployments",
    "/apis/apps/v1/replicasets": "replicasets", "/apis/networking.k8s.io/v1/ipaddresses": "ipaddresses",
    "/apis/discovery.k8s.io/v1/endpointslices": "endpointslices",
}
KINDS = {"ADDED": "create", "MODIFIED": "update", "DELETED": "delete"}
POLICY = {"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "omitStages": ["RequestReceived"], "rules": [
    {"level": "RequestResponse", "verbs": ["create", "update", "patch", "delete", "deletecollection"]}]}


def free_port():
    with socket.socket() as s:
        s.bind(("127.0.0.1", 0))
        return s.getsockname()[1]


class Cluster:
    def __init__(self, stack, programs):
        self.stack, self.programs = stack, programs
        self.dir = stack.enter_context(tempfile.TemporaryDirectory())
        self.port, self.token = free_port(), ssl.RAND_bytes(16).hex()
        self.seen, self.kubelets, self.tls = [], {}, None

    def file(self, name, text):
        with open(f"{self.dir}/{name}", "w", encoding="utf-8") as file:
            file.write(text)

    def spawn(self, line):
        process = subprocess.Popen(shlex.split(line), cwd=self.dir, stdout=sys.stderr)
        self.stack.callback(process.wait)
        self.stack.callback(process.kill)

    def call(self, method, path, body=None, agent="recorder"):
        form = "strategic-merge-patch+json" if method == "PATCH" else "json"
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": f"application/{form}", "User-Agent": agent}
        request = urllib.request.Request(f"https://127.0.0.1:{self.port}{path}",
                                         body and json.dumps(body).encode(), headers, method=method)
        handlers = urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=self.tls)
        return urllib.request.build_opener(*handlers).open(request)

    def await_path(self, path):
        for _ in range(300):
            with contextlib.suppress(OSError):
                self.tls = ssl.create_default_context(cafile=f"{self.dir}/apiserver.crt")
                return self.call("GET", path)
            time.sleep(1)
        sys.exit(f"record.py: no answer to {path}")

    def start(self, etcd):
        url = f"http://127.0.0.1:{free_port()}"
        subprocess.run(["openssl", "genrsa", "-out", f"{self.dir}/key"], check=True)
        self.file("tokens", f"{self.token},admin,1,system:masters\n")
        self.file("policy", json.dumps(POLICY))
        self.file("config", json.dumps({
            "apiVersion": "v1", "kind": "Config", "current-context": "c",
            "clusters": [{"name": "c", "cluster": {"server": f"https://127.0.0.1:{self.port}",
                                                   "certificate-authority": "apiserver.crt"}}],
            "users": [{"name": "c", "user": {"token": self.token}}],
            "contexts": [{"name": "c", "context": {"cluster": "c", "user": "c"}}]}))
        self.spawn(f"{etcd} --listen-client-urls={url} --advertise-client-urls={url} "
                   f"--listen-peer-urls=http://127.0.0.1:{free_port()}")
        self.spawn(f"{self.programs}/kube-apiserver --etcd-servers={url} --bind-address=127.0.0.1 "
                   f"--secure-port={self.port} --advertise-address=127.0.0.1 --endpoint-reconciler-type=none "
                   "--cert-dir=. --token-auth-file=tokens --service-cluster-ip-range=10.96.0.0/12 "
                   "--service-account-key-file=key --service-account-signing-key-file=key "
                   "--service-account-issuer=test --audit-policy-file=policy --audit-log-path=audit")
        self.await_path("/readyz")
        common = "--kubeconfig=config --secure-port=0 --leader-elect=false"
        self.spawn(f"{self.programs}/kube-controller-manager {common}")
        self.spawn(f"{self.programs}/kube-scheduler {common}")
        self.await_path("/api/v1/namespaces/default/serviceaccounts/default")
        for path in FOLDERS:
            background(self.watch, path)
        self.kubelets = {f"kubelet-{n}": Kubelet(self, n) for n in (1, 2, 3)}
        time.sleep(15)

    def watch(self, path):
        last = {}
        for line in self.call("GET", path + "?watch=1&resourceVersion=0"):
            event = json.loads(line)
            meta, kind = event["object"]["metadata"], KINDS[event["type"]]
            key = "/".join(filter(None, (FOLDERS[path], meta.get("namespace"), meta["name"])))
            new = None if kind == "delete" else event["object"]
            write = writes.Write(int(meta["resourceVersion"]), key, "", kind, "-", writes.what(last.get(key), new))
            self.seen.append((write, path.split("/")[-1], meta["name"], time.time()))
            last[key] = new

    def writer(self, audit, write, resource, name, when):
        """Whose answer has the revision; else who asked last before the write was seen."""
        best = None
        for entry in audit:
            ref, answer = entry["objectRef"], entry.get("responseObject", {}).get("metadata", {})
            asked = datetime.datetime.fromisoformat(entry["requestReceivedTimestamp"]).timestamp()
            if answer.get("resourceVersion") == str(write.revision) and answer.get("name") == name:
                best = entry
                break
            removes = entry["verb"].startswith("delete") or write.kind == "delete"
            # The server deletes a Service's Endpoints in the same request.
            implied = (ref["resource"], entry["verb"], resource) == ("services", "delete", "endpoints")
            if ((ref["resource"] == resource or implied) and ref.get("name", name) == name and asked < when and
                    (removes or ref.get("subresource") == "binding") and ref.get("subresource") != "status"):
                best = entry
        agent = best["userAgent"].split("/") if best else ["?"]
        return agent[-1] if agent[0] == "kube-controller-manager" else agent[0]

    def type(self, command):
        verb, *words = shlex.split(command)
        if verb == "kubectl":
            subprocess.run([f"{self.programs}/kubectl", "--kubeconfig=config", "--cache-dir=cache", *words],
                           cwd=self.dir, stdout=sys.stderr, check=True)
        elif verb == "wait":
            time.sleep(float(words[0]))
        elif verb == "kill":
            self.kubelets[words[0]].alive.clear()
        elif verb == "restart":
            self.kubelets[words[0]].restart()

    def record(self, scenario):
        first = len(self.seen)
        if scenario.name:
            print("==", scenario.name)
        for command in scenario.commands:
            print("$", command)
            self.type(command)
        with open(f"{self.dir}/audit", encoding="utf-8") as file:
            audit = [json.loads(line) for line in file if line.endswith("\n")]
        audit = [entry for entry in audit if entry["responseStatus"]["code"] < 300]
        for seen in sorted(self.seen[first:]) if scenario.name else []:
            print(*seen[0]._replace(writer=self.writer(audit, *seen)), sep="\t", flush=True)


def main(programs, etcd, path):
    with contextlib.ExitStack() as stack:
        cluster = Cluster(stack, programs)
        cluster.start(etcd)
        print("# Kubernetes", json.load(cluster.call("GET", "/version"))["gitVersion"], "recorded by record.py.")
        for scenario in writes.read(path):
            cluster.record(scenario)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if len(sys.argv) == 4 else __doc__)
