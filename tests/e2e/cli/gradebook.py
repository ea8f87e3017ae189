"""A class with one irregularity for each student gets one right row for each."""
import csv
import gzip
import io
import os
import pathlib
import pty
import subprocess
import tarfile
import tempfile
import unittest
import zipfile

SWAP = "exercise swap\ntxn then 'put /primary db2' 'put /standby db1'\n"
WRONG = 'exercise swap\nput /primary db2\n'
STALE = 'exercise stale-read\npartition S3\nput /color blue\nget /color --endpoints=S3 --consistency=s\n'
TRANSCRIPT = '''$ etcdscope repl
S1> exercise 14
note: Exercise 14 A stale read
note: Set-up: put /color red
S1> hint
note: Hint 1 of 2: Keep the put away from one member, and read from it with --endpoints.
S1> partition S3
S1> put /color blue
OK
note: Goal 1 of 2 is met: The put of blue is acknowledged.
S1> get /color --endpoints=S3 --consistency=s
/color
red
note: Solved with 3 commands, par 3.
S1> quit
'''


def encoded(content):
    return content.encode() if isinstance(content, str) else content


def zipped(files):
    out = io.BytesIO()
    with zipfile.ZipFile(out, 'w') as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return out.getvalue()


def tarred(files):
    out = io.BytesIO()
    with tarfile.open(fileobj=out, mode='w:gz') as archive:
        for name, content in files.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(encoded(content))
            archive.addfile(entry, io.BytesIO(encoded(content)))
    return out.getvalue()


# A student's files, or the content of a single file; the verdicts of swap and stale-read; a part of the notes.
CLASS = {
    'plain': ({'swap.scope': SWAP, 'stale-read.scope': STALE}, 'pass', 'pass', ''),
    'wrong': ({'swap.scope': WRONG}, 'fail', 'missing', ''),
    'nested': ({'a/b/c/swap.scope': SWAP}, 'pass', 'missing', ''),
    'txt': ({'swap.scope.txt': SWAP}, 'pass', 'missing', ''),
    'upper': ({'SWAP.SCOPE': SWAP, 'Stale.TXT': STALE}, 'pass', 'pass', ''),
    'empty': ({}, 'missing', 'missing', 'no solution'),
    'one-file': ({'all.scope': WRONG + STALE}, 'fail', 'pass', ''),
    'after-rejection': ({'all.scope': 'exercise swap\nkill S1\n' + STALE}, 'rejected', 'pass', 'all.scope:2: `kill S1`'),
    'copies': ({f'{i}.scope': SWAP for i in range(4)}, 'pass', 'missing', ''),
    'resubmitted': ({'v1/swap.scope': WRONG, 'v2/swap.scope': SWAP, 'v3/swap.scope': WRONG}, 'pass', 'missing', ''),
    'mac': ({'swap.scope': SWAP, '__MACOSX/._swap.scope': b'\0\5', '.DS_Store': b'\0'}, 'pass', 'missing', ''),
    'zip-inside': ({'solutions.zip': zipped({'s/swap.scope': SWAP, '__MACOSX/s/._swap.scope': 'x'})}, 'pass', 'missing', ''),
    'zip.ZIP': (zipped({'swap.scope': SWAP, 'stale.txt': STALE}), 'pass', 'pass', ''),
    'tar.tar.gz': (tarred({'./swap.scope': SWAP}), 'pass', 'missing', ''),
    'cut.zip': (zipped({'swap.scope': SWAP})[:60], 'missing', 'missing', 'cannot unpack'),
    'nothing.zip': (zipped({}), 'missing', 'missing', 'empty'),
    'accent.zip': (zipped({'Übung/lösung.scope': SWAP}), 'pass', 'missing', ''),
    'transcript': ({'session.txt': TRANSCRIPT}, 'missing', 'pass', ''),
    'number': ({'a.scope': SWAP.replace('swap', '3')}, 'pass', 'missing', ''),
    'quotes': ({'a.scope': 'exercise swap\ntxn then ‘put /primary db2’ “put /standby db1”\n'}, 'pass', 'missing', ''),
    'dash': ({'a.scope': STALE.replace('--c', '–c').replace('--e', '—e')}, 'missing', 'pass', ''),
    'no-break': ({'a.scope': STALE.replace(' ', '\xa0')}, 'missing', 'pass', ''),
    'windows': ({'a.txt': SWAP.replace('\n', '\r\n').encode('utf-16')}, 'pass', 'missing', ''),
    'word': ({'a.docx': zipped({'word/document.xml': SWAP})}, 'missing', 'missing', 'word/a.docx: expected'),
    'readme': ({'swap.scope': SWAP, 'README.txt': 'Dear teacher\n'}, 'pass', 'missing', 'README.txt'),
    'signed': ({'a.txt': 'Ann Lee, group 2\n\n' + SWAP}, 'pass', 'missing', ''),
    'unknown': ({'a.scope': 'exercise sawp\n'}, 'missing', 'missing', 'unknown exercise "sawp"'),
    'loose.scope': (SWAP, 'pass', 'missing', ''),
    'José Ñ, "Pepe"': ({'swap.scope': SWAP}, 'pass', 'missing', ''),
    '=1+1': ({'swap.scope': ''}, 'missing', 'missing', 'no command'),
}


