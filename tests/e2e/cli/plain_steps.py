"""--plain tells the same of a step however it was reached, and its conclusion only at its end."""
import re
import subprocess
import unittest

from plain_advice import DEMOS, PROGRAM, Terminal, lesson_file

# These lines report what has changed since the last report, so they depend on the way.
CHANGES = re.compile(r'S\d: (leader|follower|pre-candidate|candidate|learner|down|its clock)|Bug o(n|ff): ')
ADVICE = ('To practise this demo', 'Next demo: ', 'Next exercise: ', 'To list all lessons', 'ENTER continues.')


def told(said):
    return [line for line in said.splitlines() if not CHANGES.match(line) and not line.startswith(('Answer: ', *ADVICE))]


class Lesson(Terminal):
    def assert_tells(self, expected, *lines):
        self.assertEqual(told(self.type(*lines)), expected, lines)

    def assert_matches_script(self, lines, script):
        commands = [line.removeprefix('Command: ') for line in lines if line.startswith('Command: ')]
        self.assertEqual(commands, re.findall(r'(?m)^[^#|~\n].*', script))
        for narration in re.findall(r'(?m)^# (?!recorded by)(.*)', script):
            self.assertIn(narration, lines)

    def check_inside(self, step, script, steps):
        events = int(re.search(r'it has (\d+)', self.type(f'goto {step}.999999999'))[1])
        if events and step + 1 in steps:
            self.assert_tells(steps[step], 'goto 0', f'goto {step}.{events}')
            self.assert_tells(steps[step + 1], '')
        if events < 2:
            return
        said = self.type('goto 0', f'goto {step}.1')
        for conclusion in ['Question: ', *re.findall(r'(?m)^# (.*)', script)]:
            self.assertNotIn(conclusion, said)
        self.assert_tells(steps[step], '')
        self.assertNotIn('Answer: ', self.said)
        self.assert_tells(steps[step], 'back event', f'goto {step}')

    def check_lesson(self, path):
        scripts = re.split(r'(?m)^(?=#\?)', path.read_text())
        self.type(f'demo {path}')
        steps = {step: told(self.type('')) for step in range(1, len(scripts))}
        for step in reversed(range(1, len(steps))):
            self.assert_tells(steps[step], 'back')
        self.assertNotIn('Command: ', self.type('back'))
        for step, lines in steps.items():
            self.assert_matches_script(lines, scripts[step])
            self.assert_tells(lines, 'goto 0', f'goto {step}')
            self.check_inside(step, scripts[step], steps)


class Quick(Lesson):
    def test_demos_with_events_and_without_a_command(self):
        self.start()
        self.check_lesson(lesson_file('', 1))
        self.check_lesson(lesson_file('', 5))

    def test_return_from_a_detour(self):
        self.start('demo', '1')
        step = told(self.type('', ''))
        self.assert_tells(step, 'put x 1', 'branch main')
        self.assert_tells(step, 'put y 1', 'goto 2', 'branch main')

    def test_setting_does_not_conclude_a_step(self):
        self.start('demo', '2')
        self.assertNotRegex(self.type('goto 2.2', 'set keys a'), 'Command: |mod_revision is now')

    def test_session_that_is_restored_inside_a_step(self):
        self.start('demo', '7')
        self.type('put x 1', 'branch main', 'goto 4.3')
        self.program.kill()
        self.program.wait()
        self.assertNotRegex(self.start('--restore'), 'Question: |The put succeeds')
        self.assertIn('The put succeeds', self.type(''))

    def test_recording_without_questions(self):
        (self.home / 'r.scope').write_text('put a 1\nput b 2\n# This is the third put.\nput c 3\nput d 4\n')
        self.start('demo', 'r.scope')
        step = told(self.type('goto 3.2', ''))
        self.assertIn('This is the third put.', step)
        for move in 'next', 'goto 3':
            self.assert_tells(step, 'goto 3.2', move)
        for moves in ('goto 3.2', 'goto 3.3'), ('goto 3.1', 'back event'), ('goto 2.2', 'next'), ('goto 3.2', 'get a'):
            self.assertNotRegex(self.type(*moves), 'third put|Command: ', moves)
        self.assertNotIn('Command: ', self.type('branch main', 'goto 3.2', 'next; get a'))

    def test_pipe_takes_a_line_for_the_rest_of_a_step(self):
        said = subprocess.run([PROGRAM, '--plain', 'demo', '1'], input='goto 4.1\n\n\n', env=self.environment,
                              capture_output=True, text=True, check=True).stdout
        self.assertEqual(re.findall(r'Step \d+|Answer', said), ['Step 4', 'Step 4', 'Answer', 'Step 5'])


class AllLessons(Lesson):
    def test_lessons_without_kubernetes(self):
        self.start()
        for path in sorted([*DEMOS.glob('*.scope'), *DEMOS.glob('incidents/*.scope')]):
            if not re.search('(?m)^kube', path.read_text()):
                with self.subTest(path.name):
                    self.check_lesson(path)


if __name__ == '__main__':
    unittest.main()
