"""Without --force, no command destroys a line that a user has written, and every script that the program writes is whole.

SESSIONS sets the number of random sessions.
"""
import os
import pathlib
import random
import subprocess
import tempfile
import unittest

TALK = '# One\n#? A?\nput a 1\n#? B?\n#= The only copy.\nget a\n'
END_MARK = 'end-of-the-lines'


class Session:
    """The program, reading a pipe."""

    def __init__(self, directory, *arguments):
        state = {name: str(directory / '.home') for name in ('HOME', 'XDG_STATE_HOME', 'XDG_DATA_HOME', 'XDG_CONFIG_HOME')}
        self.process = subprocess.Popen([os.environ['ETCDSCOPE'], *arguments], cwd=directory, env=dict(os.environ, **state),
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding='utf-8')

    def type(self, *lines):
        """Returns what was printed until the lines had run.  The error for an unknown command marks their end."""
        self.process.stdin.write(''.join(line + '\n' for line in (*lines, END_MARK)))
        self.process.stdin.flush()
        printed = ''
        while END_MARK not in (line := self.process.stdout.readline()):
            assert line, 'the program has ended: ' + printed
            printed += line
        return printed

    def quit(self):
        printed = self.process.communicate('quit\n')[0]
        assert self.process.returncode in (0, 1, 2), printed
        return printed


class Case(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name)

    def write(self, name, content):
        (self.directory / name).write_bytes(content if isinstance(content, bytes) else content.encode())

    def append(self, name, line):
        with open(self.directory / name, 'a') as file:
            file.write(line + '\n')

    def read(self, name):
        return (self.directory / name).read_text()

    def files(self):
        return sorted(path.name for path in self.directory.iterdir() if path.is_file())

    def run_lines(self, *lines, arguments=('--plain',)):
        session = Session(self.directory, *arguments)
        return session.type(*lines) + session.quit()

    def assert_verified(self, paths, context=''):
        done = subprocess.run([os.environ['ETCDSCOPE'], 'run', '--verify', *paths], cwd=self.directory, capture_output=True, encoding='utf-8')
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr + context)