def grade(form, *paths):
    return subprocess.run([os.environ['ETCDSCOPE'], 'run', '--grade=' + form, *paths], capture_output=True, encoding='utf-8')


class Gradebook(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.root = pathlib.Path(directory.name, 'class')
        self.files = {}
        for student, (files, *_) in CLASS.items():
            is_folder = isinstance(files, dict)
            self.files.update({student + '/': ''} if is_folder else {student: files})
            self.files.update({f'{student}/{name}': content for name, content in files.items()} if is_folder else {})
        for name, content in self.files.items():
            path = self.root / name
            (path if name.endswith('/') else path.parent).mkdir(parents=True, exist_ok=True)
            if not name.endswith('/'):
                path.write_bytes(encoded(content))

    def check(self, *paths):
        report = grade('gradebook', *paths)
        if 'install libarchive' in report.stdout:
            self.skipTest('libarchive is not installed')
        rows = list(csv.reader(io.StringIO(report.stdout)))
        self.assertEqual((report.returncode, rows[:1]), (1, [['student', 'swap', 'stale-read', 'total', 'notes']]))
        self.assertEqual(len(rows), 1 + 30)
        for student, swap, stale, total, notes in rows[1:]:
            _, *verdicts, note = CLASS[os.path.basename(student).lstrip("'")]
            self.assertEqual([swap, stale, int(total), bool(notes)], [*verdicts, verdicts.count('pass'), bool(note)], (student, notes))
            self.assertIn(note.split('/')[-1], notes)
            self.assertNotIn(student[0], '=+-@')

    def test_a_directory(self):
        self.check(self.root)

    def test_a_path_for_each_student(self):
        self.check(*self.root.iterdir())

    def test_an_archive_of_the_class(self):
        for prefix in '', 'class/':
            path = self.root.with_suffix('.zip')
            path.write_bytes(zipped({prefix + name: content for name, content in self.files.items()}))
            self.check(path)

    def test_other_files_are_named_and_do_not_fail(self):
        report = grade('csv', self.root / 'mac', self.root / 'readme', self.root / 'word', self.root / 'empty')
        self.assertEqual((report.returncode, len(report.stdout.splitlines())), (0, 3))
        self.assertEqual(len(report.stderr.splitlines()), 3)
        for name in 'README.txt', 'a.docx', 'empty has no solution':
            self.assertIn(name, report.stderr)

    def students(self, files):
        path = self.root.with_suffix('.zip')
        path.write_bytes(zipped(files))
        report = grade('gradebook', path)
        if 'install libarchive' in report.stdout:
            self.skipTest('libarchive is not installed')
        return [row[0] for row in csv.reader(io.StringIO(report.stdout))][1:]

    def test_unrelated_files_leave_the_status(self):
        others = {'log.gz': gzip.compress(b'started\n'), 'cut.zip': b'PK', 'empty.tar': b'',
                  'notes.txt': b'exercise counter\nI found this one hard.\n', 'todo.txt': b'exercise swap\n'}
        for name, content in others.items():
            (self.root / 'plain' / name).write_bytes(content)
        report = grade('text', self.root / 'plain')
        self.assertEqual((report.returncode, len(report.stderr.splitlines())), (0, len(others)), report)
        for name in others:
            self.assertIn(name, report.stderr)
        self.assertEqual(grade('text', self.root / 'plain' / 'cut.zip').returncode, 1)

    def test_hidden_files_get_no_row(self):
        files = {'ann/a.scope': SWAP, '.gitignore': 'x', '.github/ci.yml': 'x', 'README.txt': 'x'}
        for prefix in '', 'class/':
            self.assertEqual(self.students({prefix + name: text for name, text in files.items()}), ['README.txt', 'ann'])

    def test_an_archive_of_one_student(self):
        self.assertEqual(self.students({'bob/y.scope': SWAP, 'bob/solutions/x.scope': STALE}), ['bob'])


NAMES = [f'{first} {last}' for first in ('Ada', 'Zoë', 'Bo', 'Li', 'Jean-Luc') for last in ('Ng', 'Roy', 'Lee', 'Kim', 'Diaz', 'Fox')]


def homework(i):
    """The files of student i, and the verdicts of swap and stale-read."""
    return [({'swap.scope': SWAP, 'stale_1_2.scope': STALE}, ['pass', 'pass']), ({'all.scope': WRONG + STALE}, ['fail', 'pass']),
            ({'swap.scope': SWAP}, ['pass', 'missing'])][i % 3]


def canvas(i, name):
    student = name.lower().replace(' ', '').replace('-', '')
    late = 'LATE_' * (i % 4 == 0)
    return student, {f'{student}_{late}{700 + i}_{9000 + 2 * i + k}_{file}': text for k, (file, text) in enumerate(homework(i)[0].items())}


def moodle(separator):
    def pack(i, name):
        prefix = f'{name}_{700 + i}_assignsubmission_'
        comment = {f'{prefix}onlinetext{separator}onlinetext.html': 'Sorry!'} if i == 7 else {}
        return name, {f'{prefix}file{separator}{file}': text for file, text in homework(i)[0].items()} | comment
    return pack


def classroom(i, name):
    repository = 'hw1-' + name.replace(' ', '')
    usual = dict.fromkeys(['README.md', 'LICENSE', '.gitignore', '.github/workflows/classroom.yml', '.git/HEAD'], 'x')
    return repository, {f'{repository}/{file}': text for file, text in (homework(i)[0] | usual).items()}


class Downloads(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.scratch = directory.name

    def unpacked(self, files):
        root = pathlib.Path(tempfile.mkdtemp(dir=self.scratch))
        for name, text in files.items():
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_bytes(encoded(text))
        return root

    def rows(self, *arguments, warnings=0):
        report = grade('gradebook', *arguments)
        if 'install libarchive' in report.stdout:
            self.skipTest('libarchive is not installed')
        self.assertEqual(len(report.stderr.splitlines()), warnings, report.stderr)
        return [row[:-1] for row in csv.reader(io.StringIO(report.stdout))]

    def test_each_platform_gives_the_same_rows(self):
        for pack, comments in (canvas, 0), (moodle('_'), 1), (moodle('_/'), 1), (moodle('/'), 1), (classroom, 0):
            files, expected = {}, []
            for i, name in enumerate(NAMES):
                student, own = pack(i, name)
                files |= own
                expected.append([student, *homework(i)[1], str(homework(i)[1].count('pass'))])
            enclosed = self.unpacked({'download/' + name: text for name, text in files.items()})
            for path in enclosed, self.unpacked({'class.zip': zipped(files)}) / 'class.zip':
                self.assertEqual(self.rows(path, warnings=comments)[1:], sorted(expected))

    def test_ids_are_the_last_column(self):
        for pack in canvas, moodle('/'), classroom:
            files, ids = {}, {}
            for i, name in enumerate(NAMES[:5]):
                student, own = pack(i, name)
                files |= own
                ids[student] = '' if pack is classroom else str(700 + i)
            root = self.unpacked(files)
            plain, with_ids = (list(csv.reader(io.StringIO(grade('gradebook', *flags, root).stdout))) for flags in ([], ['--ids']))
            self.assertEqual([row[:-1] for row in with_ids], plain)
            self.assertEqual({row[0]: row[-1] for row in with_ids}, {'student': 'id'} | ids)
        self.assertEqual(grade('csv', '--ids', root).returncode, 2)

    def test_the_download_marks_of_windows_are_ignored(self):
        marks = dict.fromkeys(['ada/a.scope:Zone.Identifier', 'bo.scope:Zone.Identifier'], '[ZoneTransfer]')
        files = {'ada/a.scope': SWAP, 'bo.scope': SWAP} | marks
        for path in self.unpacked(files), self.unpacked({'class.zip': zipped(files)}) / 'class.zip':
            self.assertEqual(self.rows(path)[1:], [['ada', 'pass', '1'], ['bo.scope', 'pass', '1']])
        named = sorted(self.unpacked(files).iterdir())
        self.assertEqual(grade('gradebook', *named).stdout, grade('gradebook', *named[:2]).stdout)

    def test_who_is_one_student(self):
        for files, students in [
            (['class/ada/a.scope', 'class/bo/a.scope', 'README.md'], ['ada', 'bo']),
            (['ada/solutions/a.scope'], ['ada']),
            (['ngbo_1_5_a.scope', 'ngbo_LATE_1_6_b.scope', 'ngbo_2_7_a.scope', 'li_3_8_a.scope'], ['li', 'ngbo (1)', 'ngbo (2)']),
            (['anon_x7Kp2_5_a.scope', 'LATE_anon_Qr4_6_a.scope'], ['anon (Qr4)', 'anon (x7Kp2)']),
            (['Bo_Ng_1_assignsubmission_file/v1/a.scope', 'Bo_Ng_1_assignsubmission_file/v2/a.scope'], ['Bo_Ng']),
        ]:
            self.assertEqual([row[0] for row in self.rows(self.unpacked(dict.fromkeys(files, SWAP)))[1:]], students)

    def test_a_class_that_becomes_one_row_gets_a_warning(self):
        root = self.unpacked({'download/class/ada/a.scope': SWAP, 'download/class/bo/a.scope': WRONG})
        self.assertIn('count for the only student, download', grade('gradebook', root).stderr)
        self.assertEqual(self.rows(root / 'download')[1:], [['ada', 'pass', '1'], ['bo', 'fail', '0']])

    def test_ambiguous_names_get_a_warning_whatever_the_files_hold(self):
        """The rows are those of 0.4.0.  None: each file has one."""
        for names, students in [
            (['class/ada.scope', 'class/bo.scope'], ['class']),
            (['class/ada-swap.scope', 'class/bo-stale-read.scope'], ['class']),
            (['ada/a.scope', 'ada/old/a.scope'], ['ada']),
            (['ada/a.scope', 'ada/old/a.txt'], ['ada']),
            (['lab_1_2_ada.scope', 'lab_1_2_bo.scope'], None),
            (['lab_1_501_ada.scope', 'lab_1_502_bo.scope'], None),
            (['lab_1_501_ada.scope', 'lab_1_502_bo.scope', 'lab_2_503_cy.scope'], None),
            (['ngbo_71_5_solutions.scope', 'ngbo_71_6_solutions-1.scope'], None),
            (['ngbo_71_5_swap.scope', 'ngbo_LATE_71_6_b.scope'], None),
        ]:
            for first, options in (SWAP, []), (STALE, []), (STALE, ['--assigned=swap']), ('exercise sawp\n' + STALE, ['--assigned=swap']):
                with self.subTest(names=names, first=first, options=options):
                    report = grade('gradebook', *options, self.unpacked(dict.fromkeys(names, SWAP) | {names[0]: first}))
                    self.assertEqual([row[0] for row in csv.reader(io.StringIO(report.stdout))][1:], students or names)
                    self.assertIn('count for the only student' if students else 'have a row each', report.stderr)

    def test_a_repository_without_work_gets_a_row(self):
        path = self.unpacked({'class.zip': zipped({'ada/a.scope': SWAP, 'bo/LICENSE': 'x'})}) / 'class.zip'
        self.assertEqual(self.rows(path, warnings=1)[2], ['bo', 'missing', '0'])

    def test_only_assigned_exercises_count(self):
        root = self.unpacked({'ada.scope': WRONG + STALE, 'bo.scope': SWAP})
        self.assertEqual(self.rows('--assigned=14,counter,e14', root, warnings=1),
                         [['student', 'stale-read', 'counter', 'total'], ['ada.scope', 'pass', 'missing', '1'],
                          ['bo.scope', 'missing', 'missing', '0']])
        self.assertEqual(self.rows('--assigned=14', '--assigned=swap,14', root)[0], ['student', 'stale-read', 'swap', 'total'])
        self.assertEqual(grade('text', '--assigned=14', root).returncode, 0)
        for assigned in 'sawp', '', '3,,14', 'counter':
            report = grade('text', '--assigned=' + assigned, root)
            self.assertEqual((report.returncode, report.stdout, len(report.stderr.splitlines())), (2, '', 1))

    def test_a_byte_order_mark_only_on_request(self):
        root = self.unpacked({'Zoë/a.scope': SWAP + STALE})
        for form in 'csv', 'gradebook':
            self.assertEqual(grade(form, '--bom', root).stdout, '\ufeff' + grade(form, root).stdout)
        self.assertEqual(grade('json', '--bom', root).returncode, 2)

    def test_progress_is_shown_at_a_terminal_and_erased(self):
        screen, terminal = pty.openpty()
        subprocess.run([os.environ['ETCDSCOPE'], 'run', '--grade=gradebook', self.unpacked({'a.scope': SWAP, 'b.scope': SWAP})],
                       stdout=subprocess.DEVNULL, stderr=terminal, check=True)
        os.write(terminal, b'end')
        shown = b''
        while not shown.endswith(b'end'):
            shown += os.read(screen, 4096)
        os.close(terminal)
        os.close(screen)
        self.assertTrue(shown.endswith(b'solutions graded: 1\r' + b' ' * 19 + b'\rend'), shown)


if __name__ == '__main__':
    unittest.main()
