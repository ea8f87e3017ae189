#!/usr/bin/env python3
"""Ten times as much must cost about ten times as much: growth.py PROGRAM [N [NAME]]

Runs each kind of script with N things (1000) and with ten times as many, with a history and all rules watched.
Work that goes through all things for each of them takes a hundred times as long; the bound lies between.
Processor time counts, and a case gets three tries, so a busy machine does not fail it.
"""
import json
import os
import subprocess
import sys
import tempfile

BOUND = 30
KIB_A_THING = 24  # a thing takes up to four commands, or a lease and two jobs


def each(n, *lines):
    """The lines for n numbers in scattered order."""
    return "".join(line.format(i * 7919 % n + 1) + "\n" for i in range(n) for line in lines)


def transaction(n):
    return f"set max-txn-ops {2 * n}\nset max-request-bytes {100 * n}\n", each(n, "put /k{} v", "del /d{}")


def compacting(first, n, line):
    """n writes from revision `first` on, each followed by its compaction."""
    return "".join(f"{line.format(rev)}\ncompaction {rev}\n" for rev in range(first, first + n))


def deleted_sets(n):
    """Deletes n StatefulSets, which have three claims each."""
    def put(kind, name, **fields):
        value = {"apiVersion": "v1", "kind": kind, "metadata": {"name": name, "uid": name}, **fields}
        return f"put /registry/{kind.lower()}s/d/{name} '{json.dumps(value)}'\n"

    spec = {"volumeClaimTemplates": [{"metadata": {"name": name}} for name in "abc"]}
    return "".join(put("StatefulSet", f"db{i}", spec=spec) + "".join(put("PersistentVolumeClaim", f"{name}-db{i}-0") for name in "abc")
                   for i in range(n)) + "del /registry/ --prefix\nput /registry/namespaces/d live\n"


