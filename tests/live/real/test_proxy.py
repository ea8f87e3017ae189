#!/usr/bin/env python3
"""Runs random scripts through a real `etcd grpc-proxy` and the simulated one, and prints each difference.

The scripts avoid the two flaws of the real cache that etcdscope-topologies(7) names: they make no
serializable read with an open end, and none of the present after a compaction through the proxy.
"""

import argparse
import os
import random
import re
import subprocess
import sys

sys.dont_write_bytecode = True
import real
import scope
from member import Member, Run
from realetcd import free_port, start_etcd, until, urlopen
from scope import Command

THROUGH_PROXY = " --endpoints=P1"
KEYS = ["/a", "/a", "/a/1", "/b"]
COMMANDS_PER_SCRIPT = 24


class Script:
    """Few keys and repeated reads, so that the cache is hit."""

    def __init__(self, seed):
        self.random = random.Random(seed)
        self.namespace = self.pick("", "", "/team")
        self.writes = self.leases = 0
        self.compacted = False
        self.reads = [self.new_read() for _ in range(2)]
        weights = {self.get: 12, self.write_at_member: 6, self.write: 3, self.txn: 2, self.watch: 2, self.lease: 2, self.other: 2}
        self.commands = [make() for make in self.random.choices(list(weights), list(weights.values()), k=COMMANDS_PER_SCRIPT)]

    def pick(self, *choices):
        return self.random.choice(choices)

    def revision(self):
        return self.random.randint(1, self.writes + 1)

    def key_range(self):
        return self.pick(*KEYS) + self.pick("", "", " --prefix", " /c")

    def new_read(self):
        return "get " + self.key_range() + self.pick("", "", "", " --keys-only", " --limit=1", " --order=DESCEND", f" --rev={self.revision()}")

    def operation(self, prefix=""):
        self.writes += 1
        put = f"put {prefix}{self.pick(*KEYS)} v{self.writes}"
        return self.pick(put, put, put, f"del {prefix}{self.pick(*KEYS)}" + self.pick("", " --prefix")) + self.pick("", " --prev-kv")

    def get(self):
        if self.random.random() < 0.15:
            self.reads.append(self.new_read())
        read = self.pick(*self.reads)
        if self.random.random() < 0.8 and ("--rev" in read or not self.compacted):
            read += " --consistency=s"
        return Command(read + " -w json" + THROUGH_PROXY)

    def write_at_member(self):
        return Command(self.operation(self.pick(self.namespace, self.namespace, "")))

    def write(self):
        return Command(self.operation() + THROUGH_PROXY)

    def branch(self):
        # A read at a revision inside a writing transaction can crash etcd.
        operations = [self.operation(), re.sub(r" --rev=\d+", "", self.pick(*self.reads))]
        return self.random.sample(operations, self.pick(1, 2))

    def txn(self):
        compare = f'version("{self.pick(*KEYS)}") {self.pick("=", ">")} "0"'
        return Command("txn" + THROUGH_PROXY, [compare, "", *self.branch(), "", *self.branch()])

    def watch(self):
        return Command("watch /a" + self.pick("", " --prefix") + self.pick("", " --prev-kv", f" --rev={self.revision()}") + THROUGH_PROXY)

    def lease(self):
        if not self.leases:
            self.leases += 1
            return Command("lease grant 600" + THROUGH_PROXY)
        return Command(self.pick(f"put {self.pick(*KEYS)} leased --lease=1", "lease revoke 1", "lease timetolive 1 --keys",
                                 "lease keep-alive 1 --once", "lease list") + THROUGH_PROXY)

    def other(self):
        compact = f"compact {self.revision()}"
        line = self.pick(compact, compact + THROUGH_PROXY, "get /a --from-key" + THROUGH_PROXY, "get '' --prefix" + THROUGH_PROXY,
                         "get '' --prefix", "put '' x" + THROUGH_PROXY)
        self.compacted |= line == compact + THROUGH_PROXY
        return Command(line)


class ProxiedMember(Member):
    """A member with a proxy in front of it."""

    proxy = None

    def start_proxy(self, namespace):
        port = free_port(23790, 30000)
        self.address = f"127.0.0.1:{port}"
        self.proxy = start_etcd(["grpc-proxy", "start", "--endpoints=" + self.endpoint, "--listen-addr=" + self.address,
                                 "--advertise-client-url=" + self.address, "--namespace=" + namespace], cwd=self.dir)
        until(self.proxy_serves, "the proxy to serve a read")

    def proxy_serves(self):
        """The proxy listens before it has reached the member.  No script reads this key from its cache."""
        assert self.proxy.poll() is None, "the proxy has exited"
        environment = dict(self.env, ETCDCTL_ENDPOINTS=self.address)
        return subprocess.run(["etcdctl", "get", "ready"], env=environment, capture_output=True).returncode == 0

    def spawn(self, argv, env, **options):
        """Starts a watch.  etcdctl rejects --endpoints beside the variable."""
        return subprocess.Popen(argv, env={k: v for k, v in env.items() if k != "ETCDCTL_ENDPOINTS"}, **options)

    def metric(self, name):
        """A shared watch adds no watcher at the member; the proxy's response shows that it exists."""
        if name != "watcher_total":
            return super().metric(name)
        with urlopen(f"http://{self.address}/metrics", timeout=60) as page:
            sent = re.search(r'^grpc_server_msg_sent_total{grpc_method="Watch".* (\d+)$', page.read().decode(), re.M)
        return int(sent.group(1)) if sent else 0

    def stop(self):
        if self.proxy:
            self.proxy.kill()
            self.proxy.wait()
        super().stop()


def simulate(script, version):
    """Returns the output lines of each command."""
    setup = [Command("set etcd " + version), Command("grpc-proxy start --namespace=" + script.namespace)]
    transcript = subprocess.check_output([os.environ.get("ETCDSCOPE", "build/etcdscope"), "run", "--members=1", "--transcript", "-"],
                                         input=scope.write(setup + script.commands), text=True)
    return [command.output for command in scope.read(transcript)[len(setup):]]


def first_difference(script, version):
    """Returns (index, simulated lines, real lines), or None."""
    simulated = simulate(script, version)
    member = ProxiedMember()
    run = Run(member)
    try:
        member.wait().start_proxy(script.namespace)
        for i, command in enumerate(script.commands):
            events = sum(bool(re.match(r"w\d+: ", line)) for line in simulated[i])
            observed = run.one(Command(command.line.replace("P1", member.address), command.block), events)
            if not real.same(simulated[i], observed, run, command):
                return i, simulated[i], observed
        return None
    finally:
        run.close()
        member.stop()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--scripts", type=int, default=3)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--etcd", default="3.4", help="the version in build/etcd-VERSION")
    args = parser.parse_args()
    os.environ["PATH"] = os.path.abspath("build/etcd-" + args.etcd) + os.pathsep + os.environ["PATH"]
    differing = 0
    for seed in range(args.seed, args.seed + args.scripts):
        script = Script(seed)
        difference = first_difference(script, args.etcd)
        if difference:
            differing += 1
            real.show(f"seed {seed}, namespace '{script.namespace}'", script.commands, difference)
    print(f"{args.scripts - differing} of {args.scripts} scripts equal etcd {args.etcd}'s proxy")
    return bool(differing)


if __name__ == "__main__":
    sys.exit(main())
