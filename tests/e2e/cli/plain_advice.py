"""At a terminal, --plain names the command that continues a lesson, and that command works."""
import contextlib
import fcntl
import math
import os
import pathlib
import pty
import re
import struct
import subprocess
import tempfile
import termios
import unittest

DEMOS = pathlib.Path('demos').resolve()
PROGRAM = os.path.abspath(os.environ['ETCDSCOPE'])
COURSE = re.findall(r'"([ei]?\d+)"', pathlib.Path('src/session/interactive/course.def').read_text())
WRONG_PROGRAM = 'get /n', 'put /n $((VALUE+1))', 'submit'


def lesson_file(directory, number):
    return next((DEMOS / directory).glob(f'{int(number):02}-*.scope'))


def solution(number):
    lines = lesson_file('exercises/solutions', number).read_text().splitlines()
    return [line for line in lines if line and not line.startswith(('#', '|', 'exercise '))]


class Terminal(unittest.TestCase):
    """`said` is what the program has printed since the last line was typed."""

    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.home = pathlib.Path(directory.name)
        self.environment = dict(os.environ, **{f'XDG_{kind}_HOME': directory.name for kind in ('STATE', 'DATA', 'CONFIG')})

    def start(self, *arguments, mode='--plain'):
        self.keyboard, terminal = pty.openpty()
        self.program = subprocess.Popen([PROGRAM, mode, *arguments], stdin=terminal, stdout=terminal, stderr=terminal,
                                        env=self.environment, cwd=self.home)
        os.close(terminal)
        self.addCleanup(os.close, self.keyboard)
        self.addCleanup(self.program.wait)
        self.addCleanup(self.program.kill)
        return self.listen()

    def listen(self):
        shown = b''
        while not re.search(rb'\n\w+> \Z', shown):
            shown += os.read(self.keyboard, 65536)
        self.said = shown.decode().replace('\r', '').rpartition('\n')[0]
        return self.said

    def type(self, *lines):
        for line in lines:
            os.write(self.keyboard, line.encode() + b'\n')
            self.said = self.listen().partition('\n')[2]  # without the echo
        return self.said

    def advised(self):
        found = re.search(r'[Tt]ype: (.*)\Z', self.said)
        self.assertTrue(found, self.said)
        return found[1]

    def follow(self):
        self.assertNotRegex(self.type(self.advised()), '(?m)^Error')
        return self.said

    def finish_steps(self):
        while not re.search(r'Step (\d+) of \1\.', self.said):
            self.type('')

    def piped(self, *lines, status=0):
        done = subprocess.run([PROGRAM, '--plain'], input='\n'.join(lines) + '\n', env=self.environment, cwd=self.home,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.assertEqual(done.returncode, status, done.stdout)
        return done.stdout


class Lessons(Terminal):
    def test_a_command_leaves_a_demo(self):
        self.start('demo', '2')
        for lines in ['get a'], ['put a 1', 'back', 'put a 2'], ['new'], ['whatif put k v --open=1,1', 'put a 3']:
            self.type('goto 1', *lines)
            self.follow()
            self.assertIn('Step 2 of', self.type(''))

    def test_enter_repeats_the_advice(self):
        self.start('demo', '2')
        self.type('get a', '')
        self.assertEqual(self.advised(), 'branch main')
        self.type('demo e3', *solution(3), '')
        self.assertIn('note: Exercise ', self.follow())

    def test_going_back_outside_a_demo_repeats_the_advice(self):
        self.start('demo', '2')
        self.type('', 'get a', 'back')
        self.assertEqual(self.advised(), 'branch main')

    def test_a_rejected_line_at_a_question_of_a_demo(self):
        self.start('demo', '2')
        for line in 'hint', 'get a; bogus', 'kill 1':
            self.assertIn('ENTER continues.', self.type(line))

    def test_a_wrong_prediction(self):
        self.start('demo', 'e1')
        self.assertIn('`submit WORD`', self.type('3'))
        self.type(*['submit 0'] * 5)
        self.assertIn('Question 1 of 5', self.follow())
        self.assertNotIn('submit', self.type(*['submit 0'] * 5, 'hint'))
        self.type('submit 3')
        self.follow()
        self.assertIn('Solved', self.type(*solution(1)))

    def test_a_counterexample(self):
        self.start('demo', 'course')
        self.type('demo e4')
        self.assertEqual(self.advised(), 'submit')
        self.type(*WRONG_PROGRAM)
        self.assertEqual(self.advised(), 'edit')
        self.finish_steps()
        self.assertNotIn('Next', self.type(''))
        self.assertIn('2  put /n', self.follow())
        self.follow()
        self.type('get /n')  # which leaves the counterexample
        self.follow()
        self.assertEqual(self.advised(), 'submit')
        self.assertRegex(self.type('remove 1', 'edit 1 get /other', 'edit'), r'\Anote:  1  get /other .*\Z')

    def test_the_advice_for_goals(self):
        self.assertRegex(self.start('demo', 'e2'), '`undo` .* `hint`')
        self.assertIn('Hint 1', self.type('compact 6', 'hint'))
        self.assertIn('Solved', self.type('back', *solution(2)))

    def test_a_demo_outside_the_course(self):
        self.start('demo', '2')
        self.assertIn('type: exercise revisions\n', self.type('goto end'))
        self.assertIn('Demo 3 ', self.follow())

    def test_exercises_from_a_file(self):
        text = lesson_file('exercises', 1).read_text()
        (self.home / 'own.scope').write_text(text.replace('exercise revisions', 'exercise quorum'))  # also Demo 9
        self.start('own.scope')
        self.type(*['submit 0'] * 5)
        self.assertIn('Exercise: Count the revisions', self.follow())
        self.type(*solution(1))
        self.assertIn('Write path', self.follow())

    def test_demos_from_files(self):
        mine = self.home / 'etcdscope/demos'
        mine.mkdir(parents=True)
        (mine / 'a.scope').write_text('# First\n#? Why?\nput a 1\n')
        (mine / "b; it's.scope").write_text('# Second\n#? Why?\nput a 1\n')
        self.assertIn('ENTER continues.', self.start('demo', 'a.scope'))
        self.type('')
        self.assertIn('Second', self.follow())
        (self.home / 'script.scope').write_text('put a 1\n')
        self.type('demo script.scope', '')
        self.assertIn('Write path', self.follow())

    def test_the_file_of_solutions_is_named(self):
        self.start('demo', 'e3')
        named = re.fullmatch('saved 1 solution to (.*)', self.type(*solution(3), 'save --solutions'))
        self.assertTrue(named and (self.home / named[1]).exists(), self.said)

    def test_what_lessons_refer_to(self):
        self.assertIn('`show store` prints the pane MVCC STORE', self.start('demo', '1'))
        self.assertEqual(self.type(':help quorum'), self.type('help quorum'))
        self.assertRegex(self.type(': demo e2'), r'(?s)2 commands, par 2\..*"par 2" above')
        self.assertNotIn('show store', self.said)
        for lesson in '2', 'e1', 'e2', 'e4':
            self.assertIn('keyIndex', self.type('demo ' + lesson, 'show store'))

    def test_the_end_of_input_plays_a_demo_only_in_a_pipe(self):
        self.start('demo', 'course')
        os.write(self.keyboard, b'\x04')
        rest = b''
        with contextlib.suppress(OSError):  # Linux reports the program's end as EIO
            while part := os.read(self.keyboard, 65536):
                rest += part
        self.assertEqual((self.program.wait(), rest.count(b'Step')), (0, 0))
        self.assertIn('Demo 1 ', self.start('demo', 'course'))
        played = subprocess.check_output([PROGRAM, '--plain', 'demo', '1'], input='', env=self.environment, text=True)
        self.assertRegex(played, r'Step (\d+) of \1\.')

    def test_a_pipe_gets_no_advice(self):
        said = self.piped('demo 2', 'get a', 'demo e2', *solution(2), 'save --solutions', ':help', status=2)
        self.assertNotRegex(said, '[Tt]ype: |show store|target|saved 1')
        self.assertIn('unknown command ":help"', said)


class Steps(Terminal):
    def test_a_step_tells_each_command_with_its_output(self):
        (self.home / 'own.scope').write_text('put z 0\n#? One\nput a 1\n# Text\nget a\ncompact 9\ndel a\n#? Two\nget z\n')
        said = self.piped('demo own.scope', '', '', 'back', 'back')
        step = ('Command: put a 1\nOK\nCommand: get a\na\n1\nCommand: compact 9\nError: .* future revision\n'
                'Command: del a\n')
        self.assertEqual(len(re.findall('Step 1 of 2.\n' + step, said)), 2, said)
        self.assertIn('Step 2 of 2.\nCommand: get z\n', said)
        self.assertEqual(len(re.findall(step, self.piped(*['demo own.scope', 'next'] * 2))), 2)

    def test_single_events_are_told_only_under_stepping(self):
        (self.home / 'own.scope').write_text('#? One\nput a 1\n#? Two\nstepping on\nput b 2\nstep command\n')
        first, second = self.piped('demo own.scope', '', '').split('Step 2 of')
        self.assertNotIn('S2 appends entry', first)
        self.assertEqual(re.findall('S2 appends entry .', second), ['S2 appends entry 3'])
        for demo in '1', '8', '19':
            self.assertRegex(self.piped('demo ' + demo, *[''] * 11), r'\nS\d sends S\d ')


class Back(Terminal):
    def passed(self, line):
        return re.findall('(?m)^Stepped back.*', self.type(line))

    def test_it_names_the_command_and_retells_no_older_one(self):
        self.start('demo', 'e2')
        self.type('compact 6', 'get /password --rev=2', 'get /motd')
        for command in 'get /motd', 'get /password --rev=2', 'compact 6':
            self.assertEqual(self.passed('back'), ['Stepped back: ' + command])
            self.assertIn('S1: leader', self.said)
            self.assertNotRegex(self.said, 'Why:|Entry ')

    def test_several_commands_and_a_part_of_one(self):
        self.start()
        self.type(*[f'put k {i}' for i in range(15)])
        self.assertEqual(self.passed('back 2'), ['Stepped back: put k 14', 'Stepped back: put k 13'])
        self.assertEqual(self.passed('back event'), ['Stepped back into: put k 12'])
        self.assertEqual(self.passed('goto start')[-2:], ['Stepped back: put k 3', 'Stepped back: 3 more.'])

    def test_it_repeats_no_password(self):
        self.start()
        self.type('put a 1', 'user add kim:hunter2', 'get a --user=kim:hunter2', 'as A get a --user kim --password hunter2',
                  'grpc S1 -- user add lee:hunter2', 'whatif get a --user=kim:hunter2', 'user passwd kim\nhunter2\nhunter2')
        passed = self.passed('goto start')
        self.assertNotIn('hunter2', self.said)
        self.assertEqual((passed[0], *passed[-2:]), ('Stepped back: user passwd', 'Stepped back: user add', 'Stepped back: put a 1'))

    def test_a_replayed_command_has_no_masked_password(self):
        self.start()
        self.type('user add kim\nhunter2\nhunter2', 'put a 1', 'save own.scope')
        for lines in ('back 2', ''), ('demo own.scope', ''), ('whatif --open=0,1', ''):
            self.assertIn('Command: user add kim', self.type(*lines))
            self.assertNotIn('hunter2', self.said)

    def test_another_branch_undoes_nothing(self):
        self.start()
        self.type('put a 1', 'put a 2', 'back 2', 'put b 1', 'branch main', 'goto end')
        self.assertEqual(self.passed('branch b'), [])


class Rows(Terminal):
    def test_every_step_fits_the_terminal_that_the_manual_names(self):
        limit = int(re.search(r'80 columns and (\d+) rows', pathlib.Path('man/etcdscope.1').read_text())[1])
        self.start()
        fcntl.ioctl(self.keyboard, termios.TIOCSWINSZ, struct.pack('4H', limit, 80, 0, 0))
        self.type('help back')  # the width is read at a prompt
        for path in sorted([*DEMOS.glob('*.scope'), *DEMOS.glob('incidents/*.scope')]):
            self.type(f'demo {path}')
            while not re.search(r'Step\s+(\d+)\s+of\s+\1\.', self.said):
                rows = sum(max(1, math.ceil(len(line) / 80)) for line in self.type('').split('\n'))
                self.assertLess(rows, limit, self.said)  # the prompt takes a row too


class Course(Terminal):
    def take_demo(self, path):
        heard = ''
        while not re.search(r'Step (\d+) of \1\.', self.said):
            heard += self.type('') + '\n'
        steps = path.read_text().partition('\n#?')[2].splitlines()[1:]
        told = iter(re.findall('(?m)^Command: (.*)', heard))
        for line in steps:
            if line and line[0] not in '#|~':
                self.assertIn(line, told)  # which also checks the order

    def take_exercise(self, number):
        ends_with_submit = self.said.endswith('type: submit')
        self.type(*solution(number), *['submit'] * ends_with_submit)
        self.assertIn('Solved', self.said)

    def test_the_advice_leads_through_every_lesson(self):
        self.start('demo', 'course')
        for lesson in COURSE:
            if lesson != COURSE[0]:
                self.assertEqual(self.advised(), 'demo ' + lesson)
                self.follow()
            if lesson[0] == 'e':
                self.take_exercise(lesson[1:])
            else:
                self.take_demo(lesson_file('incidents' if lesson[0] == 'i' else '.', lesson.lstrip('i')))
        self.assertIn('The course is over', self.said)
        self.assertIn('Write path', self.follow())


if __name__ == '__main__':
    unittest.main()
