#!/usr/bin/env python3
"""Follows the advice that STORY and `why` give in the simulator on a real cluster, through to the user's goal.

A scenario has a number of members, steps, and any flags of `new`.  The steps are separated by semicolons:
  COMMAND    must succeed in the simulator and on the cluster
  ! COMMAND  must fail in both, with the same error
  ? PATTERN  the simulator must say this; the commands that the match quotes are then run in both
  = PATTERN  the real cluster's last response, or the output of its last background command, must match; `= ^$` means that it waits

usage: next_steps.py --etcdscope=PROGRAM --etcd=DIRECTORY [PATTERN]
"""

import argparse
import json
import os
import re
import signal
import subprocess
import sys

import cluster
import scope

ADD = "member add S4 --peer-urls=http://127.0.0.1:42380"
# Either side may notice the deadline first.
TIMEOUTS = re.compile("(rpc error: code = Unknown desc = )?context deadline exceeded|etcdserver: request timed out")
QUOTA, LARGE = "--quota-backend-bytes=200000", "@repeat(120000,x)"  # one such value fits, whatever the file's overhead
FILL = f"put a {LARGE}; del a; wait 1; ! put b {LARGE}"
CATCH_UP = r"? catch up first with .*?\."
DEFRAG = "? on each member; defrag --endpoints=S1,S2,S3"
DISARM = f"? never clears itself: run `.*?`; put b {LARGE}; wait 3; alarm list; = ^$"
RECLAIM = f"? Run `compact.*?`; {DEFRAG}; {DISARM}"
SCENARIOS = {
    "restart-followers": (3, r"kill S2 S3; ! put a 1; ? After .* can succeed; put b 1"),
    "restart-leader": (3, r"kill S1 S2; wait 3; ! get a --endpoints=S3; ? After .* can succeed; get a --endpoints=S3"),
    "restart-three-of-five": (5, r"kill S1 S2 S3; ! lease grant 5 --endpoints=S4; ? After .* can succeed; lease grant 5 --endpoints=S4"),
    "restart-only-member": (1, r"kill S1; ! put a 1; ? After .* can succeed; put a 1"),
    "heal": (3, r"partition S1; ! put a 1 --endpoints=S1; ? After .* can succeed; put b 1 --endpoints=S1"),
    "resume-followers": (3, r"pause-member S2 S3; ! put a 1; ? Undo the faults with `.*?`; wait 3; put b 1"),
    "resume-leader": (3, r"pause-member S1; ! put a 1 --endpoints=S1; ? Undo the faults with `.*?`; wait 3; put b 1 --endpoints=S1"),
    "never-committed": (3, r"partition S1; put a 1 --endpoints=S1 &; ! put b 1 --endpoints=S1; ? will never be committed: the committed; "
                           r"heal; wait 5; get b --endpoints=S1; = ^$"),
    "restart-all": (3, r"kill S1 S2 S3; ! put a 1; ? After .* can succeed; put a 1"),
    "restart-after-30-s": (3, r"kill S1 S2; wait 30; ! put a 1 --endpoints=S3; ? After .* can succeed; put b 1 --endpoints=S3"),
    "restarted-already": (3, r"kill S1 S2; wait 3; ! put a 1 --endpoints=S3; restart S2; ? After .* can succeed; put b 1 --endpoints=S3"),
    "restart-and-heal": (3, r"kill S2; partition S1; wait 3; ! put a 1 --endpoints=S3; ? After .* can succeed; put b 1 --endpoints=S3"),
    "heal-three-parts": (3, r"partition S1; partition S2; wait 3; ! get a --endpoints=S2; ? After .* can succeed; get a --endpoints=S2"),
    "heal-five": (5, r"partition S1,S2; kill S3; wait 3; ! del a --endpoints=S4; ? After .* can succeed; del a --endpoints=S4"),
    "resume-and-restart": (3, r"pause-member S1; kill S2; wait 3; ! put a 1 --endpoints=S3; ? Undo the faults with .*?\.; wait 3; "
                              r"put b 1 --endpoints=S3"),
    "slow-links": (3, r"net S1 --delay=4s; net S2 --delay=4s; wait 3; ! put a 1 --endpoints=S3; ? Undo the faults with .*?\.; "
                      r"wait 3; put b 1 --endpoints=S3"),
    "no-space": (3, f"{FILL}; {RECLAIM}", QUOTA),
    "no-space-live-keys": (3, f"put a {LARGE}; wait 1; ! put b {LARGE}; ? Delete some; del a; {RECLAIM}", QUOTA),
    "no-space-killed": (3, f"{FILL}; kill S3; {CATCH_UP}; {RECLAIM}", QUOTA),
    "no-space-missed-puts": (3, f"kill S3; {FILL}; {CATCH_UP}; {RECLAIM}", QUOTA),
    "no-space-missed-compaction": (3, f"{FILL}; kill S3; ? Run `compact.*?`; defrag --endpoints=S1,S2; {CATCH_UP}; {DEFRAG}; {DISARM}", QUOTA),
    "no-space-cut-off": (3, f"partition S3; {FILL}; {CATCH_UP}; {RECLAIM}", QUOTA),
    "no-space-cut-off-leader": (3, f"{FILL}; partition S1; wait 4; compact 3 --physical --endpoints=S2; defrag --endpoints=S2,S3; {CATCH_UP}; "
                                   f"{DEFRAG}; {DISARM}", QUOTA),
    "no-space-slow-link": (3, f"net S3 --delay=2s; {FILL}; ? Run `compact.*?`; ? catch up first; wait 6; {DEFRAG}; {DISARM}", QUOTA),
    "no-space-but-applied": (3, f"net S1 --delay=400ms; wait 1; put a {LARGE} &; wait 0.3; ! put b {LARGE}; ? applied anyway; "
                                "get b --keys-only; = ^b", QUOTA),
    "replace-member": (3, rf"wait 6; kill S3; wait 2; ! {ADD}; ? 2 connected, 3 needed; ? To replace .*? first; {ADD}; start S4; wait 3; "
                          r"put a 1 --endpoints=S4"),
    "add-learner": (3, rf"wait 6; kill S3; wait 2; ! {ADD} --learner; ? 2 connected, 3 needed; ? Undo the faults with `.*?`; "
                       rf"! {ADD} --learner; ? five seconds or less; wait 7; {ADD} --learner"),
    "remove-of-three": (3, r"wait 6; kill S3; wait 2; ! member remove S2; ? 2 connected, 3 needed; ? Undo the faults with `.*?`; wait 7; "
                           r"member remove S2"),
    "remove-of-five": (5, r"wait 6; kill S4 S5; wait 2; ! member remove S3; ? 3 connected, 4 needed; restart S4; wait 7; member remove S3"),
    "add-to-one": (1, rf"wait 6; {ADD.replace('4', '2')}; ? For now, no write can be committed; ! put a 1; "
                      r"? Undo the faults with `.*?`; wait 12; put b 1"),
    "key-without-lease": (3, r"put m/x v; lock m &; ? never ends unless; wait 3; = ^$; del m/x; wait 1; = ^m/"),
    "detached-key": (3, r"lock m --ttl=2 &; put m/1 id; kill r1; lock m &; wait 6; = ^$; ? never ends unless; del m/1; wait 1; = ^m/"),
    "killed-holder": (3, r"lock m --ttl=60 &; lock m &; kill r1; wait 2; = ^$; ? until the expiry or `.*?`; wait 1; = ^m/"),
    "killed-holder-expires": (3, r"lock m --ttl=6 &; lock m &; kill r1; ? which has 6 s left; wait 2; = ^$; wait 6; = ^m/"),
    "unrenewed-lease": (3, r"lease grant 5; put k v --lease=1; lease keep-alive 1 &; kill r3; ? nobody renews lease 1; wait 7; "
                           r"get k; = ^$"),
    "renewed-again": (3, r"lease grant 5; put k v --lease=1; lease keep-alive 1 &; kill r3; ? `[^`]*` renews it again; wait 7; "
                         r"get k; = ^k\nv"),
    "renewed-after-outage": (3, r"lease grant 8; put k v --lease=1; lease keep-alive 1 &; kill S2 S3; wait 15; restart S2; wait 4; "
                                r"? needs a new `.*?`; wait 15; get k; = ^k\nv"),
    "abandoned-in-outage": (3, r"lease grant 8; put k v --lease=1; lease keep-alive 1 &; kill S2 S3; wait 15; restart S2; wait 4; "
                               r"? needs a new; wait 15; get k; = ^$"),
}

