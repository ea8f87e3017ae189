"""Follows the tips of exercise 27 and its reference solution under a real control plane on real etcd.

    kube_restore.py --etcdscope=PROGRAM --etcd=DIRECTORY [--keep=DIRECTORY]

A list at resourceVersion=0 always comes from the watch cache, whatever the version of Kubernetes.
"""

from __future__ import annotations

import argparse
import shutil
import sys
import time
import types

from kubelet import Kubelet
from open_harness import Etcd, cleanup, run, same, tests, workspace

sys.path.insert(0, tests + "/live/serve")
from kubernetes import PROGRAMS, kubectl, skip, start_control_plane, wait_for

BACKOFF_SECONDS = 60  # that the tip on a small bump waits


def cached_pods() -> str:
    return kubectl("get --raw=/api/v1/namespaces/default/pods?resourceVersion=0")


def has_forgotten(pod: str) -> bool:
    return '"name":"%s"' % pod not in (cached_pods() or '"name":"%s"' % pod)


def add_pod_after_backup(member: Etcd, pod: str) -> None:
    """The writes stand for the exercise's two minutes."""
    member.ctl("snapshot", "save", "backup.db")
    for _ in range(500):
        member.put(b"tick", b"")
    wait_for(lambda: kubectl("run %s --image=late:1" % pod))
    wait_for(lambda: not has_forgotten(pod))


def replace_disk(member: Etcd, bump: int | None) -> None:
    """Without a bump, the member starts empty."""
    member.kill()
    shutil.rmtree(member.name)
    if bump:
        run("etcdutl", "snapshot", "restore", "backup.db", "--bump-revision=%d" % bump, "--mark-compacted", *member.identity())
    member.start().ready()


def check_goals(pod: str, what: str) -> None:
    began = time.monotonic()
    wait_for(lambda: kubectl("get configmap settings") and has_forgotten(pod))
    seconds = time.monotonic() - began
    assert pod not in kubectl("get pods -o name")
    with Kubelet():
        wait_for(lambda: kubectl("run after-%s --image=probe:1" % pod))
        wait_for(lambda: "Running" in kubectl("get pod after-" + pod))
    print("%s: the cache lists again after %.0f s, and a new Pod runs" % (what, seconds), flush=True)


def main() -> None:
    member = Etcd("member").start().ready()
    start_control_plane(cleanup, types.SimpleNamespace(urls=[member.url]))
    wait_for(lambda: kubectl("get serviceaccount default") and kubectl("create configmap settings"))

    add_pod_after_backup(member, "late")
    replace_disk(member, 1000000000)
    check_goals("late", "the reference solution")

    add_pod_after_backup(member, "later")
    replace_disk(member, None)
    wait_for(lambda: kubectl("get --raw=/api/v1/namespaces/default/configmaps/settings") == "" and kubectl("get --raw=/livez/etcd"))
    replace_disk(member, 1)
    time.sleep(BACKOFF_SECONDS)
    same("the Pod in etcd after a small bump", kubectl("get pod later"), "")
    same("the cache has forgotten it", has_forgotten("later"), False)
    print("a small bump: the cache still has the Pod after %d s" % BACKOFF_SECONDS, flush=True)
    replace_disk(member, 1000000)
    check_goals("later", "an empty member, a small bump, and then a large one")


if not all(map(shutil.which, PROGRAMS)):
    skip("KUBERNETES=DIRECTORY must name a directory with " + ", ".join(PROGRAMS))
with workspace(argparse.ArgumentParser(usage=__doc__)):
    main()
