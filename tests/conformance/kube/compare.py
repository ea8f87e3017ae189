#!/usr/bin/env python3
"""compare.py PROGRAM FILE...: types the commands of files of recorded/ into etcdscope, and compares
its writes with the real ones.  ETCD_VERSION (default 3.6) selects the simulated etcd.

Each object must have the history of a real one: the same writers, kinds of change, transactions and
changed fields, in the same order.  The Events of one writer about one object count as a history too.
Names that chance gives are masked.  How many tallies follow each other depends on timing, between two
real runs too, so a run of them counts as one write with all their fields.  But an object must not have
more than SLACK writes more or fewer than the real one.
"""
import collections
import json
import os
import re
import subprocess
import sys

import writes

SLACK = 2
CHANCE = [
    (r"-[bcdfghjklmnpqrstvwxz2456789]{5}\b", "-*"), (r"\b10\.(?!96\.0\.1$)[\d.]+", "10.*"),
    (r"node-\d", "node-*"), (r"\S+_[0-9a-f-]{36}", "ID"), (r"^curl$", "kubectl"),
    (r"controller-manager-1", "controller-manager"), (r"203\.0\.113\.", "192.0.2."),
]

# What must have been written before what, in any run: patterns for "KEY WRITER KIND WHAT".  {0} is what
# the effect's group has matched.  A rule counts where a scenario has both; the real writes must obey too.
CAUSES = [
    (r"\S+/(shop|lab)/", r"namespaces/{0} \S+ create"),
    (r"services/specs/()\S+ \S+ create", r"ipaddresses/\S+ \S+ create"),
    (r"(?:services/endpoints|endpointslices)/(\w+/[a-z]+)", r"services/specs/{0} "),
    (r"replicasets/(\S+)-\w+ ", r"deployments/{0} kubectl"),
    (r"deployments/(\S+) deployment-controller.*annotations", r"replicasets/{0}-\w+ \S+ create"),
    (r"pods/(\S+)-\w+ replicaset-controller", r"replicasets/{0} deployment-controller"),
    (r"events/(\S+)\.\w+ .*Scheduled:", r"pods/{0} kube-scheduler"),
    (r"events/.*Created pod: (\S+)", r"pods/\w+/{0} \S+ create"),
    (r"events/.*Deleted pod: (\S+)", r"pods/\w+/{0} replicaset-controller update"),
    (r"events/.*Scaled \w+ replica set (\S+)", r"replicasets/\w+/{0} deployment-controller"),
    (r"pods/(\S+) kubelet.*podIP", r"events/{0}\..*Started"),
    (r"pods/(\S+)-\w+ generic-garbage-collector", r"replicasets/{0} generic-garbage-collector"),
    (r"deployments/(\S+) generic-garbage-collector delete", r"replicasets/{0}-\w+ \S+ delete"),
    (r"pods/()\S+ node-controller", r"minions/\S+ node-controller"),
    (r"(?:csinodes|leases/kube-node-lease|events/default)/(node-\d)", r"minions/{0} .* create"),
    (r"namespaces/(\S+) \S+ delete", r"pods/{0}/.* delete"),
]


def transaction(line, last):
    if "if" not in line:
        return "none"
    (target, number), = line["if"].items()
    value = "0" if number == 0 else "last" if last and number == last[target] else number
    return f"{target}={value}" + " else get" * (line["else"] == "get") + " lease" * ("lease" in line)


def simulate(program, scenarios):
    """The writes of each scenario."""
    script = ["set etcd " + os.environ.get("ETCD_VERSION", "3.6"), "set patience 1000"]
    script += [c for s in scenarios for c in s.commands + ["show counters"]]
    output = subprocess.run([program, "run", "-"], input="\n".join(script + ["show writes -w json\n"]),
                            stdout=subprocess.PIPE, encoding="utf-8", check=True).stdout
    ends = [int(n) for n in re.findall(r"^t [\d.]+ term .* revision (\d+)", output, re.M)]
    assert len(ends) == len(scenarios), output
    result, known = [[] for _ in scenarios], {}
    for line in map(json.loads, re.findall(r'^\{"bytes".*', output, re.M)):
        key, new = line["key"].replace("/registry/", ""), line.get("object")
        last = known.get(key)
        result[sum(end < line["revision"] for end in ends)].append(writes.Write(
            line["revision"], key, line["writer"], line["change"], transaction(line, last),
            writes.what(last and last["object"], new)))
        known[key] = {"mod": line["revision"], "version": last["version"] + 1 if last else 1, "object": new}
    return result