class OpenedScripts(Case):
    def assert_copied(self, content, *lines, name='talk.scope', copy='talk-1.scope'):
        with self.subTest(content=content, lines=lines):
            self.setUp()
            self.write(name, content)
            printed = self.run_lines('demo ' + name, *lines)
            self.assertEqual(self.files(), sorted([copy, name]))
            self.assertEqual((self.directory / copy).read_bytes(), content if isinstance(content, bytes) else content.encode())
            self.assertIn(f'{name} is kept in {copy}', printed)

    def assert_not_copied(self, content, *lines):
        with self.subTest(content=content, lines=lines):
            self.setUp()
            self.write('talk.scope', content)
            self.run_lines('demo talk.scope', *lines)
            self.assertEqual(self.files(), ['talk.scope'])
            self.assertIn('# recorded by', self.read('talk.scope'))

    def test_a_script_that_would_lose_lines_is_copied_once(self):
        for command in 'save', 'export', 'record':
            self.assert_copied(TALK, 'goto 1', 'put b 2', command + ' talk.scope', 'save talk.scope')
        self.assert_copied(TALK, 'new', 'save talk.scope')
        self.assert_copied(TALK, 'demo 1', 'save talk.scope')
        self.assert_copied(TALK, 'export talk.txt', name='talk.txt', copy='talk.txt-1.scope')
        self.assert_copied(TALK.encode('utf-16'), 'new', 'save talk.scope')
        self.assert_copied('put a 1  # a note\n', 'save talk.scope')
        self.assert_copied('put a 1\nquit\nput b 2\n', 'save talk.scope')
        self.assert_copied('put a 1\nwait 500ms\n', 'goto 2', 'back', 'wait 200ms', 'save talk.scope')
        self.assert_copied(pathlib.Path('demos/exercises/02-old-value.scope').read_text(), 'save talk.scope')

    def test_a_script_that_loses_nothing_is_not_copied(self):
        self.assert_not_copied(TALK, 'goto end', 'put b 2', 'save talk.scope')
        self.assert_not_copied(TALK.replace('\n', '\r\n'), 'save talk.scope')
        self.assert_not_copied(TALK.encode('utf-8-sig'), 'save talk.scope')
        self.assert_not_copied(TALK.encode('utf-16'), 'record talk.scope')
        self.assert_not_copied('put a 1\n| old\n\n \nwait 1\nwait 5ms\n# recorded by etcdscope 0.7.0\n', 'save talk.scope')

    def test_a_lesson_that_is_opened_by_name_is_copied(self):
        exercise = pathlib.Path('demos/exercises/02-old-value.scope').read_text().replace('exercise old-value', 'exercise mine')
        for text, opening in (TALK, 'demo mine'), (exercise, 'exercise mine'):
            for force in '', ' --force':
                self.setUp()
                path = '.home/etcdscope/demos/mine'
                (self.directory / path).parent.mkdir(parents=True)
                self.write(path + '.scope', text)
                self.assertIn('mine-1.scope', self.run_lines(opening, 'new', f'save {path}.scope{force}'))
                self.assertEqual(self.read(path + '-1.scope'), text)

    def test_a_name_opens_the_saved_demo_and_not_its_copy(self):
        path = '.home/etcdscope/demos/talk.scope'
        (self.directory / path).parent.mkdir(parents=True)
        self.write(path, TALK.replace('One', 'Demo 71: Zebra'))
        self.run_lines('demo talk', 'goto 1', 'put saved 2', 'save ' + path)
        self.assertIn('The only copy', self.read(path.replace('talk', 'talk-1')))
        for name in 'talk', 'Zebra', '71':
            self.assertIn('put saved 2', self.run_lines('demo ' + name, 'share'))
        self.write(path.replace('talk', 'talk-1'), '# Demo 70: Numbered\n' + TALK)  # it is now listed first
        self.assertIn('put saved 2', self.run_lines('demo talk', 'share'))
        self.assertIn('The only copy', self.run_lines('demo talk-1', 'share'))

    def test_a_copy_is_as_private_as_its_original(self):
        self.addCleanup(os.umask, os.umask(0o022))
        for mode in 0o600, 0o640:
            self.setUp()
            self.write('talk.scope', TALK)
            (self.directory / 'talk.scope').chmod(mode)
            self.run_lines('demo talk.scope', 'new', 'record talk.scope', 'put a 1', 'back', 'put a 2')
            self.assertEqual({name: (self.directory / name).stat().st_mode & 0o777 for name in self.files()},
                             {'talk.scope': mode, 'talk-1.scope': mode, 'talk-2.scope': mode})

    def test_a_write_without_a_copy_does_not_end_the_protection(self):
        for command in 'save', 'record':
            self.write(f'{command}.scope', TALK)
            self.run_lines(f'demo {command}.scope', f'{command} {command}.scope', 'goto 1', 'put b 2', f'save {command}.scope')
            self.assertIn('#= The only copy.', self.read(f'{command}-1.scope'))

    def test_steps_back_do_not_replace_the_copy(self):
        self.write('talk.scope', TALK)
        self.run_lines('demo talk.scope', 'goto end', 'put c 3', 'record talk.scope', 'goto 1', *['put b 2', 'back'] * 2, 'put b 3', 'back', 'put b 4')
        self.assertEqual(self.files(), ['talk-1.scope', 'talk-2.scope', 'talk.scope'])
        self.assertIn('#= The only copy.', self.read('talk-1.scope'))

    def test_a_restored_recording_is_still_protected(self):
        self.write('talk.scope', TALK)
        session = Session(self.directory, '--plain')
        session.type('demo talk.scope', 'record talk.scope')
        session.process.kill()
        session.process.communicate()
        self.run_lines('goto 1', 'put b 2', arguments=('--plain', '--restore'))
        self.assertIn('put b 2', self.read('talk.scope'))
        self.assertIn('#= The only copy.', self.read('talk-1.scope'))

    def test_nothing_is_written_if_the_copy_fails(self):
        text = TALK + '# ' + 'long ' * 2000 + '\n'
        self.write('talk.scope', text)
        done = subprocess.run(['sh', '-c', 'ulimit -f 4; exec "$ETCDSCOPE" repl'], cwd=self.directory, capture_output=True, encoding='utf-8',
                              input='demo talk.scope\nnew\nsave talk.scope\n', env=dict(os.environ, XDG_STATE_HOME=str(self.directory / '.home')))
        self.assertIn('talk.scope is not replaced without a copy', done.stderr)
        self.assertEqual((done.returncode, self.files(), self.read('talk.scope')), (2, ['talk.scope'], text))


