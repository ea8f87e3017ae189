#!/usr/bin/env python3
"""Types what was typed to a real kubectl 1.34.3, and compares the answers but for time and chance.

usage: replay.py ETCDSCOPE FILE [-v]    -v shows the known differences, too; ETCD_VERSION (default 3.6) selects the simulated etcd
       replay.py --record FILE          asks the kubectl of PATH and writes its answers into FILE.  record.sh
                                        calls it with a kube-apiserver that is there for this alone.

A file has one session:

    === NAME            a case; `=== NAME differs in N: WHY` one of which we miss 1 to N lines;
                        `=== NAME lacks` one that must be refused as not simulated; `batched`: a controller may fold changes into one, so rows
                        before the last may be missing; `reordered: WHY`: the same lines in another order
    + COMMAND           a step of the simulator before it, whose output does not count
    $ kubectl ...       the command, with its further lines behind `> `, then its answer and `exit N` unless that is 0

A command that ends with & goes on beside the following cases; it is compared at the end.
"""
import datetime
import difflib
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time

RANDOM = "[bcdfghjklmnpqrstvwxz2456789]{5}"
POD = r"\b([a-z]+-[4-9bcdf]{8,10})-" + RANDOM + r"\b"
AGE = r"\b(\d+[smhdy]){1,2}(?=$|\t| ago| \(x|\)\t)"
CHANCE = [
    (r"\x1b\[[0-9;]*m", ""), (r"\d{4}-\d\d-\d\dT[\d:.]+Z", "TIME"), (r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "UID"),
    (r"-" + RANDOM + r"\b", "-RANDOM"), (r"\b(?!10\.96\.0\.1\b)10(\.\d+){3}\b", "IP"), (r"\b(27401|6443)\b", "PORT"), (r"\b3[012]\d{3}\b", "NODEPORT"),
    (r'(resourceVersion\\?"?: ?\\?")\d+', r"\1N"), (r"\b[0-9a-f]{16,64}\b", "HEX"),
    (r"\b(vm|controller-manager|scheduler-\d)_UID", "HOST_UID"), (r"(?<=default-scheduler-)(vm|scheduler-\d)", "HOST"),
]
PLACEMENT = [(r"\bnode-\d", "NODE"), (r"192\.0\.2\.10\d", "NODEIP")]


def read_cases(path):
    for block in re.split(r"^=== ", path.read_text(), flags=re.M)[1:]:
        head, *lines = block[:-1].split("\n")
        at = next(i for i, line in enumerate(lines) if line.startswith("$ "))
        end = at + 1
        while end < len(lines) and lines[end].startswith("> "):
            end += 1
        name, _, note = head.partition(" ")
        yield {"name": name, "note": note, "before": [line[2:] for line in lines[:at]], "head": ["=== " + head] + lines[:end],
               "command": "\n".join(line[2:] for line in lines[at:end]), "want": lines[end:]}


def is_padded_right(lines):
    """Masks change the widths of cells, so the padding of our tables is checked by its rule."""
    for table in "\n".join(lines).split("\n\n"):
        rows = [row for row in table.split("\n") if re.search(r"\S   ", row)]
        if not rows or not rows[0].isupper():
            continue
        starts = [0] + [m.end() for m in re.finditer(r"   +", rows[0])]
        for a, b in zip(starts, starts[1:]):
            if b - a != max(6, *(len(row[a:b].rstrip()) + 3 for row in rows)):
                return False
    return True


def masked_description(text):
    """Its padding counts as it is, but in the table of Events, where ages change the widths."""
    text = re.sub(r"\w{3}, \d\d \w{3} \d{4} [\d:]{8} \+0000", "DATE", text)
    text = re.sub(r"(%\) +)\w+$", r"\1AGE", text, flags=re.M)
    text = re.sub(r"(Resource Version: +)\d+", r"\1N", text)
    return re.sub(r"(?<=^Events:\n)(  .*\n?)+", lambda rows: re.sub(AGE, "AGE", re.sub(r"(?<=\S)  +", "\t", rows[0])), text, flags=re.M)


