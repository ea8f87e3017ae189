#!/usr/bin/env python3
"""Records short sessions of random everyday commands on etcd 3.6, with the program of a release.

usage: free_play.py PROGRAM RELEASE

It replaces the files in the directory free-play, for recordings.py.  RELEASE is the seed, so each release gets other sessions.
There are few waits, so that a command often meets the effects of the one before it while they are still in progress.
"""

import os
import pathlib
import random
import shutil
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
SESSIONS, COMMANDS = 40, 16
WORDS = {
    "key": ["/app/a", "/app/b", "/app/c", "/jobs/1"], "n": ["1", "2", "3"], "member": ["S1", "S2", "S3"],
    "app": ["web", "web", "api"], "kind": ["pods", "pods", "deployments", "replicasets", "all", "all -A", "pods -o wide"],
}
ETCDCTL = [
    "put {key} v{n}", "put {key} v{n}", "put {key} v{n} --endpoints={member}", "get {key}", "get /app/ --prefix",
    "get {key} -w json", "get {key} --rev={n}", "get {key} --consistency=s --endpoints={member}", "del {key}",
    "del /app/ --prefix", "watch /app/ --prefix", "lease grant {n}0", "put {key} v{n} --lease=1", "lease timetolive 1 --keys",
    "lease revoke 1", "compact {n}", "member list", "endpoint status --cluster", "endpoint health", "wait {n}",
    'txn\nvalue("{key}") = "v{n}"\n\nput {key} won\n\nget {key}\nend',
]
KUBECTL = [
    "kubectl create deployment api --image=api:{n} --replicas={n}", "kubectl scale deployment {app} --replicas={n}",
    "kubectl set image deployment/{app} {app}={app}:{n}.1", "kubectl rollout restart deployment/{app}",
    "kubectl rollout status deployment/web", "kubectl label deployment {app} tier=t{n} --overwrite",
    "kubectl run job{n} --image=job:1", "kubectl delete pod job{n}", "kubectl delete pods -l app={app}",
    "kubectl create configmap c{n} --from-literal=k=v", "kubectl get configmaps", "kubectl expose deployment {app} --port=80",
    "kubectl get nodes", "get /registry/pods/ --prefix --keys-only", "wait {n}", *["kubectl get {kind}"] * 9,
]
# Each fault has the command that ends it.
FAULTS = [
    ("kill {member}", "restart {member}"), ("partition {member}", "heal"), ("net --delay={n}0ms", "net --delay=0ms"),
    ("move-leader {member}", "endpoint status --cluster"),
]
KUBE_START = ["kube on", "kubectl create deployment web --image=web:1.4 --replicas=2"]


def fill(rng, *templates):
    """The templates with random words, the same in each."""
    words = {name: rng.choice(choices) for name, choices in WORDS.items()}
    return [template.format(**words) for template in templates]


def session(rng, has_kube, has_fault):
    commands = [fill(rng, rng.choice(KUBECTL if has_kube else ETCDCTL))[0] for _ in range(COMMANDS)]
    if has_fault:
        for place, command in zip(sorted(rng.sample(range(COMMANDS), 2)), fill(rng, *rng.choice(FAULTS))):
            commands.insert(place, command)
    return ["new --etcd=3.6", *(KUBE_START if has_kube else []), *commands]


def record(program, commands, path):
    """Types the commands into `repl`, and saves them with their output.  The program must verify its own recording."""
    home = {name: str(path.parent) for name in ("HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_STATE_HOME")}
    options = {"cwd": path.parent, "env": {**os.environ, **home}, "stdout": subprocess.DEVNULL, "check": True}
    subprocess.run([program, "repl"], input="\n".join([*commands, f"save {path.name}\n"]).encode(), **options)
    subprocess.run([program, "run", "--verify=all", path.name], **options)


def main(program, release):
    rng = random.Random(release)
    with tempfile.TemporaryDirectory() as directory:
        for i in range(SESSIONS):
            has_kube, has_fault = i % 3 > 0, i % 2 > 0
            path = pathlib.Path(directory, f"{i + 1:02}-{'kubectl' if has_kube else 'etcdctl'}.scope")
            record(pathlib.Path(program).resolve(), session(rng, has_kube, has_fault), path)
            shutil.copy(path, HERE / "free-play")


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if len(sys.argv) == 3 else __doc__)