class Recordings(Case):
    def assert_parts(self, printed, *commands):
        for number, command in enumerate(commands, 1):
            self.assertIn(f'is in class-{number}.scope', printed)
            self.assertIn(command, self.read(f'class-{number}.scope'))

    def test_each_load_ends_a_part(self):
        printed = self.run_lines('record class.scope', 'put first 1', 'demo 3', 'put second 2', 'demo e2', 'get /password', 'demo 4')
        self.assert_parts(printed, 'put first 1', 'put second 2', 'get /password')

    def test_each_return_to_the_script_ends_a_part(self):
        self.write('talk.scope', TALK)
        printed = self.run_lines('record class.scope', 'goto 1', 'put first 1', 'branch main', 'goto 1', 'put second 2', 'branch main',
                                 'goto 1', 'put third 3', 'whatif --open=1,1 get a', 'branch main', arguments=('demo', 'talk.scope'))
        self.assert_parts(printed, 'put first 1', 'put second 2', 'put third 3')

    def test_a_save_between_steps_back_leaves_whole_files(self):
        self.run_lines('record c.scope', 'put a 1', 'put b 2', 'back', 'put c 3', 'save c.scope', 'back', 'put d 4')
        self.assertIn('put c 3', self.read('c-1.scope'))
        self.assert_verified(['c.scope', 'c-1.scope'])

    def test_a_run_of_whatif_is_copied_only_if_something_was_typed_in_it(self):
        start = 'record class.scope', 'put a 1', 'put a 2'
        for version in '3.4', '3.6':
            self.setUp()
            self.run_lines('set etcd ' + version, *start, 'whatif --open=1,1', 'next', 'branch main', 'whatif --open=2,1', 'branch main')
            self.assertEqual(self.files(), ['class.scope'])
        for line in 'put mine 3', '# My words':
            self.setUp()
            self.assert_parts(self.run_lines(*start, 'whatif --open=1,1', 'next', line, 'branch main'), line)

    def test_a_command_in_a_run_of_whatif_does_not_drop_the_examined_one(self):
        for leave in 'put mine 3', 'whatif --open=1,2':
            self.setUp()
            self.assert_parts(self.run_lines('record class.scope', 'put a 1', 'put examined 2', 'whatif --open=1,1', leave), 'put examined 2')

    def test_a_step_back_replaces_no_copy_from_before_a_load(self):
        session = Session(self.directory, 'repl')
        session.type('record class.scope', 'put first 1', 'back', 'put second 2')
        os.utime(self.directory / 'class.scope', (0, 0))  # it counts as edited, so the load makes no part
        session.type('put second 3', 'demo 3', 'goto end', 'put third 4', 'back', 'put third 5')
        session.quit()
        self.assertIn('put first 1', self.read('class-1.scope'))

    def test_narration_alone_is_a_part(self):
        printed = self.run_lines('record class.scope', '# My words', 'demo 3', 'demo 4', 'say Hello', 'demo 5', arguments=('repl',))
        self.assert_parts(printed, '# My words', 'Hello')
        self.assertEqual(len(self.files()), 3)

    def test_only_a_step_back_replaces_a_copy(self):
        self.write('talk.scope', 'put a 1\nput b 2\nput c 3\n')
        printed = self.run_lines('goto end', 'put end 1', 'record class.scope', 'goto 1', 'put first 1', 'branch main',
                                 'goto 2', 'put second 2', 'branch b', 'branch main', arguments=('demo', 'talk.scope'))
        self.assert_parts(printed, 'put end 1', 'put first 1', 'put second 2')

    def test_a_load_copies_an_opened_recording_once(self):
        self.write('talk.scope', TALK)
        self.run_lines('demo talk.scope', 'record talk.scope', 'goto end', 'put z 1', 'demo 3')
        self.assertEqual(self.files(), ['talk-1.scope', 'talk.scope'])
        self.assertIn('put z 1', self.read('talk-1.scope'))

    def test_quit_names_the_copy_of_an_edit(self):
        session = Session(self.directory, 'repl')
        session.type('record class.scope', 'put a 1', 'put a 2')
        self.append('class.scope', '# an edit')
        self.assertIn('kept in class-1.scope', session.quit())

    def test_every_edit_is_copied_and_the_recording_continues(self):
        session = Session(self.directory, 'repl')
        session.type('record class.scope')
        for number in 1, 2:
            self.append('class.scope', f'# edit {number}')
            session.type(f'put k {number}')
        session.type('back', 'put k 3')
        self.append('class-3.scope', '# an edit of the copy')
        session.type('back', 'put k 4')
        session.quit()
        for number, line in enumerate(['# edit 1', '# edit 2', '# an edit of the copy', 'put k 3'], 1):
            self.assertIn(line, self.read(f'class-{number}.scope'))
        self.assertIn('put k 4', self.read('class.scope'))

    def test_sessions_that_quit_together_keep_their_own_work(self):
        sessions = [Session(self.directory, 'repl') for _ in range(8)]
        for number, session in enumerate(sessions):
            session.type('demo 1', f'put k {number}')
        for session in sessions:
            session.process.stdin.write('demo 2\n')
        for session in sessions:
            session.process.stdin.flush()
        for session in sessions:
            session.quit()
        kept = ''.join(path.read_text() for path in self.directory.glob('.home/etcdscope/work-*'))
        self.assertEqual([number for number in range(8) if f'put k {number}' not in kept], [])


