#!/usr/bin/env python3
"""Stages scenarios of tests/conformance/clients on real etcd, and compares their outcomes with the simulator's.

Each run has a new cluster in a network namespace of its own.  Real etcdctl picks any of its endpoints, so it is made to connect to the
first one before the others.  A scenario fails if no run has the simulator's outcome.
"""

import argparse
import collections
import concurrent.futures
import fnmatch
import pathlib
import signal
import subprocess
import sys
import tempfile
import threading
import time

import hosts

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "conformance/clients"))
import scenarios

ONE_OF_EACH_KIND = [
    "keepalive/all/follower/kill", "keepalive/all/follower/pause", "keepalive/ttl10/follower/partition", "keepalive/ttl15/follower/cut",
    "keepalive/ttl15/follower/power", "holder/all/follower/power", "holder/unlock-fails", "waiter/all/follower/pause", "waiter/compacted",
    "watch/15s/follower/power", "watch/default/no-quorum", "observer/session-ends", "watch/default/leader/partition",
    "watch/default/leader/power", "watch/silent-first/cut", "holder/silent-first/cut"]
CONNECT_SECONDS = 0.7  # for etcdctl to start and open its streams


class Stage:
    """Runs the commands of a scenario, and collects what clients print under the simulator's names for them."""

    def __init__(self, cluster):
        self.cluster, self.transcript, self.clients = cluster, [], {}
        self.counts, self.lease = collections.Counter(), None
        self.endpoints = cluster.names  # of a command without --endpoints
        self.started = None  # when the latest command other than `wait` began

    def run(self, command):
        self.transcript.append((command, []))
        words = command.split()
        if words[0] == "wait":
            self.started += float(words[1])
            time.sleep(max(0, self.started - time.monotonic()))
            return
        self.started = time.monotonic()
        if words[:2] == ["set", "endpoint"]:
            self.endpoints = words[2:]
        elif not self.fault(words):
            self.request(words)

    def fault(self, words):
        cluster, verb = self.cluster, words[0]
        if verb in ("interrupt", "kill") and words[1] in self.clients:
            self.clients[words[1]].send_signal(signal.SIGINT if verb == "interrupt" else signal.SIGKILL)
        elif verb == "kill":
            for name in set(words) & set(cluster.names):
                cluster.kill(name, power="--power" in words)
        elif verb == "restart":
            for name in words[1:]:
                cluster.start(name)
        elif verb in ("pause-member", "resume-member"):
            cluster.signal(words[1], signal.SIGSTOP if verb == "pause-member" else signal.SIGCONT)
        elif verb == "partition":
            cluster.cut(words[1], cluster.names)
        elif verb == "cut":
            cluster.cut(words[1], words[2:])
        elif verb == "heal":
            cluster.heal()
        else:
            return False
        return True

    def real_words(self, words):
        """The scenarios have one lease of interest, which the simulator calls 1."""
        if words[0] == "lease" and words[2] == "1":
            return [*words[:2], self.first_lease(), *words[3:]]
        return ["--lease=" + self.first_lease() if word == "--lease=1" else word for word in words]

    def first_lease(self):
        self.lease = self.lease or self.cluster.etcdctl("lease", "list").stdout.split()[-1]
        return self.lease

    def request(self, words):
        endpoints = [word for word in words if word.startswith("--endpoints=")]
        names = endpoints[0].split("=")[1].split(",") if endpoints else self.endpoints
        arguments = self.real_words([word for word in words if word not in endpoints and word != "&"])
        letter = "w" if words[0] == "watch" else "r"
        self.counts[letter] += 1
        if letter == "w" or words[-1] == "&":
            self.start_client(letter + str(self.counts[letter]), arguments, names)
        else:
            self.transcript[-1][1].extend(self.cluster.etcdctl(*arguments, names=names).stdout.splitlines())

    def start_client(self, name, arguments, names):
        self.cluster.admit_only(names[0])
        self.clients[name] = subprocess.Popen(self.cluster.etcdctl_command(arguments, names), stdout=subprocess.PIPE,
                                              stderr=subprocess.STDOUT, encoding="utf-8")
        threading.Thread(target=self.read, args=(name,), daemon=True).start()
        time.sleep(CONNECT_SECONDS)
        self.cluster.admit_all()

    def read(self, name):
        for line in self.clients[name].stdout:
            if not line.startswith("{"):  # etcdctl's log
                self.transcript[-1][1].append("%s: %s" % (name, line.rstrip("\n")))

    def stop(self):
        for client in self.clients.values():
            client.kill()
            client.wait()


def stage(scenario, programs):
    """Returns the outcome of one run, which must have a network namespace to itself."""
    with tempfile.TemporaryDirectory(prefix="etcdscope-hosts-") as directory:
        cluster = hosts.Hosts(programs, directory, 1 if "--members=1" in scenario.commands[0] else 3)
        run = Stage(cluster)
        try:
            cluster.boot()
            for command in scenario.commands[1:]:
                run.run(command)
            return scenarios.outcome(scenario.name, run.transcript)
        finally:
            run.stop()
            cluster.stop()


def stage_in_namespace(scenario, options):
    command = ["unshare", "--net", sys.executable, "-B", __file__, "--etcd", options.etcd, "--inside", scenario.name]
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, encoding="utf-8").stdout.strip()


def compare(scenario, options):
    """Prints the outcomes, and returns whether they agree.  Some scenarios are races, so a mismatch gets two more runs."""
    simulated = scenarios.outcome(scenario.name, scenarios.simulate(options.etcdscope, scenario.commands))
    real = collections.Counter(stage_in_namespace(scenario, options) for _ in range(options.runs))
    for _ in range(2):
        if simulated not in real:
            real[stage_in_namespace(scenario, options)] += 1
    verdict = "ok" if simulated in real else "FAIL (simulator: %s)" % simulated
    print("%s\t%s\t%s" % (verdict, scenario.name, " | ".join("%dx %s" % (n, text) for text, n in real.most_common())), flush=True)
    return simulated in real


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("patterns", nargs="*", default=ONE_OF_EACH_KIND, help="names of scenarios, with wildcards")
    parser.add_argument("--etcdscope", default="build/etcdscope")
    parser.add_argument("--etcd", default="build/etcd-3.5", help="the directory of etcd and etcdctl")
    parser.add_argument("--runs", type=int, default=1)
    parser.add_argument("--clusters", type=int, default=4, help="how many run at a time")
    parser.add_argument("--inside", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    chosen = [s for s in scenarios.load() if any(fnmatch.fnmatch(s.name, pattern) for pattern in options.patterns)]
    if not chosen:
        parser.error("no scenario is named " + " or ".join(options.patterns))
    if hosts.unavailable():
        print(hosts.unavailable())
        return 77
    if options.inside:
        print(stage(chosen[0], options.etcd))
        return 0
    with concurrent.futures.ThreadPoolExecutor(options.clusters) as pool:
        agreed = sum(pool.map(lambda scenario: compare(scenario, options), chosen))
    print("%d of %d scenarios agree" % (agreed, len(chosen)))
    return 0 if agreed == len(chosen) else 1


if __name__ == "__main__":
    sys.exit(main())
