"""A random script has the same keys, names, variables and status in all seven ways of running it, or is rejected with the cause.

usage: seven_ways.py [COUNT]
"""

import json
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile

PROGRAM = os.path.abspath(os.environ["ETCDSCOPE"])
# The header of the JSON names the member, which ETCDCTL_ENDPOINTS selects.
PROBE = ['put variables "$A,$B"', "jobs", 'get "" --prefix -w json']
CONTAINER = re.compile(r":\d+: a container or host .*")
SETTINGS = ["set members 5", "set etcd 3.6", "set seed 7", "set history on"]
PLAIN = ["put a {n}", "put b $A", "put $B {n}", "del a", "get a", "lease grant 600", "wait 1", "version", "# text", "watch a &", "put c {n} &",
         "put a {n} && put d {n}"]
FEATURES = {
    "clients": ["lock L &", "lock L &", "elect E v{n} &", "kill r{r}", "interrupt r{r}", "terminate r{r} || true", "kill r{r} --power"],
    "named clients": ["as c{n} lock L &", "as c{n} lock L &", "interrupt c{r}", "kill c{r} || true", "as c{n} put c {n} &"],
    "questions": ["#? Why {n}?", "#?"],
    "variables": ["A=a{n}", "B=/b{n}", "unset A", "export A={n}"],
    "exports": ["export ETCDCTL_ENDPOINTS=S2", "export ETCDCTL_ENDPOINTS=S3", "unset ETCDCTL_ENDPOINTS"],
    "bugs": ["bug commit-half", "bug commit-half; put e {n}", "bug watch-from-last-seen", "bug --off"],
    "rejected lines": ["partition S9", "partition S9 || true", "wait x", "kill S8 || put handled {n}", "partition S9\n| Error: recorded"],
    "containers": ["docker exec e3 etcdctl put f {n}", "ssh n2 ETCDCTL_ENDPOINTS=S2 etcdctl put g {n}", "docker exec e3 etcdctl defrag",
                   "docker exec -e ETCDCTL_ENDPOINTS=127.0.0.1:2379 e3 etcdctl put h {n}", "net S3 --delay=1ms", "heal"],
    "clusters": ["new", "new --members=5"],
}


def random_script(rng):
    lines = rng.sample(SETTINGS, rng.choice([0, 0, 1, 2]))
    features = rng.sample(sorted(FEATURES), rng.randint(1, 4))
    groups = [PLAIN, *(FEATURES[name] for name in features)]
    if "set history on" in lines and "questions" not in features:  # an opened script cannot go back in its set-up
        groups.append(["put undone {n}\nback command"])
    for n in range(1, rng.randint(5, 16)):
        line = rng.choice(rng.choice(groups))
        lines.append(line.format(n=n, r=rng.randint(1, 4)))
    return [*lines, "version"]  # a script of assignments alone does not open


def text(lines):
    return "".join(line + "\n" for line in lines)