def masked(lines, case):
    describes = case["command"].startswith("kubectl describe")
    text = "\n".join(lines)
    text = masked_description(text) if describes else re.sub(r"(?<=\S)   +", "\t", text)
    of_pods = re.search(POD, text)
    for pattern, mask in CHANCE + (PLACEMENT if of_pods else []) + ([] if describes or case["name"] == "age-rule" else [(AGE, "AGE")]):
        text = re.sub(pattern, mask, text, flags=re.M)
    lines = text.rstrip("\n").split("\n")
    if case["command"].endswith("&"):  # timing decides how often a row comes, and how those of different objects mix
        rows = [line for line in dict.fromkeys(lines) if line not in ("", "exit 1")]  # the real one was ended by Ctrl-C
        return sorted(rows, key=lambda row: re.findall(r"(?:^|\t)([a-z]\S*)\t", row)[:1])
    if "rollout status" in case["command"]:  # and how far a rollout is when kubectl begins to look
        return lines[-2 if lines[-1] == "exit 1" else -1:]
    by_name = iter(sorted(line for line in lines if "-RANDOM\t" in line))  # random names decide the order of their rows
    return [next(by_name) if "-RANDOM\t" in line else line for line in lines]


class Simulator:
    def __init__(self, program):
        self.process = subprocess.Popen([program, "run", "--members=1", "-"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.late, self.pods = {}, {}
        assert not self.type("set etcd " + os.environ.get("ETCD_VERSION", "3.6"))

    def type(self, command):
        self.process.stdin.write(command + "\nshow exit\n")
        self.process.stdin.flush()
        lines = []
        for line in self.process.stdout:
            if end := re.fullmatch(r"(.*)exit status (\d+).*\n", line):
                return lines + [end[1]] * bool(end[1]) + ["exit " + end[2]] * (end[2] != "0")
            if late := re.fullmatch(r"r(\d+): ?(.*)\n", line):
                self.late.setdefault(int(late[1]), []).append(late[2])
            elif not line.startswith("note: "):  # advisory notes are etcdscope's own
                lines.append(line[:-1])
        sys.exit("the program has ended at: " + command)

    def start(self, command):
        """Returns the list that gets the lines of a command in the background: its number follows that of a probe."""
        self.type("get probe -w json &")
        lines = self.late[max(self.late) + 1] = []
        self.type(command)
        return lines

    def our_pod(self, real):
        if real[0] not in self.pods:
            ours = [line[4:] for line in self.type("kubectl get pods -A -o name") if line[4:].startswith(real[1])]
            self.pods[real[0]] = next((name for name in ours if name not in self.pods.values()), real[0])
        return self.pods[real[0]]

    def now(self):
        line = self.type("kubectl create cm now --dry-run=server -o jsonpath={.metadata.creationTimestamp}")[0]
        return datetime.datetime.strptime(line, "%Y-%m-%dT%H:%M:%SZ")

    def set_pod_states(self, case):
        """The pods of the case, with the statuses that were set by hand in the real cluster."""
        for pod in map(json.loads, open("pod-states.jsonl")):
            if any(line.startswith(pod["name"] + " ") for line in case["want"]):
                manifest = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": pod["name"]}, "spec": pod["spec"]}
                status = re.sub(r"\d{4}(-\d\d-\d\dT)", r"2020\1", json.dumps({"status": pod.get("status") or {}}))
                self.type(f"kubectl create -n states -f -\n{json.dumps(manifest)}\nend")
                self.type(f"kubectl patch pod {pod['name']} -n states --subresource=status -p '{status}'")

    def set_ages(self, case):
        """ConfigMaps that are as old as their names say, written past the API server as in the real cluster."""
        before = self.now()
        while (now := self.now()) == before:
            pass
        for name, seconds in re.findall(r"^((?:s|future)(\d+))", "\n".join(case["want"]), re.M) + [("kube-root-ca.crt", 6)]:
            made = now + datetime.timedelta(seconds=int(seconds) * (1 if "future" in name else -1))
            value = {"apiVersion": "v1", "kind": "ConfigMap", "data": {"ca.crt": ""} if "." in name else {},
                     "metadata": {"name": name, "namespace": "age", "creationTimestamp": made.isoformat() + "Z"}}
            self.type(f"put /registry/configmaps/age/{name} '{json.dumps(value)}'")

    def set_old_manifest(self, _):
        """old.yaml is an earlier state of the very object: it has its uid and its time of creation."""
        text = pathlib.Path("old.yaml").read_text()
        for field in "uid", "creationTimestamp":
            ours = self.type(f"kubectl get cm conf -n shop -o jsonpath={{.metadata.{field}}}")[0]
            text = re.sub(field + ": .*", f'{field}: "{ours}"', text)
        pathlib.Path("old.yaml").write_text(text)

    def run(self, case):
        for step in case["before"]:
            if step in ("set_pod_states", "set_ages", "set_old_manifest"):
                getattr(self, step)(case)
            else:
                self.type(re.sub(POD, self.our_pod, step))
        command = case["command"] if case["note"] == "lacks" else re.sub(POD, self.our_pod, case["command"])
        return self.start(command) if command.endswith("&") else self.type(command)


def verdict(case, have):
    want, got = masked(case["want"], case), masked(have, case)
    if "reordered:" in case["note"]:
        want, got = sorted(want), sorted(got)
    equal = want == got and (case["command"].endswith("&") or is_padded_right(have))
    difference = list(difflib.unified_diff(want, got, n=0, lineterm=""))[2:]
    changed = sum(line[0] == "-" for line in difference)
    if case["note"] == "lacks":
        result = "not simulated" if "is not simulated" in "".join(have) else "FAILED"
    elif case["note"] == "batched":
        result = "equal but for batching" if set(got) <= set(want) and set(masked(case["want"][-2:], case)[-1:]) <= set(got) else "FAILED"
    elif case["note"].startswith("reordered"):
        result = "equal but for their order" if got == want else "FAILED"
    elif case["note"]:
        result = "known to differ" if 0 < changed <= int(case["note"].split()[2][:-1]) else "FAILED"
    else:
        result = "equal" if equal else "FAILED"
    if result == "FAILED" or (result == "known to differ" and "-v" in sys.argv):
        print("===", case["name"], case["note"], "\n$", case["command"])
        print(*difference, sep="\n")
    return result


def ask_real(command):
    """Runs a command.  Returns a function that gives its answer, and that first ends a command with &."""
    real = subprocess.Popen(["sh", "-c", "exec " + command[:-1] if command.endswith("&") else command],
                            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    def answer():
        return real.communicate()[0].splitlines() + [f"exit {real.returncode}"] * (real.returncode > 0)

    if command.endswith("&"):
        time.sleep(2)  # for its first list
        return lambda: real.terminate() or answer()
    lines = answer()
    return lambda: lines


def record(path):
    answers = []
    for case in read_cases(path):
        time.sleep(sum(int(step[5:]) for step in case["before"] if step.startswith("wait ")))
        answers.append((case["head"], ask_real(case["command"])))
    lines = [path.read_text().split("=== ")[0][:-1]] + [line for head, answer in answers for line in head + answer()]
    path.write_text("\n".join(lines) + "\n")


def enter_files(folder):
    shutil.copytree(pathlib.Path(__file__).parent / "files", folder, dirs_exist_ok=True)
    os.chdir(folder)
    pathlib.Path("big.txt").write_text("x" * 1048577)
    pathlib.Path("most.txt").write_text("x" * 1048576)
    for name, size in ("large", 262144), ("huge", 3200000):
        pathlib.Path(name + ".yaml").write_text(f"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {name}\ndata:\n  a: {'x' * size}\n")


def main():
    program, path = os.path.abspath(sys.argv[1]), pathlib.Path(sys.argv[2]).resolve()
    with tempfile.TemporaryDirectory() as folder:
        enter_files(folder)
        if sys.argv[1] == "--record":
            return record(path)
        simulator = Simulator(program)
        answers = [(case, simulator.run(case)) for case in read_cases(path)]
        simulator.process.communicate()
    results = [verdict(case, have) for case, have in answers]
    print(f"{path.name}:", ", ".join(f"{results.count(r)} {r}" for r in sorted(set(results))))
    return "FAILED" in results or simulator.process.returncode


sys.exit(main())
