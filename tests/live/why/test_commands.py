"""Every command and flag that `why` names exists in real etcd, and the checks for a lost quorum work without one."""

import functools
import pathlib
import re
import subprocess
import unittest

import catalogue
from steps import Steps
from testbed import SERIES, Testbed, programs
from realetcd import Unavailable

FLAG = re.compile(r"(?<![\w-])--[a-z][a-z0-9-]*[a-z0-9](?![\w-])")
VERSION = re.compile(r"\b3\.\d\b")
LOST_QUORUM = re.compile(r"quorum|no leader|no majority|without a leader|lack of a leader|missing members|reach a majority")
NEEDS_QUORUM = re.compile(r"endpoint health|#.*needs a quorum")  # its failure is the result
GROUPS = "alarm|auth|endpoint|lease|member|role|snapshot|user"
ROWS = list(catalogue.rows())


def elsewhere():
    """The flags and commands of other programs and other versions."""
    lines = (pathlib.Path(__file__).parent / "elsewhere.txt").read_text().splitlines()
    return {name.strip() for line in lines if not line.startswith("#") for name in line.partition(":")[2].split(",")}


@functools.cache
def usage(series, program, *words):
    return subprocess.run([programs(series) + "/" + program, *words, "--help"], env={}, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT).stdout


@functools.cache
def commands(series):
    """Maps each command, such as "etcdctl member add", to its flags."""
    names = re.findall(r"^\t([a-z][a-z -]*)\t", usage(series, "etcdctl").partition("COMMANDS:")[2], re.M)
    found = {"etcdctl " + name: usage(series, "etcdctl", *name.split()) for name in names}
    pending = ["etcdutl"] if series != "3.4" else []
    for name in pending:
        text = usage(series, *name.split())
        children = re.findall(r"^  ([a-z]\S*) ", text.partition("Available Commands:")[2], re.M)
        pending += [name + " " + child for child in children]
        if not children:
            found[name] = text
    return {name: set(re.findall(r"^\s+(?:-\w, )?(--[\w-]+)", text, re.M)) for name, text in found.items()}


def is_server_flag(series, flag):
    """Asks the parser, since the help omits some flags."""
    return "not defined" not in usage(series, "etcd", flag + "=1")


def has_flag(series, flag):
    return any(flag in flags for flags in commands(series).values()) or is_server_flag(series, flag)


def has_command(series, line):
    program, *words = [word for word in line.split() if not word.startswith("-")]
    used = set(FLAG.findall(line)) - {"--help"}
    if program == "etcd":
        return all(is_server_flag(series, flag) for flag in used)
    if not words or words[0].isupper():
        return all(has_flag(series, flag) for flag in used)
    name = " ".join([program, *words]).replace("etcdctl compact ", "etcdctl compaction ")
    return any((name + " ").startswith(known + " ") and used <= flags for known, flags in commands(series).items())


def etcd_commands(row):
    """Those of etcd's three programs, from a row's commands and from quotes in its prose."""
    for text in row.commands + re.findall("`(.*?)`", row.prose):
        for line in re.split(r"\||&&|;| -- ", text.partition("#")[0]):
            line = re.sub(r"^(?=(%s) [a-z])" % GROUPS, "etcdctl ", line.strip())
            if re.match(r"etcd(ctl|utl)? ", line):
                yield line


def is_available(row, has, name):
    """What only one series has needs a version number in its row."""
    present = [has(series, name) for series in SERIES]
    return all(present) or (any(present) and bool(VERSION.search(" ".join([row.prose, *row.commands]))))


class Commands(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        try:
            for series in SERIES:
                programs(series)
        except Unavailable as lack:
            self.skipTest(str(lack))

    def assert_exist(self, has, uses):
        excused = elsewhere()
        self.assertGreater(len(uses), 100)
        missing = ["%s  in %s" % (name, row.name) for row, name in uses if name not in excused and not is_available(row, has, name)]
        if missing:
            self.fail("correct these, name their version in the row, or list them in elsewhere.txt:\n" + "\n".join(missing))

    def test_commands_exist(self):
        self.assert_exist(has_command, [(row, line) for row in ROWS for line in etcd_commands(row)])

    def test_flags_exist(self):
        """A flag in a quoted command belongs to that command."""
        self.assert_exist(has_flag, [(row, flag) for row in ROWS for flag in FLAG.findall(re.sub("`[^-`][^`]*`", "", row.prose))])

    def test_mistakes_are_detected(self):
        for line in ("etcdctl member delete ID", "etcdctl defrag --physical", "etcdutl snapshot save FILE", "etcd --endpoints=A"):
            self.assertFalse(has_command("3.5", line), line)
        self.assertFalse(has_flag("3.4", "--bump-revision"))

    def test_checks_work_without_a_quorum(self):
        checks = {}
        for row in ROWS:
            for line in row.commands if LOST_QUORUM.search(row.prose) else []:
                if line.startswith("etcdctl") and not NEEDS_QUORUM.search(line):
                    checks.setdefault(line.partition("#")[0].strip(), []).append(row.name)
        self.assertTrue(checks)
        for series in SERIES:
            with Testbed(series, 1) as bed:
                Steps(bed)("start C\nready C\nadd D\nlogs C lost leader")
                for line, names in checks.items():
                    with self.subTest(series=series, command=line, rows=names):
                        status, output = bed.run(line, patient=True)
                        self.assertEqual(status, 0, output)


if __name__ == "__main__":
    unittest.main()
