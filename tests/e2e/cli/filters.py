"""Random pipelines of the built-in filters print what the system's grep, head, tail and wc print.

Each one filters a response, a watch whose events arrive one by one, and a file in `open`.
Usage: filters.py CASES
"""
import os
import random
import subprocess
import sys

PROGRAM = os.environ["ETCDSCOPE"]
SEED = int(os.environ.get("TEST_SEED", "0"))
LETTERS = ["a", "b", "A", "é", "É", "日", "1", "-", "/", " ", "_"]
SPECIALS = list(".*+?|()[]{}^$")
CLASSES = [".", "[ab]", "[^a]", "[a-c]", "[A-z]", "[]a-]", "[é日]", "[[:upper:]]", "[[:digit:]]", "\\.", "\\w", "\\W", "\\s", "\\S"]
END = "=== end of a case ==="
REJECTED = "above the limit of 8 repeats"
rng = random.Random(SEED)


def expression(operator, depth=0):
    """operator: how the syntax writes | ( ) + ? { }."""
    pieces = []
    for _ in range(rng.randint(1, 2)):
        if depth < 2 and rng.random() < 0.2:
            piece = operator("(") + expression(operator, depth + 1) + operator(")")
        else:
            piece = rng.choice(LETTERS + CLASSES + ["."] * 3)
        if rng.random() < 0.3:
            piece += rng.choice(["*", operator("+"), operator("?"), operator("{") + rng.choice(["0", "2", "1,2", ",2", "2,"]) + operator("}")])
        pieces.append(piece)
    text = "".join(pieces)
    if depth == 0:
        # After a group, GNU grep 3.8 -o can find the end of a word where there is none.
        ends = ["$"] if operator(")") in text else ["$", "\\b", "\\>"]
        text = rng.choice([""] * 6 + ["^", "\\b", "\\<", "\\B"]) + text + rng.choice([""] * 6 + ends)
    return text + operator("|") + expression(operator, depth) if rng.random() < 0.15 else text


def grep(may_count):
    syntax = rng.choice(["", "", "-E", "-F"])
    if syntax == "-F":
        pattern = "".join(rng.choices(LETTERS + SPECIALS, k=rng.randint(1, 2)))
    elif syntax == "-E":
        pattern = expression(lambda sign: sign)
    else:
        pattern = expression(lambda sign: "\\" + sign) + rng.choice([""] * 10 + list("+?|({"))
    flags = [flag for flag in ["-v", "-i", "-o"] + ["-c"] * may_count if rng.random() < 0.2]
    flags += ["-%s%s%d" % (flag, rng.choice(["", " "]), rng.randint(0, 3)) for flag in "ABC" if rng.random() < 0.12]
    rng.shuffle(flags)
    return " ".join(["grep", syntax] + flags + ["--", "'%s'" % pattern])


def pipeline(is_stream):
    filters = []
    for _ in range(rng.choice([1, 1, 2, 3])):
        others = ["head -%d", "head -n %d"] + ([] if is_stream else ["tail -%d", "tail -n %d", "wc -l"])
        other = rng.choice(others).replace("%d", str(rng.randint(0, 30)))
        filters.append(grep(not is_stream) if rng.random() < 0.7 else other)
    return " | ".join(filters)


def run(arguments, lines):
    """Returns what each line prints, with its errors."""
    script = "".join("%s\nget end --print-value-only\n" % line for line in lines)
    result = subprocess.run([PROGRAM] + arguments, input=script.encode(), stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    outputs = result.stdout.decode().split(END + "\n")
    assert len(outputs) == len(lines) + 1, result.stdout.decode()
    return outputs[:-1]


def compare(mode, filters, text, outputs):
    rejections = 0
    for line, output in zip(filters, outputs):
        if REJECTED in output:
            rejections += 1
            continue
        expected = subprocess.run(["sh", "-c", line], input=text.encode(), stdout=subprocess.PIPE,
                                  env=dict(os.environ, LC_ALL="C.UTF-8")).stdout.decode()
        assert output == expected, "TEST_SEED=%d, %s: %s\ninput %r\nexpected %r\ngot %r" % (SEED, mode, line, text, expected, output)
    assert rejections < len(filters) / 2, "%s: most pipelines were rejected" % mode
    print("%s: %d equal, %d rejected" % (mode, len(filters) - rejections, rejections))


def main():
    cases = int(sys.argv[1])
    values = ["".join(rng.choices(LETTERS * 3 + SPECIALS, k=rng.randint(0, 7))) for _ in range(14)]
    puts = ["put /%02d -- '%s' >/dev/null" % pair for pair in enumerate(values)]
    set_up = "\n".join(["put end '%s'" % END] + puts + ["snapshot save keys.db --to-host"])
    text = "".join("/%02d\n%s\n" % pair for pair in enumerate(values))

    filters = [pipeline(False) for _ in range(cases)]
    lines = ["get / --prefix | " + line for line in filters]
    compare("repl", filters, text, run(["repl"], [set_up] + lines)[1:])
    compare("open", filters, text, run(["open", "keys.db"], lines))

    filters = [pipeline(True) for _ in range(cases // 2)]
    lines = ["new --members=1\nput end '%s' >/dev/null\nwatch / --prefix | %s\n%s" % (END, line, "\n".join(puts)) for line in filters]
    compare("watch", filters, "".join("PUT\n/%02d\n%s\n" % pair for pair in enumerate(values)), run(["repl"], lines))


main()
