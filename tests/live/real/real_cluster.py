#!/usr/bin/env python3
"""Random scripts on clusters of real etcds and on etcdscope, side by side; every difference is shown.  ../README.md has the method.

Exit status 1: something differed; 77: there is no etcd here.
"""

import argparse
import collections
import concurrent.futures
import hashlib
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import threading
import time

sys.dont_write_bytecode = True
import cluster
import compare
import scope
import stories
import teller

Script = collections.namedtuple("Script", "name kind settings commands")
Verdict = collections.namedtuple("Verdict", "tries found recording draw", defaults=(None, None))


class Judge:
    def __init__(self, args):
        self.args, self.counts, self.began, self.turn = args, collections.Counter(), time.time(), threading.Lock()
        said = subprocess.run(["etcdctl", "version"], env=dict(os.environ, ETCDCTL_API="3"), stdout=subprocess.PIPE).stdout
        self.release = said.decode().split()[2]

    def place(self, script, ending):
        """A recording belongs to the text of its script, so a changed generator finds no stale one."""
        text = " ".join(script.settings) + scope.write(script.commands)
        name = "%s-%s-%s" % (self.release, re.sub(r"\W", "-", script.name), hashlib.sha1(text.encode()).hexdigest()[:8])
        return pathlib.Path(self.args.keep, name + ending)

    def wait_for_turn(self):
        with self.turn:
            time.sleep(0.3)  # clusters that start together would starve each other
            while sum(os.times()[:4]) > self.args.cores * (time.time() - self.began + 5):
                time.sleep(0.3)

    def recording(self, script, attempt):
        path = self.args.keep and self.place(script, ".%d.json" % attempt)
        if path and path.exists():
            return json.loads(path.read_text())
        if self.args.kept_only:
            return None
        self.wait_for_turn()
        recording = cluster.record(script.settings, script.commands)
        if path:
            path.with_suffix(".new").write_text(json.dumps(recording))
            path.with_suffix(".new").rename(path)
        return recording

    def verdict(self, script):
        """None: it has not been run."""
        verdict = None
        for attempt in range(1, self.args.tries + 1):
            try:
                there = self.recording(script, attempt)
                if not there:
                    continue
                found, text, draw = compare.nearest(self.args.etcdscope, self.release[:3], script.settings, script.commands, there)
            except (compare.OursFailed, subprocess.TimeoutExpired) as e:
                return Verdict(attempt, [(0, ["(%s)" % e], [])])
            except (RuntimeError, OSError) as e:
                verdict = Verdict(attempt, [(0, [], ["(%s)" % e])])
                continue
            verdict = Verdict(attempt, found, there, draw)
            if not found:
                break
            if self.args.keep:
                self.place(script, ".scope").write_text(text)
        return verdict

    def count(self, script, there):
        self.counts["kind", script.kind] += 1
        for words in (c.line.split() for c in script.commands):
            if words[0] in cluster.FAULTS:
                self.counts["fault", " ".join(w.split("=")[0] for w in words if w not in cluster.PEER)] += 1
            else:
                group = words[0] in ("lease", "member", "user", "role", "auth", "endpoint", "alarm")
                self.counts["command", " ".join(words[: 1 + group])] += 1
        for line in [l for c in there["commands"] for l in c["lines"]] + [l for lines in there["r"] + there["w"] for l, _ in lines]:
            if line.startswith(("Error: ", "canceled: ", "Failed ")):
                self.counts["error", re.sub(r"\d+", "N", line)] += 1

    def run(self, scripts):
        done, again, differ, fixed = 0, [], 0, 0
        with concurrent.futures.ThreadPoolExecutor(self.args.clusters) as pool:
            for script, verdict in zip(scripts, pool.map(self.verdict, scripts)):
                if not verdict:
                    continue
                done += 1
                if verdict.recording:
                    self.count(script, verdict.recording)
                if verdict.found:
                    differ += 1
                    show(script, verdict.found)
                elif verdict.tries > 1:
                    again.append(script.name)
                else:
                    fixed += verdict.draw == 0
        for (kind, what), n in sorted(self.counts.items(), key=lambda c: (c[0][0], -c[1])) if self.args.counts else []:
            print("%6d %s %s" % (n, kind, what))
        if again:
            print("equal only with a later real run: " + ", ".join(again))
        print("%d scripts on clusters of etcd %s: %d equal at once (%d with elections in their fixed order), %d with a later real run, "
              "%d differ, %d not run" % (len(scripts), self.release, done - len(again) - differ, fixed, len(again), differ, len(scripts) - done))
        return 0 < done == len(scripts) and not differ


def show(script, found):
    print("--- %s: %s %s" % (script.name, script.kind, " ".join(script.settings)))
    for i, c in enumerate(script.commands):
        print("  " + c.line)
        for side, lines in (pair for n, a, b in found if n == i for pair in (("etcdscope", a), ("etcd", b))):
            for line in lines or ["(nothing)"]:
                print("      %-9s | %s" % (side, line[:600]))
    sys.stdout.flush()


def parse_script(name, text):
    commands = [teller.typed(c) for c in scope.read(text) if c.line.split()[0] not in ("show", "why", "check")]
    settings = commands.pop(0).line.split()[1:] if commands[0].line.split()[0] == "new" else []
    return Script(name, "file", [s for s in settings if not s.startswith(("--etcd=", "--boot="))], commands)


def arguments():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument("files", nargs="*", help="scripts instead of random ones")
    parser.add_argument("--etcdscope", default="build/etcdscope", help="the program")
    parser.add_argument("--etcd", default="build/etcd-3.4", help="where etcd and etcdctl are; etcdscope is asked to be their version")
    parser.add_argument("--scripts", type=int, default=10, help="so many seeds")
    parser.add_argument("--seed", type=int, default=1, help="the first; a seed is always the same script")
    parser.add_argument("--kind", default="", help="only seeds whose kind matches this expression")
    parser.add_argument("--clusters", type=int, default=8, help="real clusters side by side")
    parser.add_argument("--cores", type=float, default=1, help="no cluster starts while the run has used more on average")
    parser.add_argument("--tries", type=int, default=3, help="real runs of a script that differs")
    parser.add_argument("--keep", metavar="DIR", help="recordings are kept there and used again, so a run resumes")
    parser.add_argument("--kept-only", action="store_true", help="start no cluster: compare with what is kept")
    parser.add_argument("--counts", action="store_true", help="how often each kind, command, fault and error occurred")
    return parser.parse_args()


def main():
    args = arguments()
    os.environ["PATH"] = os.path.abspath(args.etcd) + os.pathsep + os.environ["PATH"]
    if not all(shutil.which(tool) for tool in ("etcd", "etcdctl")):
        print("etcd and etcdctl are neither in %s nor in PATH" % args.etcd)
        return 77
    for ending in signal.SIGTERM, signal.SIGINT, signal.SIGHUP:
        signal.signal(ending, cluster.stop_all)
    if args.keep:
        os.makedirs(args.keep, exist_ok=True)
    drawn = (Script("seed %d" % s, *stories.script(s)) for s in range(args.seed, args.seed + args.scripts))
    scripts = [parse_script(path, pathlib.Path(path).read_text("utf-8")) for path in args.files] or [s for s in drawn if re.search(args.kind, s.kind)]
    return 0 if Judge(args).run(scripts) else 1


if __name__ == "__main__":
    sys.exit(main())
