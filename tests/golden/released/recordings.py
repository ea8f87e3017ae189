#!/usr/bin/env python3
"""Checks the scripts, exercises and themes of earlier releases with today's program.

usage: recordings.py PROGRAM last|free-play|ARCHIVE

last       The files of the last release, which come from Git.  Its recordings must verify, and its solutions must pass.
free-play  The sessions that the last release recorded in the directory free-play.  They must verify.
ARCHIVE    The files of an older format.  Each must open whole; its results may have been corrected since.

A file that corrected.txt lists must open whole too.  Each of the list's patterns must match a file that no longer verifies.
"""

import fnmatch
import io
import itertools
import pathlib
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[2]  # scripts name tests/fixtures
RECORDED = "demos", "demos/incidents", "tests/golden/scripts", "tests/golden/cluster", "tests/golden/incidents"
SKIPPED = 77


def run(program, *arguments, typed=""):
    return subprocess.run([program, *arguments], cwd=ROOT, input=typed, capture_output=True, encoding="utf-8", errors="replace")


def failure(done):
    """The output of a process that failed, or an empty string."""
    return f"{done.stdout}{done.stderr}(exit status {done.returncode})" if done.returncode else ""


def has_recorded_error(lines):
    """Whether the first block of recorded output in these lines has an error."""
    rest = itertools.dropwhile(lambda line: not line.startswith(b"|"), lines)
    return any(b"error:" in line.lower() for line in itertools.takewhile(lambda line: line.startswith(b"|"), rest))


def script_open_failure(program, path, excused):
    """Why a script does not run to its end, or has a newly rejected line whose number is not excused.  It rewrites the script."""
    lines = path.read_bytes().split(b"\n")
    done = run(program, "run", *(["--update"] if any(lines) else []), path)  # --update rejects an empty script
    rejected = re.findall(r":(\d+): warning: this command was rejected", done.stderr)
    new = [number for number in rejected if number not in excused and not has_recorded_error(lines[int(number):])]
    return failure(done) or (f"these lines are now rejected: {', '.join(new)}" if new else "")


def upgraded(path):
    """Keeps a script without a release line on etcd 3.4, as the upgrade steps of 1.0.25 say, and returns its path."""
    text = path.read_bytes()
    first = re.search(rb"^(#\?|[^#|~\s])", text, re.MULTILINE)
    if path.suffix == ".scope" and path.parent.name != "exercises" and first and b"# recorded by etcdscope " not in text:
        # A `new` below `user passwd` is a password.
        commands = re.sub(rb"(?m)^user passwd .*\n.*\n.*|^(new)\b(?!.*--etcd)", lambda m: b"new --etcd=3.4" if m[1] else m[0], text[first.start():])
        path.write_bytes(text[:first.start()] + b"set etcd 3.4\n" + commands)
    return path


def open_failure(program, path, excused=()):
    """Why a file does not open whole, or an empty string."""
    if path.suffix == ".json":
        return failure(run(program, "theme", "--check", path))
    if "exercises" in path.parts[-3:]:
        return failure(run(program, "repl", typed=f"demo {path}\n"))
    if path.parent.name == "bugs":
        done = run(program, "run", path)
        return "" if done.returncode == 1 and " is broken: " in done.stdout else "it violates no invariant\n" + done.stderr
    return script_open_failure(program, path, excused)


def result_failure(program, path):
    """Why a file no longer gives its result, or an empty string."""
    if path.parent.name == "solutions":
        return failure(run(program, "run", "--grade", path))
    if path.suffix == ".json" or path.parent.name in ("exercises", "bugs"):
        return open_failure(program, path)
    return failure(run(program, "run", "--verify", path))


def corrected_patterns():
    patterns = []
    for line in (HERE / "corrected.txt").read_text("utf-8").splitlines():
        if line and not line.startswith("#"):
            files, _, reason = line.partition(": ")
            if not reason.strip():
                sys.exit(f"corrected.txt: expected `FILE...: REASON`, not: {line}")
            patterns += files.split()
    return patterns


def files_in(directory):
    return {path.relative_to(directory).as_posix(): path for path in sorted(directory.rglob("*")) if path.is_file()}


def is_verified_elsewhere(name, path):
    """Whether the file is unchanged in today's tree, where `demo/verify` or `golden/` verifies it."""
    today = ROOT / name
    return name.rpartition("/")[0] in RECORDED and today.is_file() and today.read_bytes() == path.read_bytes()


def result_failures(program, directory, patterns):
    """Yields (name, text) for each file with an unlisted difference, and for each pattern that matches no difference."""
    unused = set(patterns)
    for name, path in files_in(directory).items():
        if is_verified_elsewhere(name, path):
            continue
        text = result_failure(program, upgraded(path))
        matching = {pattern for pattern in patterns if fnmatch.fnmatchcase(name, pattern.partition(":")[0])}
        if text and matching:
            unused -= matching
            text = open_failure(program, path, {pattern.partition(":")[2] for pattern in matching})
        yield name, text
    for pattern in sorted(unused):
        yield pattern, "corrected.txt lists this, but no such file differs"


def extract_last_release(directory):
    commit = re.search(r"^last_release=(\w+)", (ROOT / ".ci/run").read_text("utf-8"), re.MULTILINE)[1]
    if not shutil.which("git") or subprocess.run(["git", "cat-file", "-e", commit], cwd=ROOT, capture_output=True).returncode:
        print(f"the Git history with the last release, {commit}, is not available")
        sys.exit(SKIPPED)
    tar = subprocess.check_output(["git", "archive", commit, "themes", "tests/golden/bugs", *RECORDED], cwd=ROOT)
    with tarfile.open(fileobj=io.BytesIO(tar)) as archive:
        archive.extractall(directory)


def failures(program, subject, directory):
    patterns = corrected_patterns()
    of_free_play = [pattern for pattern in patterns if pattern.startswith("free-play/")]
    if subject == "last":
        extract_last_release(directory)
        return result_failures(program, directory, [pattern for pattern in patterns if pattern not in of_free_play])
    if subject == "free-play":
        shutil.copytree(HERE / "free-play", directory / "free-play")
        return result_failures(program, directory, of_free_play)
    with tarfile.open(subject) as archive:
        archive.extractall(directory)
    return ((name, open_failure(program, upgraded(path))) for name, path in files_in(directory).items())


def main(program, subject):
    with tempfile.TemporaryDirectory() as directory:
        checked = list(failures(pathlib.Path(program).resolve(), subject, pathlib.Path(directory)))
    failed = [(name, text) for name, text in checked if text]
    for name, text in failed:
        print(f"=== {name}\n{text}\n")
    print(f"{len(checked)} checked, {len(failed)} failed:", *(name for name, _ in failed))
    return 1 if failed or not checked else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if len(sys.argv) == 3 else __doc__)