def mask(text):
    for pattern, replacement in CHANCE:
        text = re.sub(pattern, replacement, text)
    return text


def is_tally(write):
    """A controller writes down what it has counted, or a holder that it is still there."""
    if write.kind != "update":
        return False
    if write.key.startswith(("deployments/", "replicasets/")):
        return all(field.startswith("status.") for field in write.what.split())
    if write.key.startswith(("endpointslices/", "services/endpoints/")):
        return write.writer.endswith("controller")
    return write.what == "spec.renewTime" or write.key.startswith(("masterleases/", "compact_rev_key"))


def fold(history):
    folded = []
    for write in history:
        if folded and is_tally(write) and is_tally(folded[-1]) and folded[-1][:5] == write[:5]:
            write = write._replace(what=" ".join(sorted({*write.what.split(), *folded.pop().what.split()})))
        folded.append(write)
    return tuple(folded)


def histories(all_writes, scenario):
    real = scenario.writes
    schedulers = {w.writer.split()[0] for w in real if w.writer.startswith("kube-scheduler")}
    by_object = collections.defaultdict(list)
    for write in all_writes:
        is_event = write.key.startswith("events/")
        if scenario.partial:  # record.py keeps no Leases, and its kubelets write the least
            played, no_object = write.writer.startswith("kubelet"), re.match("masterleases/|compact_rev_key", write.key)
            if re.match("leases/|csinodes/", write.key) or (played and is_event):
                continue
            if no_object and not any(w.key.startswith("masterleases/") for w in real):
                continue
            if is_event and write.kind == "delete":
                continue
            if write.key.startswith("pods/"):  # a real kubelet has set that before anybody else
                write = write._replace(what=write.what.replace(" status.observedGeneration", ""))
            write = write._replace(txn="-" if real[0].txn == "-" else write.txn, what="-" if played or no_object else write.what)
        writer = write.writer if len(schedulers) > 1 else re.sub(r"scheduler-\d", "scheduler", write.writer)
        key = re.sub(r"\.[0-9a-f]{16}$", "", write.key)
        by_object[key, is_event and writer].append(
            write._replace(revision=0, key=mask(key), writer=mask(writer), what=mask(write.what)))
    return [tuple(history) for history in by_object.values()]


def miscounted(real, ours):
    def in_order(all_histories):
        return sorted((fold(h), len(h)) for h in all_histories)

    for (a, m), (b, n) in zip(in_order(real), in_order(ours)):
        if a == b and abs(m - n) > SLACK:
            yield f"{a[0].key} has {m} writes recorded, {n} simulated"


def disorder(all_writes, used):
    lines = [f"{w.key} {w.writer} {w.kind} {w.what}" for w in all_writes]
    for i, line in enumerate(lines):
        for effect, cause in CAUSES:
            match = re.match(effect, line)
            causes = match and [k for k, other in enumerate(lines) if re.match(cause.format(match[1]), other)]
            if causes:
                used.add(effect)
            if causes and causes[0] > i:
                yield f"{line} comes before {lines[causes[0]]}"


def compare(scenario, simulated, used):
    name, _, keys = scenario.name.partition(" ")
    simulated = [w for w in simulated if re.search(keys, w.key)]
    real, ours = histories(scenario.writes, scenario), histories(simulated, scenario)
    a, b = collections.Counter(map(fold, real)), collections.Counter(map(fold, ours))
    wrong = [f"recorded: {text}" for text in disorder(scenario.writes, set())]
    wrong += [*disorder(simulated, used), *miscounted(real, ours)]
    for side, surplus in ("recorded", a - b), ("simulated", b - a):
        for history, times in surplus.items():
            wrong += [f"only {side}, {times} x {history[0].key}"] + ["    " + " | ".join(w[2:]) for w in history]
    exact = sum((collections.Counter(real) & collections.Counter(ours)).values())
    print("FAIL" if wrong else "ok  ", f"{name}: {sum((a & b).values())} of {len(real)} histories agree, {exact} write for write; "
          f"{sum(map(len, real))} writes recorded, {sum(map(len, ours))} simulated", *("\n  " + text for text in wrong))
    return not wrong


def main(program, *paths):
    results, used = [], set()
    for path in paths:
        scenarios = writes.read(path)
        results += [compare(s, ours, used) for s, ours in zip(scenarios, simulate(program, scenarios)) if s.name]
    print("rules of order that found nothing to judge:", [effect for effect, _ in CAUSES if effect not in used] or "none")
    return not results or not all(results)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if len(sys.argv) > 2 else __doc__)