class RandomSessions(Case):
    NAMES = 'talk.scope', 'talk.scope', 'talk.scope', './talk.scope', 'notes.scope', 'class.scope', 'talk-1.scope', 'class-1.scope'

    def new_line(self):
        """A line that no other file has, and that the program cannot produce by itself."""
        word = f'w{len(self.authored)}'
        line = self.random.choice(['put {} 1', 'get {}', 'put {} 2  # a note', '# {} is narration.', '#? Is {} asked?', '#= {} answers.'])
        self.authored.append(line.format(word))
        return self.authored[-1]

    def edit(self):
        """Appends in place, or replaces the file as some editors do."""
        name = self.random.choice(self.files())
        if self.random.random() < 0.5:
            self.append(name, self.new_line())
        else:
            self.write('.new', self.read(name) + self.new_line() + '\n')
            os.replace(self.directory / '.new', self.directory / name)
        self.edited.add(self.read(name))
        return '(edit of ' + name + ')'

    def command(self, number):
        name = self.random.choice(self.NAMES)
        moves = ['next', 'back', 'back', 'goto end', f'goto {self.random.randrange(5)}', 'branch main', 'branch b']
        typed = [f'put typed {number}', f'put typed {number}', 'wait 100ms', f'# typed {number}', 'new']
        loads = ['demo ' + name, 'demo ' + name, 'demo 1', 'source ' + name]
        writes = ['save ' + name, f'save {name} --all', 'export ' + name, 'record ' + name, 'record ' + name, 'record off']
        return self.random.choice(self.random.choice([moves, moves, typed, typed, loads, writes, writes]))

    def correction(self, number):
        """A command of a user who records, and often steps back."""
        return self.random.choice(['back', 'back', *[f'put typed {number}'] * 3, 'save class.scope', self.command(number)])

    def assert_written_scripts_verify(self, history):
        scripts = [*self.files(), *self.directory.glob('.home/etcdscope/work-*')]
        if written := [name for name in scripts if self.read(name) not in self.edited]:
            self.assert_verified(written, '\n'.join(history))

    def play(self, seed):
        self.random, self.authored, history = random.Random(seed), [], []
        for name in 'talk.scope', 'notes.scope':
            self.write(name, ''.join(self.new_line() + '\n' for _ in range(8)))
        self.edited = {self.read(name) for name in self.files()}
        session = Session(self.directory, self.random.choice(['repl', '--plain']))
        opening, command = ('record class.scope', self.correction) if seed % 3 == 2 else ('demo talk.scope', self.command)
        session.type(opening)
        for number in range(40):
            if self.random.random() < 0.1:
                history.append(self.edit())
            history.append(command(number))
            if 'the recording so far' in session.type(history[-1]):  # the next step back may replace that copy
                self.assert_written_scripts_verify(history)
        session.quit()
        return history

    def test_every_authored_line_is_kept_and_every_written_script_verifies(self):
        for seed in range(int(os.environ.get('SESSIONS', 15))):
            with self.subTest(seed=seed):
                self.setUp()
                history = self.play(seed)
                kept = {line for name in self.files() for line in self.read(name).splitlines()}
                self.assertEqual([line for line in self.authored if line not in kept], [], '\n'.join(history))
                self.assert_written_scripts_verify(history)


if __name__ == '__main__':
    unittest.main()