# These need a member that joins late, which etcd 3.4 does not have.
ADD_S2, ADD_S3 = ADD.replace("4", "2"), ADD.replace("4", "3")
JOIN_SCENARIOS = {
    "join-write": (1, rf"wait 6; {ADD_S2}; start S2; ! put a 1; ? S2 still joining; ? After .* can succeed; put b 1"),
    "join-grow": (1, rf"wait 6; {ADD_S2}; start S2; ? (?<=`member add` needs )`.*?`; {ADD_S3}; start S3; wait 2; "
                     r"put a 1 --endpoints=S3"),
    "join-add-too-early": (1, rf"wait 6; {ADD_S2}; start S2; ! {ADD_S3}; ? After .* repeat the command; {ADD_S3}; start S3; wait 2; "
                              r"put a 1 --endpoints=S3"),
    "join-as-learner": (1, rf"wait 6; {ADD_S2} --learner; start S2; put a 1; wait 2; member promote S2; put b 1 --endpoints=S2"),
}


class Mismatch(Exception):
    pass


class Session:
    """The same commands in the simulator and on a real cluster."""

    def __init__(self, etcdscope: str, settings: list[str], real: cluster.Cluster) -> None:
        self.etcdscope, self.real, self.run = etcdscope, real, cluster.ClusterRun(real, False)
        self.typed = [" ".join(["new", *settings])]
        self.background: dict[str, tuple] = {}  # by the simulator's name, such as r1
        self.latest = cluster.Said()

    def simulate(self, lines: list[str]) -> str:
        return subprocess.run([self.etcdscope, "--plain"], input="\n".join(lines) + "\n", stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              text=True, check=False).stdout

    def said_since(self, count: int, *more: str) -> str:
        """What the simulator prints after its first `count` commands."""
        return self.simulate([*self.typed, *more])[len(self.simulate(self.typed[:count])):]

    def learn_leases(self) -> None:
        """The simulator numbers leases from 1, also those of locks."""
        for lease in json.loads(self.real.ask("S1", "/v3/lease/leases", {})).get("leases", []):
            self.run.leases.setdefault(int(lease["ID"]), len(self.run.leases) + 1)

    def run_real(self, line: str, simulated: str) -> list[str]:
        """Returns the errors."""
        if line.startswith("kill r"):
            self.background[line.split()[1]][1].kill()
            return []
        for real, number in self.run.leases.items():
            line = line.replace(f" m/{number}", f" m/{real:x}")
        self.run.one(scope.Command("wait 3" if line == "wait" else re.sub(r"^resume ", "resume-member ", line)))
        if line.endswith("&"):
            name = re.search(r"\br\d+", simulated)
            self.background[name.group() if name else ""] = self.run.running[-1]
            self.latest = self.run.running[-1][2]
            self.learn_leases()
        elif line.startswith(("get ", "alarm list")):
            self.latest = self.run.times[-1][2]
        said = self.run.times[-1][2]
        return [text for text in self.run.lines(said) if text.startswith("Error: ")] if said else []

    def type(self, line: str, must_fail: bool) -> None:
        self.typed.append(line)
        simulated = self.said_since(len(self.typed) - 1)
        ours, theirs = re.findall(r"(?m)^Error: .*", simulated), self.run_real(line, simulated)
        if [TIMEOUTS.sub("", e) for e in ours] != [TIMEOUTS.sub("", e) for e in theirs] or bool(theirs) != must_fail:
            raise Mismatch(f"`{line}` gives {ours or 'no error'} in the simulator and {theirs or 'no error'} on real etcd")

    def follow(self, pattern: str) -> None:
        said = self.said_since(1, "why")
        advice = re.findall(pattern, said)
        if not advice:
            raise Mismatch(f"the simulator does not say {pattern!r}:\n{said}")
        for command in re.findall(r"`(.*?)`", advice[-1]):
            self.type(command, False)

    def step(self, text: str) -> None:
        if text.startswith("? "):
            self.follow(text[2:])
        elif not text.startswith("= "):
            self.type(text.removeprefix("! "), text.startswith("! "))
        elif not re.search(text[2:], output := "\n".join(self.run.lines(self.latest))):
            raise Mismatch(f"after `{self.typed[-1]}`, real etcd's output {output!r} does not match {text[2:]!r}")