# name: (script of n things, a text that it prints at least n times)
CASES = {
    "watchers of one key": (lambda n: each(n, "watch /k") + each(10, "put /k {}"), "PUT /k 1 "),
    "idle watchers": (lambda n: each(n, "watch /k{}") + each(n, "put /k{} v", "wait 100ms"), "PUT"),
    "watchers that come and go": (
        lambda n: "set etcd 3.5\n" + each(n, "put /k{}/a v", "watch /k{}/ --prefix --progress-notify")
        + each(n, "unwatch w{}"), "created"),
    "watchers from the past": (lambda n: "put /k v\n" + each(n, "watch /k --rev=2"), "PUT"),
    "watchers that move": (lambda n: each(n, "watch /k") + "kill S1\nwait 5s\nput /k v\n", "PUT"),
    "stalled watchers": (
        lambda n: "set watch-channel 1\n" + each(n, "watch /k") + each(n, "stall w{}") + each(3, "put /k {}")
        + each(n, "put /other {}"), "OK"),
    "requests without a member": (
        lambda n: "kill S2\n" + each(n, "put /k{} v --endpoints=S2 &") + "restart S2\nwait 4s\n", "OK"),
    "requests without a majority": (lambda n: "kill S2\nkill S3\n" + each(n, "put /k{} v &") + "wait 9s\n", "Error"),
    "reads left running": (
        lambda n: "put /k value\nkill S2\n" + each(n, "get /k --endpoints=S2 &") + "restart S2\nwait 4s\n", "value"),
    "leases kept alive": (lambda n: each(n, "lease grant 30") + each(n, "lease keep-alive {:x} &") + "wait 25s\n", "keepalived"),
    "locks held": (lambda n: each(n, "lock l{} &") + "wait 5s\n", "/"),
    "writes beside lock waiters": (lambda n: each(n // 10, "lock l &") + each(n, "put /k{} v"), "OK"),
    "time with a paused member": (lambda n: "pause-member S3\n" + each(n, "wait 40ms", "get /k -w json"), "header"),
    "one transaction": (lambda n: "%stxn\n\n%s\nend\n" % transaction(n), "OK"),
    "one transaction from a shell": (lambda n: "%setcdctl txn <<EOF\n\n%s\n\nEOF\n" % transaction(n), "OK"),
    "users and roles": (
        lambda n: each(n, "role add r{}", "user add u{}:pw", "user grant-role u{0} r{0}") + each(n, "role delete r{}"), "deleted"),
    "permissions of one role": (lambda n: "role add r\n" + each(n, "role grant-permission r read /k{}"), "updated"),
    "joined lines": (lambda n: "put /k \\\n" + each(10 * n, " \\") + "v" * n + "\nget /k\n", "v"),
    "variables": (lambda n: each(n, "export V{0}=v", "A=b etcdctl put /k $V{0}"), "OK"),
    "a chain of commands": (lambda n: each(n, 'sudo etcdctl put /k{} "a\nb" &&') + "get /k1\n", "OK"),
    "a value with many quotes": (lambda n: 'etcdctl put /k "\n' + each(10 * n, '"v"') + '"\nget /k\n', "v"),
    "a here-document at the prompt": (lambda n: "etcdctl put /k <<END\n" + each(10 * n, "v END") + "END\nget /k\n", "v"),
    "open quotes at the prompt": (lambda n: each(n, "$ etcdctl put /k{} v", "for example", "Shift << left{}"), "OK"),
    "one transaction at the prompt": (lambda n: "%stxn\n\n%s\nend\n" % transaction(n), "OK"),
    "keys at the prompt": (lambda n: each(n, "put /k{} v") + "show screen\n", "OK"),
    "screens of a large value": (lambda n: f"put /k @repeat({100 * n},x)\nget /k\n" + each(n // 100, "show screen"), "x"),
    "a hot key, compacted": (lambda n: each(n, "put /k {}") + f"compaction {n}\n" + each(n, "put /k {}") + "check\n", "OK"),
    "old revisions of a hot key": (lambda n: each(n, "put /k value") + each(n, "get /k --rev=2"), "value"),
    "compactions of a growing store": (lambda n: "set etcd 3.5\n" + compacting(2, n, "put /k{} v"), "compacted"),
    "compactions beside cold data": (
        lambda n: "set etcd 3.5\n" + each(n, "put /k{} v") + compacting(n + 2, n, "put /hot {}"), "compacted"),
    "puts after a compacted delete": (
        lambda n: "set etcd 3.5\n" + each(n, "put /k{} v") + f"del /k --prefix\ncompaction {n + 2}\n" + each(n, "put /k v"), "OK"),
    "leased keys at the prompt": (lambda n: "lease grant 600\n" + each(n, "put /k{} v --lease=1"), "OK"),
    "an informer's keys at the prompt": (lambda n: "informer /k\n" + each(n, "put /k{} v"), "PUT"),
    "undelete of StatefulSets": (deleted_sets, "kind: StatefulSet"),
    "keys": (lambda n: each(n, "put /key{:07} " + "v" * 64), "OK"),
}

# The KiB that each of many keys may take.  Copies in checkpoints show only at this size.
KIB_A_KEY = {"keys": 2, "leased keys at the prompt": 3.5, "an informer's keys at the prompt": 2.4}


def cost(program, name, n):
    """Seconds of processor time, and KiB at the peak."""
    make, word = CASES[name]
    mode = ["repl"] if name.endswith("at the prompt") else ["run", "-"]
    with tempfile.TemporaryFile("w+") as script, tempfile.TemporaryFile("w+") as out, tempfile.TemporaryDirectory() as state:
        if name.startswith("undelete"):
            subprocess.run([program, "run", "--check=off", "-"], input=make(n) + f"snapshot save {state}/now.db --to-host\n",
                           text=True, stdout=subprocess.DEVNULL, check=True)
            mode = ["open", f"{state}/now.db", "undelete", "-n", "d", "--since=1", "-o", "yaml"]
        script.write("set check step\nset history on\n" + make(n))
        script.seek(0)
        child = subprocess.Popen([program, *mode], stdin=script, stdout=out, env={**os.environ, "XDG_STATE_HOME": state})
        _, status, used = os.wait4(child.pid, 0)
        out.seek(0)
        printed = out.read()
    if status or printed.count(word) < n or (word != "Error" and "Error" in printed):
        sys.exit(f"{name}: the script did not do its work:\n{printed[:200]}\n...\n{printed[-200:]}")
    return used.ru_utime + used.ru_stime, used.ru_maxrss


def grows_well(program, name, n):
    for _ in range(3):
        small, large = cost(program, name, n), cost(program, name, 10 * n)
        good = large[0] <= BOUND * small[0] and large[1] - small[1] <= KIB_A_THING * 9 * n
        if good:
            break
    print(f"{name:30} {small[0]:7.3f} s {large[0]:7.3f} s {large[1] // 1024:5} MiB", "" if good else "GROWS TOO FAST", flush=True)
    return good


def history_is_small(program, name):
    kib = (cost(program, name, 100000)[1] - cost(program, name, 10000)[1]) / 90000
    print(f"history of {name}: {kib:.2f} KiB a command", "" if kib <= KIB_A_KEY[name] else "IS TOO MUCH")
    return kib <= KIB_A_KEY[name]


def main(program, n="1000", part=""):
    good = [grows_well(program, name, int(n)) for name in CASES if part in name]
    return not all(good + [history_is_small(program, name) for name in KIB_A_KEY if part in name])


sys.exit(main(*sys.argv[1:]))
