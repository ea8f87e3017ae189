"""See slow-typed-lessons.sh.  e2e/web/typed-lessons types the same lessons in the page, and steps through the exports."""
import os
import pathlib
import re
import subprocess
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
PROGRAM = os.environ["ETCDSCOPE"]


def lessons():
    """Yields the name, the typed lines and the saved lines of each lesson."""
    for text in (HERE / "typed-lessons.txt").read_text().split("\n=== ")[1:]:
        name, *lines = text.strip().split("\n")
        yield (name, [line.removeprefix("typed: ") for line in lines if not line.startswith("saved: ")],
               [line.removeprefix("saved: ") for line in lines if not line.startswith("typed: ")])


def written(path):
    lines = pathlib.Path(path).read_text().splitlines()
    return [line for line in lines if not re.match(r"\||set etcd |# recorded by ", line)]


def at_terminal(*lines):
    return subprocess.run([HERE / "on-terminal", PROGRAM, "repl"], input="\n".join([*lines, "quit", "quit", ""]),
                          stdout=subprocess.PIPE, text=True, check=True).stdout


class TypedLessons(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        os.chdir(directory.name)
        for kind in "STATE", "DATA", "CONFIG":
            os.environ[f"XDG_{kind}_HOME"] = os.path.join(directory.name, ".home")

    def assert_key_equals_that_of_the_file(self, name, typed):
        os.makedirs("typed", exist_ok=True)
        at_terminal(*typed, f"save {name}.scope", f"export typed/{name}.html --answer-key", f"demo ./{name}.scope",
                    f"export {name}.html --answer-key")
        self.assertEqual(pathlib.Path("typed", name + ".html").read_text(), pathlib.Path(name + ".html").read_text())

    def test_slips_are_in_no_file(self):
        for name, typed, saved in lessons():
            with self.subTest(name):
                self.assert_key_equals_that_of_the_file(name, typed)
                self.assertEqual(written(name + ".scope"), saved)
        verified = subprocess.run([PROGRAM, "run", "--verify=all", "."], stdout=subprocess.PIPE, text=True)
        self.assertEqual(verified.stdout, "10 passed, 0 failed\n")

    def test_questions_extend_an_opened_lesson(self):
        pathlib.Path("first.scope").write_text("# Title\n#? One?\nput a 1\n")
        self.assert_key_equals_that_of_the_file("more", ["demo first.scope", "goto end", "#? Two?", "show store", "#? Three?", "put b 1"])
        self.assertEqual(written("more.scope"), ["# Title", "#? One?", "put a 1", "#? Two?", "show store", "#? Three?", "put b 1"])

    def test_every_look_takes_keep(self):
        looks = ["show members --keep", "why --keep", "why --keep leader", "why S2 --keep | head -1", "why lease 1 --keep", "check --keep",
                 "trace --keep", "history a --keep", "deleted --keep", "diff 1 2 --keep", "whatif --keep", "whatif put k v --keep"]
        printed = at_terminal("put a 1", *looks, "why --keep; why --keeper", "whatif --keep frobnicate", "save s.scope")
        self.assertEqual(written("s.scope"), ["put a 1", *looks, "why --keep"])
        self.assertNotIn("Not saved", printed)
        self.assertIn("why --keep leader\n| S1 ", pathlib.Path("s.scope").read_text())

    def test_an_exercise_saves_no_look(self):
        at_terminal("exercise stale-read", "#? Mine?", "show store", "save s.scope")
        self.assertNotIn("show store", written("s.scope"))

    def test_a_lesson_that_is_cut_short_is_not_exported(self):
        lesson = ["#? One?", "put a 1", "#? Two?", "put b 1", "#? Three?", "put c 1"]
        for start, branch in ([], "main"), (["put x 1", "undo"], "b"):
            printed = at_terminal(*start, *lesson, "back 2", "put b 2", "export a.html", "export a.html --no-answers",
                                  "export a.html --worksheet", "save s.scope --force")
            loss = f"lacks `#? Three?`, to which `branch {branch}` returns"
            self.assertEqual(printed.count(f"this branch {loss}. To export it as it is"), 3)
            self.assertIn("s.scope " + loss, printed)
            self.assertFalse(os.path.exists("a.html"))
        at_terminal("demo s.scope", "export a.html --worksheet")
        self.assertIn("Two?", pathlib.Path("a.html").read_text())

    def test_new_leaves_the_questions_of_a_demo_behind(self):
        at_terminal("demo 1", "goto 1", "ask Why?", "ask How?", "new", "#? One?", "put a 1", "export a.html --worksheet")
        self.assertIn("One?", pathlib.Path("a.html").read_text())


if __name__ == "__main__":
    unittest.main()