def judge(etcdscope: str, release: str, name: str, scenario: tuple) -> bool:
    members, steps, *flags = scenario
    settings = [f"--members={members}", *flags]
    real = cluster.Cluster(settings, relayed="partition" in steps or "net " in steps)
    try:
        session = Session(etcdscope, [f"--etcd={release}", *settings], real.wait())
        for step in steps.split("; "):
            session.step(step)
    except Mismatch as problem:
        print(f"FAIL {name}: {problem}", flush=True)
        return False
    finally:
        real.stop()
    print(f"ok   {name}: {'; '.join(session.typed[1:])}", flush=True)
    return True


def main() -> int:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("--etcdscope", required=True)
    parser.add_argument("--etcd", required=True)
    parser.add_argument("pattern", nargs="?", default="")
    args = parser.parse_args()
    os.environ["PATH"] = os.path.abspath(args.etcd) + os.pathsep + os.environ["PATH"]
    for ending in signal.SIGTERM, signal.SIGINT, signal.SIGHUP:
        signal.signal(ending, cluster.stop_all)
    release = subprocess.run(["etcd", "--version"], capture_output=True, text=True, check=True).stdout.split()[2][:3]
    scenarios = SCENARIOS if release == "3.4" else SCENARIOS | JOIN_SCENARIOS
    results = [judge(args.etcdscope, release, name, scenario) for name, scenario in scenarios.items() if re.search(args.pattern, name)]
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
