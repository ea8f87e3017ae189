"""Grades every solution, attempt and empty attempt, and replays the counterexamples.

expected.tsv is golden output.  The older verdicts came from an independent prototype, which drove release 1f623311 from outside;
the others are model-labelled.
"""
import csv
import glob
import json
import os
import re
import subprocess
import unittest

PROGRAM = os.environ['ETCDSCOPE']
FAULT = re.compile(r'^(kill|partition|cut|net) ', re.M)


def miscounts(out, script):
    """/n starts at 5, and B and the program add to it."""
    return out[-2] == '/n' and out[-1] != str(5 + script.count('as B put') + 1)


def misreports(out, script):
    """A job appears more or less than once, or another key does, or the list is limited."""
    words = ' '.join(out).split()
    jobs = set(re.findall(r'put (/jobs/\S*)', script)) - set(re.findall(r'del (\S+)', script))
    return any(words.count(job) != 1 for job in jobs) or '/jobs-old' in words or '--limit' in script


# What the output of a counterexample shows, by the task's own words.
SHOWS_FAILURE = {
    'counter': lambda out, script: miscounts(out, script) or out.count('FAILURE') == 8 or out[-2:] == ['/other', '1'],
    'exactly-once': miscounts,
    'list-then-watch': misreports,
    'fenced-write': lambda out, _: out[-1].endswith('from-A') or 'from-A' not in ' '.join(out),
    'claim': lambda out, _: out[-1] != 'yes' and out.count('OK') <= 1,
}


def run(*arguments, script=''):
    return subprocess.run([PROGRAM, 'run', *arguments], input=script, capture_output=True, text=True)


class Verdicts(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        with open('tests/golden/exercises/expected.tsv') as table:
            rows = csv.DictReader(table, delimiter='\t', quoting=csv.QUOTE_NONE)
            cls.expected = {row['file']: row for row in rows}
        report = run('--grade=json', 'tests/golden/exercises/attempts', 'demos/exercises/solutions')
        cls.graded = {grade['file']: grade for grade in json.loads(report.stdout)}

    def test_each_file_gets_its_verdict(self):
        self.assertEqual(self.graded.keys(), self.expected.keys())
        for file, row in self.expected.items():
            grade = self.graded[file]
            got = dict(grade, message=(grade['message'] or '').removeprefix('Not met: '),
                       fault='yes' if FAULT.search(grade['counterexample'] or '') else 'no')
            wanted = {field: value for field, value in row.items() if value != '-'}
            self.assertEqual({field: str(got[field]) for field in wanted}, wanted)

    def test_each_exercise_has_a_solution_at_par_and_an_empty_attempt_fails(self):
        exercises = glob.glob('demos/exercises/*.scope')
        self.assertEqual(len(exercises), 27)
        for path in exercises:
            solution = self.graded[path.replace('exercises/', 'exercises/solutions/')]
            self.assertEqual(solution['verdict'], 'pass')
            self.assertEqual(solution['commands'], solution['par'] or solution['goals'], path)
            empty = json.loads(run('--grade=json', '-', script=f'exercise {solution["exercise"]}').stdout)
            self.assertEqual(empty[0]['verdict'], 'fail', path)

    def test_each_counterexample_runs_and_shows_the_failure(self):
        failures = [grade for grade in self.graded.values() if grade['counterexample']]
        self.assertEqual({grade['exercise'] for grade in failures}, SHOWS_FAILURE.keys())
        for grade in failures:
            replay = run('--check=step', '-', script=grade['counterexample'])
            self.assertEqual((replay.returncode, replay.stderr), (0, ''), grade['file'])
            self.assertTrue(SHOWS_FAILURE[grade['exercise']](replay.stdout.splitlines(), grade['counterexample']), replay.stdout)


if __name__ == '__main__':
    unittest.main()
