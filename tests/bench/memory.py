#!/usr/bin/env python3
"""Memory must follow live data.  Prints each figure with its goal, and fails if one is missed.

usage: memory.py serve [PUTS]   default `serve` under h2load, beside real etcd (default: 2000000 puts)
       memory.py large [PUTS]   `serve` with one key of 256 KiB (default: 4000 puts)
       memory.py kube [HOURS]   an idle Kubernetes at the prompt (default: 168 hours)
"""

import contextlib
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../live/serve"))
from real_member import RealCluster
from served import ETCDSCOPE, Server, need_serve, read, skip
from wire import Connection, framed

KEYS = 10
VALUE = "v" * 1024
PUTS_PER_COMPACTION = 10000
REAL_CLUSTER_PUTS = 30000


def meets(name, value, least=0, most=float("inf")):
    good = least <= value <= most
    goal = f"at least {least}" if least else f"at most {most}"
    print(f"{name}: {value:.2f} ({goal}){'' if good else ' MISSED'}", flush=True)
    return good


def status_mib(pid, field):
    return int(re.search(field + r":\s*(\d+)", read(f"/proc/{pid}/status")).group(1)) / 1024


def call(port, method, message):
    with contextlib.closing(Connection(port)) as connection:
        return connection.call(method, message)


def revision(port):
    return call(port, "Maintenance/Status", {})[1, 3]


def is_leader(port):
    status = call(port, "Maintenance/Status", {})
    return status[4] == status[1, 2]


class Load:
    """One h2load for each key, with ten requests in flight each."""

    def __init__(self, port):
        self.port, self.puts, self.seconds, self.slowest_ms = port, 0, 0, 0

    def start_client(self, key):
        with open(f"put{key}", "wb") as body:
            body.write(framed({1: f"key{key}", 2: VALUE}))
        return subprocess.Popen(
            ["h2load", "-m10", f"-n{PUTS_PER_COMPACTION // KEYS}", "-d", f"put{key}", "-H", "content-type: application/grpc",
             "-H", "te: trailers", f"http://127.0.0.1:{self.port}/etcdserverpb.KV/Put"], stdout=subprocess.PIPE, text=True)

    def put_and_compact(self):
        expected = revision(self.port) + PUTS_PER_COMPACTION
        for client in [self.start_client(key) for key in range(KEYS)]:
            number, unit = re.search(r"time for request: +\S+ +([\d.]+)(\w+)", client.communicate()[0]).groups()
            self.slowest_ms = max(self.slowest_ms, float(number) * {"us": 0.001, "ms": 1, "s": 1000}[unit])
        assert revision(self.port) == expected, "some puts failed"
        begin = time.monotonic()
        call(self.port, "KV/Compact", {1: expected})
        self.slowest_ms = max(self.slowest_ms, (time.monotonic() - begin) * 1000)

    def run_to(self, puts):
        begin = time.monotonic()
        while self.puts < puts:
            self.put_and_compact()
            self.puts += PUTS_PER_COMPACTION
        self.seconds += time.monotonic() - begin
        return self

    def rate(self):
        return self.puts / self.seconds


@contextlib.contextmanager
def served(*options):
    with tempfile.TemporaryDirectory(dir=".") as directory:
        server = Server(os.path.abspath(directory), *options)
        try:
            yield server
        finally:
            server.kill()


def run_real(members, puts):
    """Returns the puts a second, and the first member's peak in MiB."""
    with tempfile.TemporaryDirectory(dir=".") as directory:
        cluster = RealCluster(directory, members)
        try:
            cluster.wait()
            load = Load(next(filter(is_leader, cluster.ports))).run_to(puts)
            return load.rate(), status_mib(cluster.processes[0].pid, "VmHWM")
        finally:
            cluster.kill()


def peak_after(server, load, puts):
    """Resident memory rises and falls with the Raft log, so peaks are compared."""
    load.run_to(puts)
    now, peak = (status_mib(server.process.pid, field) for field in ("VmRSS", "VmHWM"))
    print(f"serve after {puts} puts: {now:.0f} MiB, peak {peak:.0f} MiB, {server.cpu_seconds():.1f} CPU s", flush=True)
    return peak


def serve(puts=2000000):
    need_serve()
    if not shutil.which("h2load"):
        skip("h2load is not installed (Debian: nghttp2-client)")
    with served() as server:
        load = Load(server.ports[0])
        early = peak_after(server, load, puts // 5)
        checked = server.cpu_seconds()
        late = peak_after(server, load, puts)
    with served("--check=off") as server:
        Load(server.ports[0]).run_to(puts // 5)
        unchecked = server.cpu_seconds()
    real_peak, real_rate = run_real(1, puts // 5)[1], run_real(3, REAL_CLUSTER_PUTS)[0]
    print(f"a real member: peak {real_peak:.0f} MiB; puts a second: {load.rate():.0f}, a real cluster {real_rate:.0f}")
    return [meets("peak, relative to that after a fifth of the puts", late / early, most=1.1),
            meets("peak, relative to a real member's", late / real_peak, most=1.5),
            meets("throughput, relative to a real cluster's", load.rate() / real_rate, least=3),
            meets("slowest request in ms", load.slowest_ms, most=100),
            meets("CPU time, relative to --check=off", checked / unchecked, most=1.5)]


def large(puts=4000):
    """One live key, a short Raft log and frequent compactions: only bounded history may hold old values."""
    need_serve()
    with open("start.scope", "w") as script:
        script.write("set snapshot-count 50\nset snapshot-catchup-entries 50\n")
    with served(os.path.abspath("start.scope")) as server:
        port = server.ports[0]
        with contextlib.closing(Connection(port)) as connection:
            for count in range(1, puts + 1):
                connection.call("KV/Put", {1: "key", 2: "v" * (256 << 10)})
                if count % 50 == 0:
                    connection.call("KV/Compact", {1: count + 1})
        assert revision(port) == puts + 1, "some puts failed"
        return [meets("peak in MiB with values of 256 KiB", status_mib(server.process.pid, "VmHWM"), most=350)]


def kube(hours=168):
    lines = ["kube on", f"wait {hours}h", "put /a before", "wait 1m", "put /a after", "back 2", "get /a", "kubectl get nodes"]
    child = subprocess.Popen([ETCDSCOPE, "repl"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
                             env=dict(os.environ, XDG_STATE_HOME=os.getcwd(), XDG_CONFIG_HOME=os.getcwd()))
    with child.stdin:
        child.stdin.write("\n".join(lines) + "\n")
    output = child.stdout.read()
    _, status, usage = os.wait4(child.pid, 0)
    assert status == 0 and "/a\nbefore\n" in output and output.count(" Ready ") == 3 and "Error" not in output, output
    print(f"{hours} hours of Kubernetes: {usage.ru_utime + usage.ru_stime:.0f} CPU s")
    return [meets("peak in MiB", usage.ru_maxrss / 1024, most=200)]


def main(name, *size):
    with tempfile.TemporaryDirectory(prefix="etcdscope-memory-") as directory:
        os.chdir(directory)
        return not all({"serve": serve, "large": large, "kube": kube}[name](*map(int, size)))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
