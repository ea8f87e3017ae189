"""usage: sessions.py SEEDS PROGRAM...

Runs random requests and faults against each kind of endpoint, with the invariant checker on, and checks:

1. A watcher that lived through the faults has the same events as one that replays the history at the end.
2. Going back and repeating the commands prints the same again.
"""

import random
import re
import subprocess
import sys

SETUPS = {
    "P1": ["grpc-proxy start --namespace=/n", "grpc-proxy start --endpoints=S2"],
    "E1": ["kube on --nodes=0 --etcd-servers-overrides=/events#E1"],
    "K1": ["set store kine"],
}
REQUESTS = ["put /k{n} {n}"] * 6 + [
    "del /k{n}", "get /k{n} --consistency=s", "get /k --prefix --rev={n}", "txn then 'get /k{n}' 'del /k{n}'",
    "txn if 'mod(\"/k1\") = \"{n}\"' then 'put /k1 t' else 'get /k1'", "lease grant {n}", "put /k{n} l --lease={n}",
    "lease keep-alive {n}", "lease revoke {n}", "watch /k --prefix", "watch /k --prefix --rev={n}", "informer /k",
    "lock /l", "elect /e p", "endpoint status --cluster", "endpoint health", "member list", "user list", "alarm list",
]
LOCAL = ["kill {at}", "restart {at}", "restart {at}", "kill S{n}", "restart S{n}", "restart S{n}", "wait {n}", "wait {n}",
         "drop {watcher}", "resume {watcher}", "stall {watcher}", "stall --off {watcher}", "kill r{n}", "stepping on",
         "stepping off", "stepping off", "step {n}", "net client S{n} --delay=5ms"]
LOOKS = ["why", "show {at}", "show watch", "show store", "show screen 80x24", "show screen 120x40", "show screen 40x12", "show time"]
MARK = "wait 0ms"


def run(program, lines):
    script = "\n".join(lines) + "\n"
    done = subprocess.run([*program, "run", "--check=step", "--transcript", "-"], input=script, capture_output=True, text=True)
    has_ended = done.returncode == 0 or (done.returncode == 2 and not done.stderr)  # random commands are often rejected
    assert has_ended and " is broken" not in done.stdout, f"{script}\nexit {done.returncode}\n{done.stderr}"
    return done.stdout


def last_watcher(transcript):
    return re.findall(r"watch (w\d+) created", transcript)[-1]


def events_of(watcher, transcript):
    return re.findall(rf"^\| {watcher}: ((?:PUT|DELETE) .*)", transcript, re.M)


def draw_commands(rng, at, watcher):
    for _ in range(60):
        request = rng.choice(REQUESTS) + " --endpoints={at}" + rng.choice(["", " &"])
        yield rng.choice([request, rng.choice(LOCAL)]).format(n=rng.randint(1, 3), at=at, watcher=watcher)


def check(program, seed):
    rng = random.Random(seed)
    at = list(SETUPS)[seed % len(SETUPS)]
    replay = f"watch /k --prefix --rev=1 --endpoints={at}"
    setup = ["set history on", "set patience 8", *SETUPS[at], replay, f"put /k0 first --endpoints={at}"]
    watcher = last_watcher(run(program, setup))
    commands = list(draw_commands(rng, at, watcher))
    repair = ["stepping off", "restart S1", "restart S2", "restart S3", f"restart {at}", "wait 5", f"stall --off {watcher}",
              f"drop {watcher}", f"resume {watcher}", "wait 10"]

    with_looks = [line for command in commands for line in (command, rng.choice(LOOKS).format(at=at))]
    transcript = run(program, setup + with_looks + repair + [replay, "wait 1"])
    assert last_watcher(transcript) != watcher, transcript
    assert events_of(watcher, transcript) == events_of(last_watcher(transcript), transcript) != [], transcript

    before, repeated = commands[:30], [MARK, *commands[30:], MARK]
    parts = run(program, setup + before + repeated + [f"back command {len(repeated)}"] + repeated).split(MARK)
    assert parts[1] == parts[3], MARK.join(parts)


for each_seed in range(int(sys.argv[1])):
    check(sys.argv[2:], each_seed)
