"""Random scripts, with blocks and etcdctl lines, leave the same store and exit status under run, a pipe,
demo and source.  The store is also the one that a model of the keys predicts, and saves verify."""

import os
import random
import subprocess
import sys
import tempfile

PROGRAM = os.path.abspath(os.environ["ETCDSCOPE"])
PROBE = 'get "" --prefix -w fields'
KEYS = ["ka", "kb", "kc"]
VALUES = ["1", "2", "yes", "/ka"]
FRONTS = ["", "", "etcdctl ", "$ etcdctl ", "sudo etcdctl "]
LOOKS = ["show store", "show watch", "show members", "show client", "wait 1", "# a comment", ""]
TYPOS = ["parition S1", "ptu ka 9", "lease grnat 5"]


def write(rng, store):
    """Returns a put or del, and applies it to the store."""
    key, value = rng.choice(KEYS), rng.choice(VALUES)
    if rng.random() < 0.3:
        store.pop(key, None)
        return f"del {key}"
    store[key] = value
    return f"put {key} {value}"


def transaction(rng, store):
    key, value = rng.choice(KEYS), rng.choice(VALUES)
    holds = store.get(key) == value
    success, failure = write(rng, store if holds else {}), write(rng, {} if holds else store)
    body = [f'value("{key}") = "{value}"', "", success, "", failure]
    if rng.random() < 0.25:
        return ["etcdctl txn <<EOF", *body, "", "EOF"]
    return [rng.choice(FRONTS) + "txn", *body, *rng.choice([[], [""]]), "end"]


def command(rng, store):
    front, key, kind = rng.choice(FRONTS), rng.choice(KEYS), rng.randrange(8)
    if kind < 2:
        return transaction(rng, store)
    if kind == 2:
        return [front + "watch -i", f"watch {key}", f"del {key}", "end"]
    if kind == 3:
        pasted = [key, store[key]] if front and key in store else []
        return [f"{front}get {key}", *pasted]
    if kind == 4:
        return [rng.choice(LOOKS)]
    if kind == 5:
        store[key] = "v"
        return [f"K={key}", f"{front}put $K \\", "v"]
    return [front + write(rng, store)]


def last_store(output):
    store, key = {}, None
    for line in output.splitlines():
        name, _, value = line.partition(" : ")
        if name == '"ClusterID"':
            store = {}
        elif name == '"Key"':
            key = value.strip('"')
        elif name == '"Value"':
            store[key] = value.strip('"')
    return store


def program(arguments, lines=()):
    text = "".join(line + "\n" for line in lines)
    return subprocess.run([PROGRAM, *arguments], input=text, capture_output=True, text=True, check=False)


def faults(seed):
    rng, store, lines = random.Random(seed), {}, ["put kz 0"]
    store["kz"] = "0"
    for _ in range(rng.randint(3, 12)):
        lines += command(rng, store)
    has_typo = seed % 5 == 0
    lines += [rng.choice(TYPOS)] * has_typo
    with open("s.scope", "w", encoding="utf-8") as file:
        file.write("\n".join(lines) + "\n")
    runs = {
        "run": program(["run", "-"], [*lines, PROBE]),
        "pipe": program(["repl"], [*lines, f"save pipe{seed}.scope", PROBE]),
        "source": program(["repl"], ["source s.scope", f"save source{seed}.scope", PROBE]),
        "demo": program(["repl"], ["demo s.scope", "goto end", f"save demo{seed}.scope", PROBE]),
    }
    for mode, run in runs.items():
        if run.returncode != 2 * has_typo:
            yield f"{mode} exits with {run.returncode}: {run.stderr}"
        # After a typo, run does not reach the probe, and demo does not open the script.
        if last_store(run.stdout) != store and not (has_typo and mode in ("run", "demo")):
            yield f"{mode} leaves {last_store(run.stdout)} instead of {store}"
    saves = [f"{mode}{seed}.scope" for mode in ["pipe", "source"] + ["demo"] * (not has_typo)]
    verified = program(["run", "--verify=all", *saves])
    if verified.returncode:
        yield verified.stdout + verified.stderr


def main():
    with tempfile.TemporaryDirectory() as work:
        os.chdir(work)
        for seed in range(int(sys.argv[1]) if sys.argv[1:] else 40):
            found = list(faults(seed))
            if found:
                with open("s.scope", encoding="utf-8") as file:
                    sys.exit("\n".join([f"seed {seed}:", file.read(), *found]))


main()
