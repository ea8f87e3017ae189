"""Times one failover test on `etcdscope serve -- COMMAND` and on three real members.

usage: failover.py [RUNS]

Each run starts three members, writes a key, kills the leader, waits for a new one, writes again, and stops the cluster.
The real members have etcd's default timeouts.  They are polled over HTTP and killed at the end, so no client program or shutdown counts.
"""

import json
import os
import resource
import statistics
import subprocess
import sys
import tempfile
import time

sys.path.append("tests/live")
from realetcd import free_ports, member_flags, start_etcd, until, urlopen

ETCDSCOPE = os.path.abspath(os.environ.get("ETCDSCOPE", "build/etcdscope"))
ETCD = os.path.abspath(os.environ.get("ETCD_DIR", "build/etcd-3.4"))
TEST = '"$0" ctl put a 1; "$0" ctl kill leader; "$0" ctl wait leader; "$0" ctl put a 2'


def simulated():
    output = subprocess.check_output([ETCDSCOPE, "serve", "--etcd=3.4", "--clock=manual", "--", "sh", "-ec", TEST, ETCDSCOPE], text=True)
    assert output == "OK\nS1 was killed\nOK\n", output


def post(url, path, body, timeout):
    """Returns the response, or None if the member has failed or not responded in time."""
    try:
        with urlopen(url + path, json.dumps(body).encode(), timeout=timeout) as response:
            return json.load(response)
    except OSError:
        return None


def find_leader(urls):
    for url in urls:
        status = post(url, "/v3/maintenance/status", {}, 0.1)
        if status and status.get("leader") == status["header"]["member_id"]:
            return url
    return None


def write(urls):
    """Waits for a leader among the members, writes a key there, and returns its URL."""
    leader = until(lambda: find_leader(urls), "a leader")
    until(lambda: post(leader, "/v3/kv/put", {"key": "YQ==", "value": "MQ=="}, 5), "a put")
    return leader


def real():
    urls = ["http://127.0.0.1:%d" % port for port in free_ports(6)]
    peers = {"S%d" % (i + 1): url for i, url in enumerate(urls[3:])}
    cluster = "--initial-cluster=" + ",".join("%s=%s" % pair for pair in peers.items())
    members = {}
    with tempfile.TemporaryDirectory(prefix="etcdscope-bench-") as directory:
        try:
            for url, (name, peer) in zip(urls, peers.items()):
                members[url] = start_etcd([*member_flags(name, os.path.join(directory, name), url, peer), cluster], ETCD)
            leader = write(members)
            members[leader].kill()
            write([url for url in members if url != leader])
        finally:
            for process in members.values():
                process.kill()
                process.wait()


def measure(test):
    """Returns the elapsed seconds, and the CPU seconds of all processes that the test has started."""
    def cpu():
        return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])

    start, cpu_before = time.monotonic(), cpu()
    test()
    return time.monotonic() - start, cpu() - cpu_before


def report(name, results):
    """Returns the median of the elapsed seconds."""
    elapsed, cpu = zip(*results)
    median = statistics.median(elapsed)
    print("%-10s elapsed %.3f s (%.3f to %.3f), CPU %.3f s" % (name, median, min(elapsed), max(elapsed), statistics.median(cpu)))
    return median


def main():
    runs = int(sys.argv[1]) if sys.argv[1:] else 11
    ours, theirs = zip(*[(measure(simulated), measure(real)) for _ in range(runs)])
    print("medians of %d runs" % runs)
    ratio = report("real etcd", theirs) / report("etcdscope", ours)
    print("real etcd takes %.0f times as long" % ratio)


if __name__ == "__main__":
    main()
