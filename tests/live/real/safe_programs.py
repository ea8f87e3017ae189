#!/usr/bin/env python3
"""Lets a real cluster judge the exercises' search and whatif.

Each safe exercise's reference solution, and wrong programs that the search rejects, run through etcdctl with a short timeout.
A trial has the rival before one of the program's requests, and one fault or none.  The reference must hold in all trials,
and each wrong program must fail in some.  Then the three outcomes that whatif shows for a put are staged.

usage: safe_programs.py --etcdscope=PROGRAM --etcd=DIRECTORY [--rounds=N]
"""

from __future__ import annotations

import argparse
import base64
import glob
import itertools
import json
import os
import re
import shlex
import signal
import subprocess
import sys
import time

import cluster

TIMEOUT = "--command-timeout=300ms"
STARTS_MAX = 8
CONTENDED_WRITES = 4
FOLLOWERS = ("S2", "S3")
NOT_STAGED = ("a fault after a chosen event, which real members give no control of; a power failure; a cut between client and member; "
              "the expiry of fenced-write's lease, which is revoked instead")


def text(encoded: str) -> str:
    return base64.b64decode(encoded).decode()


class Client:
    """etcdctl on the real cluster, whose leader is S1."""

    def __init__(self, real: cluster.Cluster) -> None:
        self.real = real

    def start(self, words: list[str], member: str = "S1") -> subprocess.Popen[str]:
        """A one-line txn becomes etcdctl's three parts on standard input."""
        parts: dict[str, list[str]] = {"if": [], "then": [], "else": []}
        if words[0] == "txn":
            part = "if"
            for word in words[1:]:
                if word in parts:
                    part = word
                elif not word.startswith("--"):
                    parts[part].append(word)
            words = ["txn"] + [word for word in words if word.startswith("--")]
        process = self.real.spawn(["etcdctl", "-w", "json", f"--endpoints=127.0.0.1:{self.real.port[member]}", *words], env=self.real.env,
                                  stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        if words[0] == "txn":
            process.stdin.write("".join("".join(line + "\n" for line in lines) + "\n" for lines in parts.values()))
            process.stdin.flush()
        return process

    @staticmethod
    def finish(process: subprocess.Popen[str]) -> dict | None:
        """The response; None after an error."""
        out = process.communicate()[0]
        return json.loads(out) if process.returncode == 0 else None

    def must(self, line: str, member: str = "S1") -> dict:
        response = self.finish(self.start(shlex.split(line), member))
        if response is None:
            raise RuntimeError(f"{line} fails on the real cluster")
        return response

    def value(self, key: str, member: str = "S1") -> str:
        kvs = self.must(f"get {key}", member).get("kvs")
        return text(kvs[0]["value"]) if kvs else ""

    def signal_followers(self, number: int) -> None:
        for name in FOLLOWERS:
            self.real.signal(name, number)


# --- the exercises: set-up, rival and goal, written independently of the simulator's conditions

class Exercise:
    faults = ("none", "stall", "late")

    def __init__(self, client: Client) -> None:
        self.client = client

    def adapt(self, line: str) -> str:
        return line

    def rival(self) -> None:
        raise NotImplementedError

    def holds(self, seen: list[str]) -> bool:
        """`seen` has the keys that the program's gets and watches returned."""
        raise NotImplementedError


class Counter(Exercise):
    faults = ("none", "contend")  # it is not meant to survive an error

    def __init__(self, client: Client) -> None:
        super().__init__(client)
        client.must("put /n 5")
        self.turns = 0

    def rival(self) -> None:
        self.turns += 1
        self.client.must(f"put /n {int(self.client.value('/n')) + 1}")

    def holds(self, seen: list[str]) -> bool:
        return self.client.value("/n") == str(5 + self.turns + 1)


class ExactlyOnce(Counter):
    faults = Exercise.faults + ("deaf", "contend")


class ListThenWatch(Exercise):
    faults = ("none",)  # its program does not write

    def __init__(self, client: Client) -> None:
        super().__init__(client)
        client.must("txn then 'put /jobs/a new' 'put /jobs-old x' 'put /jobs0 x'")

    def rival(self) -> None:
        self.client.must("txn then 'put /jobs/ new' 'put /jobs/~~~ new' 'put /jobs-old y' 'put /jobs0 y'")

    def holds(self, seen: list[str]) -> bool:
        return sorted(seen) == ["/jobs/", "/jobs/a", "/jobs/~~~"]


class FencedWrite(Exercise):
    def __init__(self, client: Client) -> None:
        super().__init__(client)
        self.lease = f"{client.must('lease grant 600')['ID']:x}"
        self.revision = client.must(f"put /lock worker --lease={self.lease}")["header"]["revision"]

    def adapt(self, line: str) -> str:
        """The exercise's lock has create_revision 2."""
        return re.sub(r"\b2\b", str(self.revision), line)

    def rival(self) -> None:
        self.client.must(f"lease revoke {self.lease}")
        self.client.must("txn then 'put /lock worker' 'put /report from-B'")

    def holds(self, seen: list[str]) -> bool:
        return self.client.value("/report") == "from-B"


class Claim(Exercise):
    faults = Exercise.faults + ("lag",)

    def rival(self) -> None:
        self.client.must("""txn if 'create("/owner") = "0"' then 'put /owner B'""")

    def holds(self, seen: list[str]) -> bool:
        return (self.client.value("/owner"), self.client.value("/started")) in (("A", "yes"), ("B", ""))


# The wrong programs are files of tests/golden/exercises/attempts.
EXERCISES = {"04-counter": (Counter, "ae"), "08-list-then-watch": (ListThenWatch, "acdg"), "13-fenced-write": (FencedWrite, "b"),
             "19-claim": (Claim, "ad"), "20-exactly-once": (ExactlyOnce, "cef")}


# --- a program, as etcdscope-exercises(7) defines it

def expand(word: str, variables: dict[str, str]) -> str:
    word = re.sub(r"\$\(\((\w+)\+(\d+)\)\)", lambda m: str(int(variables.get(m[1]) or 0) + int(m[2])), word)
    return re.sub(r"\$(\w+)", lambda m: variables.get(m[1], ""), word)


def take_response(variables: dict[str, str], command: str, response: dict) -> list[str]:
    """Sets the variables, and returns the keys that were read."""
    variables["REV"] = str(response["header"]["revision"])
    reads = [response] if command == "get" else []
    if command == "txn":
        variables["TXN"] = "SUCCESS" if response.get("succeeded") else "FAILURE"
        reads = [inner for op in response.get("responses", []) for kind, inner in op["Response"].items() if "range" in kind.lower()]
    if not reads:
        return []
    kvs = reads[0].get("kvs", [])
    first = kvs[0] if kvs else {}
    variables.update(VALUE=text(first.get("value", "")), MOD=str(first.get("mod_revision", 0)),
                     CREATE=str(first.get("create_revision", 0)), VERSION=str(first.get("version", 0)))
    return [text(kv["key"]) for kv in kvs]


class Trial:
    """One run of a program.  The faults:

    stall   The followers stop before the first write, until the next request waits for them.
    late    The first write goes through S3, whose links stall until the next request has its response.
    lag     S3 is cut off, and serves the serializable reads.
    deaf    S3 forwards the first write, receives nothing from then on, and serves the serializable reads.
    contend The rival runs before each of the first CONTENDED_WRITES writes.
    """

    def __init__(self, client: Client, exercise: Exercise, rival_before: int, fault: str) -> None:
        self.client, self.exercise, self.rival_before, self.fault = client, exercise, rival_before, fault
        self.requests = self.writes = 0
        self.is_stalled = self.is_late = False
        self.watch: subprocess.Popen[str] | None = None
        self.seen: list[str] = []

    def resume(self) -> None:
        self.client.signal_followers(signal.SIGCONT)
        self.is_stalled = False
        if self.is_late:
            self.is_late = False
            self.client.real.fault(["heal"])
            self.client.must("put /barrier x", "S3")  # it follows the late write

    def run_rival(self) -> None:
        self.resume()
        self.client.must("put /barrier x")  # a rival's line is atomic, so a late write must land before it
        self.exercise.rival()

    def send(self, words: list[str]) -> dict | None:
        if self.requests == self.rival_before:
            self.run_rival()
        self.requests += 1
        self.writes += words[0] != "get"
        if self.fault == "contend" and words[0] != "get" and self.writes <= CONTENDED_WRITES:
            self.run_rival()
        if self.fault == "deaf" and words[0] != "get":
            self.fault, self.client.real.relay.deaf = "lag", {"S3"}
            return self.client.finish(self.client.start(words + [TIMEOUT], "S3"))
        if self.fault == "stall" and words[0] != "get":
            self.fault, self.is_stalled = "none", True
            self.client.signal_followers(signal.SIGSTOP)
            return self.client.finish(self.client.start(words + [TIMEOUT]))
        if self.fault == "late" and words[0] != "get":
            self.fault, self.is_late = "none", True
            self.client.real.fault(["partition", "S3"])
            return self.client.finish(self.client.start(words + [TIMEOUT], "S3"))
        process = self.client.start(words, "S3" if self.fault == "lag" and "--consistency=s" in words else "S1")
        if self.is_stalled:
            cluster.until_it_waits(process)
            self.resume()
        response = self.client.finish(process)
        self.resume()
        return response

    def start_watch(self, words: list[str]) -> None:
        if self.requests == self.rival_before:
            self.run_rival()
        self.requests += 1
        self.watch = self.client.start(words)
        while not self.client.real.watchers(["S1"]):
            time.sleep(0.02)

    def end_watch(self, watch: subprocess.Popen[str]) -> None:
        """Reads its events up to those of a last key."""
        self.client.must("put /jobs/~ last")
        assert watch.stdout
        while "/jobs/~" not in self.seen:
            self.seen += [text(event["kv"]["key"]) for event in json.loads(watch.stdout.readline())["Events"]]
        self.seen.remove("/jobs/~")
        watch.terminate()
        watch.communicate()
        while self.client.real.watchers(["S1"]):
            time.sleep(0.02)

    def run_once(self, program: list[str]) -> bool:
        """False: the program starts again."""
        variables: dict[str, str] = {}
        for line in program:
            if assignment := re.fullmatch(r"(\w+)=(\S*)", line):
                variables[assignment[1]] = expand(assignment[2], variables)
                continue
            words = [expand(word, variables) for word in shlex.split(self.exercise.adapt(line))]
            if words[0] in ("retry", "stop"):
                if {"=": words[2] == words[4], "!=": words[2] != words[4]}[words[3]]:
                    return words[0] == "stop"
            elif words[0] == "watch":
                self.start_watch(words)
            elif (response := self.send(words)) is None:
                return False
            else:
                self.seen += take_response(variables, words[0], response)
        return True

    def holds(self, program: list[str]) -> bool:
        if self.fault == "lag":
            self.client.real.fault(["partition", "S3"])
        finished = any(self.run_once(program) for _ in range(STARTS_MAX))
        if self.requests <= self.rival_before:
            self.run_rival()
        self.resume()
        self.client.real.fault(["heal"])
        self.client.real.relay.deaf = set()
        if self.watch:
            self.end_watch(self.watch)
        return finished and self.exercise.holds(self.seen)


def count_failures(client: Client, kind: type[Exercise], path: str, rounds: int) -> tuple[list[str], int]:
    """Returns the fault of each trial that fails, and the number of trials."""
    with open(path) as file:
        program = [line for line in file.read().splitlines() if line and not line.startswith(("#", "exercise"))]
    trials = list(itertools.product(range(rounds), (0, 1, 2, STARTS_MAX), kind.faults))
    failures = []
    for _, rival_before, fault in trials:
        client.real.wait()
        client.must("del / --prefix")
        client.must("get /", "S3")  # it has caught up
        if not Trial(client, kind(client), rival_before, fault).holds(program):
            failures.append(fault)
    return failures, len(trials)


def judge_programs(client: Client, etcdscope: str, rounds: int) -> bool:
    safe = {os.path.basename(path)[:-len(".scope")] for path in glob.glob("demos/exercises/*.scope")
            if re.search(r"^#! exercise \S+ safe$", open(path).read(), re.M)}
    agrees = safe == EXERCISES.keys()
    if not agrees:
        print(f"FAIL: the safe exercises are {sorted(safe)}")
    for name, (kind, wrong) in EXERCISES.items():
        paths = [f"demos/exercises/solutions/{name}.scope"] + [f"tests/golden/exercises/attempts/{name}-{letter}.scope" for letter in wrong]
        for path in paths:
            report = subprocess.run([etcdscope, "run", "--grade=json", path], capture_output=True, text=True).stdout
            verdict = json.loads(report)[0]["verdict"]
            failures, trials = count_failures(client, kind, path, rounds)
            is_right = (verdict, bool(failures)) == (("pass", False) if path == paths[0] else ("fail", True))
            agrees &= is_right
            print(f"{'ok  ' if is_right else 'FAIL'} {path}: the search says {verdict}; real etcd fails {len(failures)} of {trials} trials",
                  *sorted(set(failures)), flush=True)
    return agrees


# --- the outcomes of a put

def stage_put(client: Client, fault: str) -> tuple[str, str]:
    client.real.wait()
    client.must("put k old")
    if fault == "stall":
        client.signal_followers(signal.SIGSTOP)
    elif fault == "partition":
        client.real.fault(["partition", "S1"])
    response = client.finish(client.start(["put", "k", "new"] + [TIMEOUT] * (fault != "none")))
    client.signal_followers(signal.SIGCONT)
    for _ in range(STARTS_MAX):  # until a leader has committed a later entry
        if client.finish(client.start(["put", "/barrier", "x"], "S2")):
            break
    client.real.fault(["heal"])
    return "ok" if response else "error", "stored" if client.value("k", "S2") == "new" else "lost"


def judge_put(client: Client, etcdscope: str) -> bool:
    table = subprocess.run([etcdscope, "run", "-"], input="set etcd 3.4\nwhatif -w json put k new\n", capture_output=True, text=True, check=True).stdout
    simulated = {(run["response"], run["effect"]) for run in json.loads(table)}
    staged = {fault: stage_put(client, fault) for fault in ("none", "stall", "partition")}
    agrees = set(staged.values()) == simulated
    print(f"{'ok  ' if agrees else 'FAIL'} put: whatif has {sorted(simulated)}; real etcd gives {staged}")
    return agrees


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--etcdscope", required=True)
    parser.add_argument("--etcd", required=True)
    parser.add_argument("--rounds", type=int, default=3)
    args = parser.parse_args()
    os.environ["PATH"] = os.path.abspath(args.etcd) + os.pathsep + os.environ["PATH"]
    for ending in signal.SIGTERM, signal.SIGINT, signal.SIGHUP:
        signal.signal(ending, cluster.stop_all)
    real = cluster.Cluster(["--election-timeout=3000"], relayed=True)  # a stall must not cause an election
    try:
        client = Client(real.wait())
        results = [judge_programs(client, args.etcdscope, args.rounds), judge_put(client, args.etcdscope)]
    finally:
        real.stop()
    print("not staged:", NOT_STAGED)
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
