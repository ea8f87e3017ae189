#!/usr/bin/env python3
"""record.py BIN ETCD FILE: runs the commands of a file of recorded/ on a real control plane, and
prints the file with the writes that followed.

BIN holds kube-apiserver, kube-controller-manager, kube-scheduler and kubectl.  All listen on loopback.
The kubelets are played (played_kubelet.py).  Watches give the writes, the audit logs their writers, and
a tap their transactions (relay.py).  The watches and the kubelets use the last API server: do not kill it.
"""
import contextlib
import datetime
import json
import os
import re
import shlex
import ssl
import subprocess
import sys
import tempfile
import time
import urllib.request

import relay
import writes
from played_kubelet import Kubelet, background

sys.path.append(os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../live"))
from realetcd import free_port, member_flags, start_etcd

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


class Cluster:
    def __init__(self, stack, programs, servers):
        self.stack, self.programs = stack, programs
        self.dir = stack.enter_context(tempfile.TemporaryDirectory())
        # Servers with different ports would each write their own into the Endpoints, for ever.
        self.hosts = [f"127.0.0.{n + 1}" for n in range(servers)]
        self.port, self.token = free_port(), ssl.RAND_bytes(16).hex()
        self.etcd_port, self.flags, self.servers, self.events = free_port(), "", {}, []
        self.taps = [relay.Tap(self.etcd_port) for _ in self.hosts]
        self.seen, self.kubelets, self.tls = {}, {}, None

    def file(self, name, text):
        with open(f"{self.dir}/{name}", "w", encoding="utf-8") as file:
            file.write(text)

    def spawn(self, line):
        process = subprocess.Popen(shlex.split(line), cwd=self.dir, stdout=sys.stderr)
        self.stack.callback(process.wait)
        self.stack.callback(process.kill)
        return process

    def call(self, method, path, body=None, agent="recorder", server=0):
        form = "strategic-merge-patch+json" if method == "PATCH" else "json"
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": f"application/{form}", "User-Agent": agent}
        request = urllib.request.Request(f"https://{self.hosts[server - 1]}:{self.port}{path}",
                                         body and json.dumps(body).encode(), headers, method=method)
        handlers = urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=self.tls)
        return urllib.request.build_opener(*handlers).open(request)

    def await_path(self, path, server=0):
        for _ in range(300):
            with contextlib.suppress(OSError):
                self.tls = ssl.create_default_context(cafile=f"{self.dir}/apiserver.crt")
                return self.call("GET", path, server=server)
            time.sleep(1)
        sys.exit(f"record.py: no answer to {path}")

    def start_server(self, n):
        """Endpoints may not name loopback, so it advertises an address for documentation.  Nothing connects to that."""
        self.servers[n] = self.spawn(
            f"{self.programs}/kube-apiserver --etcd-servers=http://127.0.0.1:{self.taps[n - 1].port} {self.flags} "
            f"--bind-address={self.hosts[n - 1]} --secure-port={self.port} --advertise-address=203.0.113.{9 + n} "
            "--tls-cert-file=apiserver.crt --tls-private-key-file=key --token-auth-file=tokens --service-cluster-ip-range=10.96.0.0/12 "
            "--service-account-key-file=key --service-account-signing-key-file=key "
            f"--service-account-issuer=test --audit-policy-file=policy --audit-log-path=audit-{n}")
        self.await_path("/readyz", n)

    def start(self, etcd):
        url = f"http://127.0.0.1:{self.etcd_port}"
        front = relay.relay(self.hosts, self.port) if len(self.hosts) > 1 else self.port
        subprocess.run(["openssl", "req", "-x509", "-nodes", "-keyout", "key", "-out", "apiserver.crt", "-subj", "/CN=test",
                        "-addext", "subjectAltName=" + ",".join("IP:" + host for host in self.hosts)], cwd=self.dir, check=True)
        self.file("tokens", f"{self.token},admin,1,system:masters\n")
        self.file("policy", json.dumps(POLICY))
        self.file("config", json.dumps({
            "apiVersion": "v1", "kind": "Config", "current-context": "c",
            "clusters": [{"name": "c", "cluster": {"server": f"https://127.0.0.1:{front}",
                                                   "certificate-authority": "apiserver.crt"}}],
            "users": [{"name": "c", "user": {"token": self.token}}],
            "contexts": [{"name": "c", "context": {"cluster": "c", "user": "c"}}]}))
        flags = member_flags("default", "default.etcd", url, f"http://127.0.0.1:{free_port()}")
        process = start_etcd(flags, os.path.dirname(etcd), f"{self.dir}/etcd.log", cwd=self.dir)
        self.stack.callback(process.wait)
        self.stack.callback(process.kill)
        for n in range(len(self.hosts)):
            self.start_server(n + 1)
        background(self.watch_etcd)
        common = "--kubeconfig=config --secure-port=0 --leader-elect=false"
        self.spawn(f"{self.programs}/kube-controller-manager {common}")
        self.spawn(f"{self.programs}/kube-scheduler {common}")
        self.await_path("/api/v1/namespaces/default/serviceaccounts/default")
        for path in FOLDERS:
            background(self.watch, path)
        self.kubelets = {f"kubelet-{n}": Kubelet(self, n) for n in (1, 2, 3)}
        time.sleep(15)

    def watch_etcd(self):
        for event in relay.history(self.etcd_port):
            self.events.append(event)

    def watch(self, path):
        last = {}
        for line in self.call("GET", path + "?watch=1&resourceVersion=0"):
            event = json.loads(line)
            meta, kind = event["object"]["metadata"], KINDS[event["type"]]
            key = "/".join(filter(None, (FOLDERS[path], meta.get("namespace"), meta["name"])))
            new = None if kind == "delete" else event["object"]
            write = writes.Write(int(meta["resourceVersion"]), key, "", kind, "-", writes.what(last.get(key), new))
            self.seen[write.revision, key] = write, path.split("/")[-1], meta["name"], time.time()
            last[key] = new

    def writer(self, audit, write, resource, name, when):
        """Whose answer has the revision; else who asked last before the write was seen."""
        best = None
        for entry in audit:
            ref, answer = entry["objectRef"], entry.get("responseObject", {}).get("metadata", {})
            asked = datetime.datetime.fromisoformat(entry["requestReceivedTimestamp"].replace("Z", "+00:00")).timestamp()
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

    def server_flag(self, match):
        return f"--server=https://{self.hosts[int(match[1]) - 1]}:{self.port}"

    def type(self, command):
        verb, *words = shlex.split(re.sub(r"--server=apiserver-(\d)", self.server_flag, command))
        if verb == "kubectl":
            subprocess.run([f"{self.programs}/kubectl", "--kubeconfig=config", "--cache-dir=cache", *words],
                           cwd=self.dir, stdout=sys.stderr, check=True)
        elif verb == "wait":
            time.sleep(float(words[0]))
        elif verb == "kill" and words[-1].startswith("apiserver-"):
            server = self.servers[int(words[-1][-1])]
            (server.terminate if "--term" in words else server.kill)()
        elif verb == "restart" and words[0].startswith("apiserver-"):
            self.start_server(int(words[0][-1]))
        elif verb == "kill":
            self.kubelets[words[0]].alive.clear()
        elif verb == "restart":
            self.kubelets[words[0]].restart()

    def audit(self):
        for n in self.servers:
            with open(f"{self.dir}/audit-{n}", encoding="utf-8") as file:
                yield from (json.loads(line) for line in file if line.endswith("\n"))

    def writes_of(self, events):
        audit = [entry for entry in self.audit() if entry["responseStatus"]["code"] < 300]
        sent = {revision: ("kube-apiserver" + f"-{n}" * (n > 1), txn)
                for n, tap in enumerate(self.taps, 1) for revision, txn in tap.transactions().items()}
        for event in events:
            revision, key = event[2, 3], event[2, 1].decode().replace("/registry/", "")
            server, txn = sent.get(revision, ("", None))
            shape = relay.shape(txn, event) if txn else "none"
            if seen := self.seen.get((revision, key)):
                yield seen[0]._replace(writer=self.writer(audit, *seen).replace("kube-apiserver", server), txn=shape)
            elif key.startswith(("masterleases/", "compact_rev_key")) and len(self.hosts) > 1:
                kind = "delete" if event[1] else "create" if event[2, 4] == 1 else "update"
                yield writes.Write(revision, key, f"{server} itself" if txn else "etcd (lease expired)", kind, shape, "-")

    def record(self, scenario):
        first = len(self.events)
        if scenario.name:
            print("==", scenario.name)
        for command in scenario.commands:
            print("$", command)
            self.type(command)
        for write in self.writes_of(self.events[first:]) if scenario.name else []:
            if re.search(scenario.name.partition(" ")[2], write.key):
                print(*write, sep="\t", flush=True)


def main(programs, etcd, path):
    preparation = "\n".join(writes.read(path)[0].commands)
    servers = re.search(r"--apiservers=(\d)", preparation)
    with contextlib.ExitStack() as stack:
        cluster = Cluster(stack, programs, int(servers[1]) if servers else 1)
        cluster.flags = " ".join(f"--{name}={value}" for name, value in re.findall(r"^set (\S+) (\S+)", preparation, re.M))
        cluster.start(etcd)
        print("# Kubernetes", json.load(cluster.call("GET", "/version"))["gitVersion"], "recorded by record.py.")
        for scenario in writes.read(path):
            cluster.record(scenario)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if len(sys.argv) == 4 else __doc__)
