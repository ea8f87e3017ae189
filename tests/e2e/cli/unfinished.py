"""At a terminal, an unfinished program never spoils a pasted one, and is never lost."""
import os
import pathlib
import pty
import subprocess
import tempfile
import unittest

SOLUTION = pathlib.Path('demos/exercises/solutions/04-counter.scope').read_text()
UNFINISHED = 'exercise counter\nget /n\nput /n 6\n'


def pasted(text):
    return '\033[200~' + text + '\033[201~'


class Unfinished(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.home = pathlib.Path(directory.name)
        self.file = self.home / 'etcdscope/unfinished/counter.scope'
        self.file.parent.mkdir(parents=True)
        self.file.write_text(UNFINISHED)

    def session(self, keys, when_solved=None):
        """Returns what the terminal was sent.  when_solved is called once the keys have solved an exercise, and returns more keys."""
        keyboard, terminal = pty.openpty()
        environment = dict(os.environ, XDG_STATE_HOME=str(self.home), XDG_DATA_HOME=str(self.home), TERM='xterm')
        program = subprocess.Popen([os.environ['ETCDSCOPE'], 'repl'], stdin=terminal, stdout=terminal, stderr=terminal, env=environment)
        os.close(terminal)
        shown = b''
        while b'> ' not in shown:
            shown += os.read(keyboard, 4096)
        if when_solved:
            os.write(keyboard, keys.encode())
            while b'> ' not in shown.partition(b'Solved.')[2]:
                shown += os.read(keyboard, 4096)
            keys = when_solved()
        os.write(keyboard, (keys + 'quit\n').encode())
        try:
            while chunk := os.read(keyboard, 4096):
                shown += chunk
        except OSError:  # the program has closed its terminal
            pass
        os.close(keyboard)
        self.assertEqual(program.wait(), 0)
        return shown.decode()

    def copies(self):
        return [path.read_text() for path in self.home.glob('etcdscope/replaced/*')]

    def test_a_pasted_solution_starts_empty(self):
        transcript = ''.join('S1> ' + line for line in SOLUTION.replace('counter', '4').splitlines(True))
        for text in SOLUTION, '# mine\n' + SOLUTION.replace('\n', '\nhint\n\n', 1), transcript:
            self.file.write_text(UNFINISHED)
            self.assertIn('Solved. Holds', self.session(pasted(text) + 'submit\n'))
        self.assertEqual(self.copies(), [UNFINISHED] * 3)

    def test_a_paste_without_a_program_restores_it(self):
        self.session(pasted('exercise counter\nhint\n') + 'get /other\n')
        self.assertEqual((self.file.read_text(), self.copies()), (UNFINISHED + 'get /other\n', []))

    def test_a_partly_restored_program_is_copied(self):
        damaged = UNFINISHED + 'kill S1\nget /other\n'
        self.file.write_text(damaged)
        self.assertIn('restored only in part', self.session('exercise counter\nget /a\nget /b\n'))
        self.assertEqual((self.file.read_text(), self.copies()), (UNFINISHED + 'get /a\nget /b\n', [damaged]))

    def test_a_solved_exercise_copies_the_program_of_another_session(self):
        def begin_elsewhere():
            self.session(UNFINISHED)
            return 'goals\n'

        self.file.unlink()
        self.session(pasted(SOLUTION) + 'submit\n', begin_elsewhere)
        self.assertEqual((self.file.exists(), self.copies()), (False, [UNFINISHED]))


if __name__ == '__main__':
    unittest.main()
