#!/usr/bin/env python3
"""Times `etcdscope open` on a large snapshot in the page cache: the median of five runs.

    open.py ETCDSCOPE ETCDUTL FILE.db

A file that is not there is made first (1 GiB; that takes 4 GiB of memory).
"""

import os
import pty
import random
import statistics
import subprocess
import sys
import time

if len(sys.argv) != 4:
    sys.exit(__doc__)
etcdscope, etcdutl, path = sys.argv[1:]


def make():
    chance, kinds = random.Random(1), ["pods", "configmaps", "secrets", "events", "leases", "services/specs"]
    with subprocess.Popen([etcdscope, "run", "--members=1", "-"], stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, text=True) as p:
        for row in range(960000):
            key = row * 3 // 4
            print("put /registry/%s/ns-%d/object-%d @repeat(%d,x)" % (kinds[key % 6], key % 200, key, chance.randrange(200, 1600)), file=p.stdin)
        print("snapshot save --to-host", path, file=p.stdin)


def piped(args, line=""):
    """Milliseconds on the clock and of CPU, and MiB of memory at most."""
    start = time.time()
    p = subprocess.Popen(args, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, text=True)
    p.stdin.write(line)
    p.stdin.close()
    _, p.returncode, usage = os.wait4(p.pid, 0)
    assert p.returncode == 0, args
    return 1000 * (time.time() - start), 1000 * (usage.ru_utime + usage.ru_stime), usage.ru_maxrss / 1024


def first_frame():
    """Milliseconds until the key bar, the last row of a frame, has reached the terminal."""
    master, terminal = pty.openpty()
    start, seen = time.time(), b""
    with subprocess.Popen([etcdscope, "open", path], stdin=terminal, stdout=terminal, env=dict(os.environ, TERM="xterm-256color")) as p:
        os.close(terminal)
        while b"quit" not in seen:
            seen += os.read(master, 65536)
        took = 1000 * (time.time() - start)
        p.terminate()
    os.close(master)
    return (took,)


def report(name, measure):
    for values, unit in zip(zip(*(measure() for _ in range(5))), ("wall %.1f ms", "cpu %.0f ms", "rss %.0f MiB")):
        print(name + "." + unit % statistics.median(values))


if not os.path.exists(path):
    make()
print("file.size %d MiB" % (os.path.getsize(path) >> 20))
report("etcdutl.status", lambda: piped([etcdutl, "snapshot", "status", path]))
report("open.first_frame", first_frame)
for name, line in ("index", "get x"), ("status", "snapshot status"), ("verify", "verify"), ("numbers", "show numbers"):
    report("open." + name, lambda: piped([etcdscope, "open", path], line))
