#!/usr/bin/env python3
"""A real control plane on a served cluster: kube-apiserver, kube-controller-manager, kube-scheduler and kubectl from $PATH.

It makes a Deployment whose Pods run on simulated nodes, kills the leader, scales, goes on from the past, starts etcdscope again from its
recording, and replays the recording.

usage: kubernetes.py [3.4|3.5]
"""

import contextlib
import json
import os
import re
import secrets
import shutil
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
from real_member import free_ports
from served import Server, need_serve, read, run, skip, until

PROGRAMS = "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl"
IDLE_SECONDS = 60


def wait_for(condition):
    until(condition, patience=600, every=1)


def write(path, text):
    with open(path, "w") as f:
        f.write(text)


def start(stack, *words):
    log = stack.enter_context(open(words[0] + ".log", "w"))
    process = stack.enter_context(subprocess.Popen(words, stdout=log, stderr=log))
    stack.callback(process.kill)


def kubectl(line, **how):
    """Its output; "": it has failed."""
    status, text = run("kubectl", "--kubeconfig=config", "--cache-dir=cache", *line.split(), **how)
    return "" if status else text


def start_control_plane(stack, server, *apiserver_flags):
    port, token = free_ports(1)[0], secrets.token_hex()
    run("openssl", "genrsa", "-out", "sa.key", "2048")
    write("tokens", token + ",admin,1,system:masters\n")
    write("config", json.dumps({
        "current-context": "c", "contexts": [{"name": "c", "context": {"cluster": "c", "user": "c"}}],
        "clusters": [{"name": "c", "cluster": {"server": "https://127.0.0.1:%d" % port, "certificate-authority": "apiserver.crt"}}],
        "users": [{"name": "c", "user": {"token": token}}]}))
    start(stack, "kube-apiserver", "--etcd-servers=" + ",".join(server.urls), "--bind-address=127.0.0.1", "--secure-port=%d" % port,
          "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none", "--cert-dir=.", "--token-auth-file=tokens",
          "--service-account-key-file=sa.key", "--service-account-signing-key-file=sa.key", "--service-account-issuer=https://127.0.0.1",
          "--service-cluster-ip-range=10.0.0.0/24", "--allow-privileged", *apiserver_flags)
    wait_for(lambda: kubectl("get --raw=/readyz"))
    # Leases as usual, with a deadline that outlasts the faults below.
    common = "--kubeconfig=config", "--secure-port=0", "--leader-elect-lease-duration=180s", "--leader-elect-renew-deadline=120s"
    start(stack, "kube-controller-manager", *common, "--flex-volume-plugin-dir=plugins", "--service-account-private-key-file=sa.key")
    start(stack, "kube-scheduler", *common)


def scale(replicas, when):
    wait_for(lambda: kubectl("scale deployment web --replicas=%d" % replicas))
    wait_for(lambda: kubectl("get pods -o jsonpath={.items[*].status.phase}").count("Running") == replicas)
    print("%s: %d Pods are running" % (when, replicas), flush=True)


def measure_idle(server):
    cpu, size = server.cpu_seconds(), server.megabytes()
    time.sleep(IDLE_SECONDS)
    print("idle: %.2f %% of a core, %.0f MB and %.0f more an hour; %s" % (
        (server.cpu_seconds() - cpu) / IDLE_SECONDS * 100, server.megabytes(),
        (server.megabytes() - size) * 3600 / IDLE_SECONDS, server.type("show clients").split("\n")[0]), flush=True)


def go_on_from_the_past(server):
    def cached():
        return kubectl("get --raw=/api/v1/namespaces/default/configmaps?resourceVersion=0")

    wait_for(lambda: kubectl("create configmap undone") or "undone" in cached())
    server.type("pause")
    text = server.recording()
    server.type("back %d" % (text[text.index("/undone"):].count(" grpc S") + 1), "wait 1ms", "wait 1ms", "continue")
    wait_for(lambda: "undone" not in (cached() or "undone"))
    print("from the past: the API server's cache has forgotten what was undone", flush=True)


def story(stack, folder, version):
    write("start.scope", "set etcd %s\n" % version)
    server = Server(folder, "--kube-nodes=3", "start.scope")
    stack.callback(server.kill)
    start_control_plane(stack, server)
    assert kubectl("create deployment web --image=nginx --replicas=3")
    scale(3, "at the start")
    measure_idle(server)
    server.type("kill S1")
    scale(4, "after the leader's death")
    server.type("restart S1")
    go_on_from_the_past(server)
    server.stop()
    server = Server(folder, "--kube-nodes=3", server.path, listen=",".join(server.urls))
    stack.callback(server.kill)
    scale(5, "after a new start from the recording")
    hashes = re.findall(r"2379, (\d+)$", server.stop_and_replay(), re.M)
    print("%d requests replay to the same hashes: %s" % (server.recording().count(" grpc S"), " ".join(hashes)))


def main(version="3.4"):
    need_serve()
    for program in PROGRAMS + ("openssl",):
        if not shutil.which(program):
            skip("%s is not in $PATH; KUBERNETES=FOLDER names a folder with %s" % (program, ", ".join(PROGRAMS)))
    with contextlib.ExitStack() as stack:
        folder = stack.enter_context(tempfile.TemporaryDirectory(prefix="etcdscope-kubernetes-"))
        os.chdir(folder)
        try:
            story(stack, folder, version)
        except AssertionError:
            for log in filter(os.path.exists, (p + ".log" for p in PROGRAMS)):
                print("--- the end of %s\n%s" % (log, read(log)[-2000:]))
            raise


if __name__ == "__main__":
    main(*sys.argv[1:])
