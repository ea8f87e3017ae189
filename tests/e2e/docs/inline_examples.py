"""The commands in the manual's sentences run without an error, as they are rendered.  So do the examples that span lines.

The pages of open, serve and connect are left out, because their commands need those modes.
"""

import glob
import html
import os
import re
import subprocess
import sys
import tempfile

PROGRAM = os.path.abspath(os.environ["ETCDSCOPE"])
PAGES = [page for page in sorted(glob.glob("man/*.[1-9]")) if not re.search(r"-(open|serve|connect)\.", page)]

# The state that a passage assumes, by a pattern of its example.
SET_UP = {
    r"\bE1\b": "kube on --etcd-servers-overrides=/events#E1",
    r"\bK1\b": "new --store=kine",
    r"\bP1\b": "grpc-proxy start",
    r"^kubectl|^show (writes|kube)": "kube on",
    r"^etcdutl snapshot restore": "snapshot save s.db",
    r"^drop S1 S2|drop S3 S1$": "stepping on; put a 1; step until send",
    r"^drop S2 S1": "stepping on; put a 1 --endpoints=S2; step until send",
    r"--lease=1$": "lease grant 10",
    r"^back ": "put a 1",
    r"^export .* --no-answers": "exercise swap",
}
# Templates, and commands that need more input.  exercises.sh runs the solutions of the example exercises.
FRAGMENT = re.compile(r"\b[A-Z]{3,}\b|\.\.\.|^submit |^kubectl (describe|get --raw)$|^kube encryption$|^disk E1$|-f -$")
EXPECTED_ERRORS = {"kill S2; kill S3; put /a 1": ["Error: context deadline exceeded"]}


def repl(lines):
    with tempfile.TemporaryDirectory() as directory:
        return subprocess.run([PROGRAM, "repl"], input=lines + "\n", cwd=directory, text=True, capture_output=True, check=False)


def render(page, form):
    return subprocess.check_output(["mandoc", "-T" + form, page], encoding="utf-8")


def inline_spans(page):
    prose = re.sub(r'(?s)<dt.*?</dt>|<div class="Bd.*?</div>', "", render(page, "html"))
    return [" ".join(html.unescape(span).split()) for span in re.findall(r'<code class="(?:Li|Ic)">([^<]*)</code>', prose)]


def continued_examples(page):
    return re.findall(r"Example: ((?:.*\\\n)+.*)", re.sub(".\b", "", render(page, "ascii")))


def is_example(span, commands):
    """Returns whether the span is a command with an operand, and not just a name, a flag or a template."""
    words = " ".join(word for word in span.removeprefix("sudo ").removeprefix("etcdctl ").split() if not word.startswith("-"))
    return any(words.startswith(name + " ") for name in commands) and not FRAGMENT.search(span)


def failure(example):
    if example.endswith("--no-answers") and not os.path.exists("build/web/page.html"):
        print("skip: the page is not built, so only e2e/web/inline-examples runs", example)
        return None
    set_up = [lines for pattern, lines in SET_UP.items() if re.search(pattern, example)]
    run = repl("\n".join([*set_up, example]))
    errors = re.findall("(?mi)^error: .*", run.stdout)
    if run.returncode or errors != EXPECTED_ERRORS.get(example, []):
        return f"{example}\n    {errors} {run.stderr}"
    return None


def main():
    commands = re.findall(r"(?m)^  ([a-z][a-z -]*[a-z]) +[A-Z]", repl("help all").stdout)
    inline = {span for page in PAGES for span in inline_spans(page) if is_example(span, commands)}
    continued = continued_examples("man/etcdscope-commands.7")
    print(len(inline), "inline examples,", len(continued), "continued ones")
    assert len(inline) >= 30 and continued, "the examples were not found"
    sys.exit("\n".join(filter(None, map(failure, sorted(inline) + continued))) or 0)


main()
