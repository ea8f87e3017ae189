"""The notes of a reopened exercise agree with the pane GOALS, which is drawn from the attempt's state."""
import re
import subprocess
import unittest

from plain_advice import DEMOS, PROGRAM, WRONG_PROGRAM, Terminal, lesson_file, solution


def words(text):
    return ' '.join(text.split())


class Reopened(Terminal):
    def setUp(self):
        super().setUp()
        self.environment['TERM'] = 'dumb'  # repl then draws no line editor

    def crash(self):
        self.program.kill()
        self.program.wait()

    def read_goals(self):
        """Returns the status in the pane's title, and its text."""
        return re.search('─ GOALS (.*?) ─', self.type('show screen'))[1], words(self.type('show story'))

    def assert_tells_state(self, said, source, status, pane):
        told = words(said)
        questions = re.findall(r'(?m)^#\? (.*)', source)
        asked = re.fullmatch(r'question (\d+) of \d+', status)
        self.assertEqual(re.findall(r'Question (\d+) of', told), [asked[1]] if asked else [], said)
        self.assertEqual('note: Solved' in told, status == 'solved', said)
        self.assertEqual('note: Not solved' in told, status == 'not solved', said)
        self.assertEqual('note: Failed' in told, status.startswith('failed'), said)
        self.assertEqual('note: Rejected' in told, status == 'rejected', said)
        self.assertEqual('note: Your program ' + status in told, status.startswith('fails in'), said)
        if asked:
            self.assertIn(questions[int(asked[1]) - 1], told)
        if re.search(r'(?m)^#! exercise \S+ (make|repair)', source):
            for goal in re.findall('(?m)^#! goal (.*)', source):
                self.assertEqual('is met: ' + goal in told, '√ ' + goal in pane, said)
            for message in re.findall('(?m)^#! (?:tip|never) (.*)', source):
                self.assertEqual(message in told, message in pane, said)

    def check(self, number, *lines):
        """Returns the status of the attempt."""
        source = lesson_file('exercises', number).read_text()
        self.start('demo', f'e{number}')
        self.type(*[line for line in lines if line != 'submit'], 'save work.scope --force')
        saved = self.read_goals()  # a file does not store the verdict of a program
        program = self.type('edit') if saved[0] == 'not submitted' else ''
        self.type(*[line for line in lines if line == 'submit'])
        journaled = self.read_goals()
        for argument, goals in ('--restore', journaled), ('work.scope', saved):
            for mode in '--plain', 'repl':
                self.crash()
                with self.subTest(number=number, lines=lines, mode=mode, argument=argument):
                    self.assert_tells_state(self.start(argument, mode=mode), source, *goals)
                    if not goals[0].startswith('fails in'):  # which has the failing schedule instead
                        self.assertIn(program, self.said)
        self.crash()
        self.doCleanups()
        self.setUp()
        return journaled[0]


class Mistakes(Reopened):
    def test_predictions(self):
        self.assertEqual(self.check(1, 'submit 3', 'submit 3'), 'question 3 of 5')
        self.assertEqual(self.check(1, *['submit 0'] * 5), 'not solved')

    def test_a_failure_and_a_tip(self):
        self.assertRegex(self.check(17, 'put /x new'), '^failed')
        self.check(14, 'put /color blue')
        self.assertIn('note: Tip: ', self.said)

    def test_the_advice_of_a_failed_attempt(self):
        self.start('demo', 'e17')
        self.type('put /x new')
        self.crash()
        self.assertNotIn('meet the goals', self.start('--restore'))
        self.assertIn('meet the goals', self.follow())
        self.assertIn('note: Solved', self.type(*solution(17)))

    def test_a_counterexample(self):
        self.assertRegex(self.check(4, *WRONG_PROGRAM), '^fails in')

    def test_the_first_command_of_repl_gets_its_verdict(self):
        self.start('demo', 'e1')
        self.type(solution(1)[0])
        self.crash()
        self.start('--restore', mode='repl')
        self.assertIn('note: Right.', self.type(solution(1)[1]))
        self.crash()
        piped = subprocess.run([PROGRAM, 'repl', '--restore'], input='submit 0\n', env=self.environment, capture_output=True, text=True)
        self.assertRegex(piped.stdout, r'(?s)Question 3 .*note: Wrong\..*Question 4 ')


class Solutions(Reopened):
    def test_every_exercise_after_every_line(self):
        for path in sorted(DEMOS.glob('exercises/*.scope')):
            number = int(path.name[:2])
            lines = solution(number)
            for count in range(1, len(lines) + 1):
                status = self.check(number, *lines[:count])
            if status == 'not submitted':
                self.check(number, lines[0], 'submit')
                status = self.check(number, *lines, 'submit')
            self.assertEqual(status, 'solved', number)


if __name__ == '__main__':
    unittest.main()