def program(arguments, lines=()):
    done = subprocess.run([PROGRAM, *arguments], input=text(lines), stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    return done.returncode, done.stdout


def update():
    status, output = program(["run", "--update", "probed.scope"])
    return status, output + "".join(re.findall(r"(?m)^\| (.*\n)", pathlib.Path("probed.scope").read_text()))


def restore(lines):
    """Kills a session after the lines, and probes the restored one."""
    with subprocess.Popen([PROGRAM, "repl"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as session:
        session.stdin.write(text([*lines, "help quit"]))
        session.stdin.flush()
        next(line for line in session.stdout if "Exits the program" in line)
        session.kill()
    return program(["--restore", "repl"], PROBE)


def run_all(lines):
    pathlib.Path("s.scope").write_text(text(lines))
    pathlib.Path("probed.scope").write_text(text(lines + PROBE))
    return {
        "run": program(["run", "probed.scope"]),
        "pipe": program(["run", "-"], lines + PROBE),
        "update": update(),
        "source": program(["repl"], ["source s.scope", *PROBE]),
        "repl": program(["repl", "s.scope"], PROBE),
        "demo": program(["demo", "s.scope"], ["goto end", *PROBE]),
        "restore": restore(["demo s.scope", "goto end"]),
    }


def state(output, has_numbers):
    """Returns the probe's response, the named clients and, unless the set-up has taken numbers, all running commands."""
    responses = re.findall(r'(?m)^\{"header".*', output)
    jobs = re.findall(r"(?m)^r(\d+) +((?:acquired|waiting|pending) .*)", output)
    clients = sorted(re.findall(r"(?m)^(?:r\d+|-) +((?:acquired|waiting|pending) +as .*)", output))
    names = jobs if has_numbers else [], clients
    return json.loads(responses[-1]) if responses else None, names


def may_reject(way, lines, output):
    """Whether the output names a cause of rejection that applies to this way and script."""
    script = text(lines)
    set_up, question, _ = script.partition("#?")
    request = r"(?m)^(kill|interrupt|terminate) r\d"
    takes_numbers = re.search(r"(?m)^(as \w+ )?(put|get|del|lease|lock|elect|watch|bug .*; put|kill .* put) ", set_up)
    return "`as NAME`" in output and question and way in ("pipe", "source") and re.search(request, script if takes_numbers else set_up)


def labels(output):
    """Returns the lines that named clients have printed in the background."""
    return re.findall(r"(?m)^c\d+: .*", output)


def container_differences(lines, results, rejection):
    """Every way rejects the same line.  A script that has not opened leaves nothing to restore."""
    for way, (status, output) in results.items():
        if way != "restore" and (status != 2 or (rejection not in output and not may_reject(way, lines, output))):
            yield f"{way} exits with {status}, and should reject line{rejection}:\n{output}"


def differences(lines):
    results = run_all(lines)
    status, expected = results.pop("run")
    container = CONTAINER.search(expected)
    if container:
        yield from container_differences(lines, results, container[0])
        return
    violation = re.search(r"(?m)^.* is broken: .*", expected)
    container = violation and CONTAINER.search(results["repl"][1])
    if container:  # `run` has ended at the violation.  The ways that continue after it reject the line.
        yield from container_differences(lines, {way: results[way] for way in ("source", "repl", "demo")}, container[0])
        return
    has_set_up = any(line.startswith("#?") for line in lines)
    if not violation and not state(expected, True)[0]:
        yield f"run did not reach the probe:\n{expected}"
    for way, (got_status, output) in results.items():
        if got_status == 2 and may_reject(way, lines, output):
            continue
        if way == "restore":  # only the probe counts
            allowed = {0, 1} if violation else {0}
        elif violation:  # `run` ends there, so a later line may be rejected only in the other ways.
            allowed = {1, 2} if status == 2 or "Error: " in output else {1}
        else:
            allowed = {0} if way == "update" else {status}  # --update records an error
        if got_status not in allowed:
            yield f"{way} exits with {got_status} instead of {status}:\n{output}"
        has_numbers = not has_set_up or way not in ("pipe", "source")
        if violation and way != "restore" and violation[0] not in output:
            yield f"{way} lacks: {violation[0]}"
        if not violation and way in ("pipe", "update", "source") and labels(output) != labels(expected):
            yield f"{way} prints {labels(output)} instead of {labels(expected)}"
        if not violation and state(output, has_numbers) != state(expected, has_numbers):
            yield f"{way} leaves {state(output, has_numbers)} instead of {state(expected, has_numbers)}"


def main():
    count = int(sys.argv[1]) if sys.argv[1:] else 30
    first = int(os.environ.get("TEST_SEED") or 0) * count
    failed = 0
    for seed in range(first, first + count):
        with tempfile.TemporaryDirectory() as work:
            os.chdir(work)
            os.environ["XDG_STATE_HOME"] = work
            lines = random_script(random.Random(seed))
            found = list(differences(lines))
        if found:
            failed += 1
            print("\n".join([f"seed {seed}:", *lines, *found, ""]))
    print(f"{failed} of {count} scripts differ")
    return int(failed > 0)


sys.exit(main())
