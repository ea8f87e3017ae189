"""Correcting a mistake costs nothing else: `undo`, `source`, and a command in a demo."""
import itertools
import os
import pathlib
import pty
import re
import select
import signal
import subprocess
import tempfile
import time
import unittest

PROGRAM = os.environ['ETCDSCOPE']
PATIENCE_S = 60
LEFT = '\033OD'
FRONT_ENDS = {'screen': [], 'repl': ['repl'], 'plain': ['--plain']}
SCRIPT = 'set etcd 3.6\nput a 1\nput b 1\n'
LESSON = '# Two puts\n#? First?\n#= Yes.\n# One.\nput a 1\n#?\n#two\nput b 1\n# The end.\n'


def commands(script):
    return [line for line in script.splitlines() if line and line[0] not in '#|']


def comments(script):
    return [line for line in script.splitlines() if line.startswith('#') and not line.startswith('# recorded by')]


def read_until(terminal, is_done):
    printed, deadline = b'', time.monotonic() + PATIENCE_S
    while not is_done():
        if time.monotonic() > deadline:
            raise TimeoutError(printed[-2000:])
        if select.select([terminal], [], [], 0.005)[0]:
            printed += os.read(terminal, 65536)
    return printed


class Case(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        """Begins in a new directory, which has script.scope and lesson.scope."""
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.home = pathlib.Path(directory.name)
        self.environment = dict(os.environ, TERM='xterm-256color', LINES='24', COLUMNS='80', ETCDSCOPE_MOTION='off',
                                XDG_STATE_HOME=directory.name, XDG_DATA_HOME=directory.name, XDG_CONFIG_HOME=directory.name)
        (self.home / 'script.scope').write_text(SCRIPT)
        (self.home / 'lesson.scope').write_text(LESSON)

    def read(self, name):
        return (self.home / name).read_text()

    def run_program(self, command, lines):
        return subprocess.run(command, input=''.join(line + '\n' for line in lines), cwd=self.home, env=self.environment,
                              capture_output=True, encoding='utf-8', timeout=PATIENCE_S, check=False)

    def pipe(self, *lines, arguments=('repl',)):
        done = self.run_program([PROGRAM, *arguments], lines)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done

    def printed_at_terminal(self, *lines, arguments=('repl',)):
        return self.run_program([pathlib.Path(__file__).resolve().with_name('on-terminal'), PROGRAM, *arguments], [*lines, 'quit']).stdout

    def type_and_kill(self, front_end, lines):
        self.type_and_signal(front_end, [*lines, 'save done.scope'], (self.home / 'done.scope').exists, signal.SIGKILL)

    def type_and_signal(self, front_end, lines, is_done, number):
        keys = ':' if front_end == 'screen' else ''
        keys += ''.join(line if line == LEFT else line + '\r' for line in lines)
        pid, terminal = pty.fork()
        if pid == 0:
            os.chdir(self.home)
            os.execve(PROGRAM, [PROGRAM, *FRONT_ENDS[front_end]], self.environment)
        try:
            os.write(terminal, keys.encode())
            read_until(terminal, is_done)
        finally:
            os.kill(pid, number)
            os.close(terminal)
            os.waitpid(pid, 0)

    def session(self, front_end, *lines):
        """Types the lines in a new directory, and returns the saved script.  A restore must give the same one."""
        self.setUp()
        self.type_and_kill(front_end, [*lines, 'save saved.scope'])
        self.pipe('save restored.scope', arguments=['--restore', 'repl'])
        self.assertEqual(self.read('restored.scope'), self.read('saved.scope'))
        return self.read('saved.scope')


class UndoRule(Case):
    """A command, a step back and another command give the same history as the last command alone."""
    PLACES = {
        'free play': ['put a 1'],
        'lesson': ['demo 3', 'goto end'],
        'lesson that is stepping': ['demo 1', 'goto end', 'goto 3'],
        'recording': ['record running.scope', 'put a 1'],
        'reopened script': ['demo script.scope', 'goto end'],
        'continued script': ['demo script.scope', 'goto end', 'put c 1', 'put d 1'],
        'continued lesson': ['demo lesson.scope', 'goto end', 'put c 1'],
        'start of a script': ['demo script.scope'],
        'middle of a script': ['demo script.scope', 'goto 2'],
        'recording in a script': ['demo script.scope', 'goto 2', 'record running.scope', 'put c 1'],
        'start of a lesson': ['demo lesson.scope'],
        'middle of a lesson': ['demo 3', 'goto 3'],
        'middle of a lesson that is stepping': ['demo 1', 'goto 3'],
        'stepped branch of a lesson': ['demo 1', 'goto 3', 'step', 'step', 'undo'],
        'before the start of such a branch': ['demo 1', 'goto 3', 'step', 'goto 2'],
    }
    MISTAKES = ['put x 1', 'del a', 'kill S1', 'partition S2', 'wait 3', 'put x 1 &', 'lock l &', 'stepping on']
    WAYS_BACK = {'screen': ['undo', LEFT], 'repl': ['undo']}

    def test_every_combination(self):
        for (place, start), (front_end, ways) in itertools.product(self.PLACES.items(), self.WAYS_BACK.items()):
            expected = self.session(front_end, *start, 'put z 9')
            self.assertIn('put z 9', commands(expected))
            for mistake, back in itertools.product(self.MISTAKES, ways):
                with self.subTest(place=place, front_end=front_end, mistake=mistake, back=back):
                    self.assertEqual(self.session(front_end, *start, mistake, back, 'put z 9'), expected)
                    if 'record running.scope' in start:
                        self.assertEqual(commands(self.read('running.scope')), commands(expected))


class Undo(Case):
    ADDED = 'demo script.scope', 'goto end', 'put c 1', 'put d 1'

    def test_one_added_command_is_taken_back(self):
        for front_end, back in ('screen', LEFT), ('screen', 'undo'), ('repl', 'back 1'), ('plain', 'back'):
            saved = self.session(front_end, *self.ADDED, back, 'put e 1')
            self.assertEqual(commands(saved), [*commands(SCRIPT), 'put c 1', 'put e 1'])

    def test_a_pipe_and_back_step_count_steps(self):
        expected = ['set etcd 3.6', 'put a 1', 'put e 1']
        done = self.pipe(*self.ADDED, 'undo', 'put e 1', 'save saved.scope')
        self.assertEqual((commands(self.read('saved.scope')), done.stderr), (expected, ''))
        self.assertEqual(commands(self.session('repl', *self.ADDED, 'back step', 'put e 1')), expected)

    def test_repl_names_what_was_undone(self):
        printed = self.printed_at_terminal('put a 1', 'user add eve:secret', 'put b 1', 'undo', 'undo', 'demo 3')
        undone = [line[line.index('Undone'):] for line in printed.splitlines() if 'Undone' in line]
        self.assertEqual(undone, ['Undone: put b 1', 'Undone: user add'])

    def test_it_is_named_in_a_line_of_several_commands(self):
        lines = 'put v 1', 'undo; put w 1', 'put x 1; undo && put y 1', 'undo 2; put z 1'
        for mode, start in itertools.product(['repl', '--plain'], [[], ['demo script.scope', 'goto 2']]):
            printed = self.printed_at_terminal(*start, *lines, arguments=[mode])
            self.assertEqual(re.findall(r'Undone: put (\w)', printed), ['v', 'x', 'y', 'w'], (mode, start))

    def test_plain_explains_the_rest_of_such_a_line(self):
        printed = self.printed_at_terminal('put a 1', 'undo; kill S2; kill S3; put b 1', arguments=['--plain'])
        self.assertRegex(printed, '(?s)Undone: put a 1.*Why: No response')

    def test_plain_keeps_the_question_after_a_step_back_and_forward(self):
        printed = self.printed_at_terminal('demo 3', 'goto 3', 'back; next', '=', arguments=['--plain'])
        self.assertIn('Answer:', printed.rpartition('Stepped back')[2])


class UndoAndSave(Case):
    PUTS = 'put a 1', 'put a 2', 'put a 3'

    def puts(self, front_end, *lines):
        return [line for line in commands(self.session(front_end, *lines)) if line.startswith('put ')]

    def test_undo_takes_the_command_out(self):
        for front_end in FRONT_ENDS:
            self.assertEqual(self.puts(front_end, 'record r.scope', *self.PUTS, 'undo', 'undo'), ['put a 1'])
            self.assertEqual(commands(self.read('r.scope')), ['set etcd 3.6', 'put a 1'])
        self.assertEqual(self.puts('repl', 'demo script.scope', 'goto end', 'undo'), ['put a 1'])
        self.assertEqual(self.puts('repl', 'demo script.scope', 'goto 2', 'put x 1', 'undo'), ['put a 1', 'put b 1'])
        self.pipe(*self.PUTS, 'undo', 'save piped.scope')
        self.assertEqual(commands(self.read('piped.scope')), ['set etcd 3.6', 'put a 1', 'put a 2'])

    def test_several_undos_make_one_copy_of_a_recording(self):
        self.pipe('record r.scope', *self.PUTS, 'undo', 'undo', 'back', 'put b 1')
        self.assertEqual({path.name: commands(path.read_text()) for path in self.home.glob('r*.scope*')},
                         {'r.scope': ['set etcd 3.6', 'put b 1'], 'r-1.scope.bak': ['set etcd 3.6', *self.PUTS]})

    def test_only_the_copy_that_undo_makes_is_no_script_of_its_directory(self):
        self.pipe('record r.scope', *self.PUTS, 'back', 'put b 1', 'put mistake 1', 'undo')
        self.printed_at_terminal('demo r.scope', 'goto end', 'record r.scope', 'put mistake 2', 'undo')
        self.assertEqual({path.name: commands(path.read_text())[-1] for path in self.home.glob('r*.scope*')},
                         {'r.scope': 'put b 1', 'r-1.scope': 'put a 3', 'r-1.scope.bak': 'put mistake 1', 'r-2.scope.bak': 'put mistake 2'})
        self.pipe('demo r-1.scope.bak', 'save again.scope')
        self.assertEqual(commands(self.read('again.scope'))[-1], 'put mistake 1')

    def test_an_abandoned_empty_branch_gets_no_file(self):
        self.pipe('put a 1', 'undo', 'goto end', 'save --all all.scope')
        self.assertEqual([path.name for path in self.home.glob('all*')], ['all.scope'])

    def test_the_work_file_lacks_it_too(self):
        self.printed_at_terminal(*self.PUTS, 'undo')
        self.assertEqual(commands(self.read('etcdscope/work-1.scope'))[-1], 'put a 2')
        self.assertEqual(commands(self.read('etcdscope/work-1-main.scope'))[-1], 'put a 3')

    def test_looking_back_loses_nothing(self):
        for front_end, back in ('screen', LEFT), ('repl', 'back'), ('plain', 'back 2'):
            self.assertEqual(self.puts(front_end, *self.PUTS, back), [*self.PUTS])
        self.assertEqual(self.puts('repl', *self.PUTS, 'undo', 'back'), ['put a 1', 'put a 2'])

    def test_a_move_forward_returns_to_the_command(self):
        for front_end, forward in [('screen', 'next event'), *itertools.product(FRONT_ENDS, ['continue', 'goto end', 'goto 3'])]:
            self.assertEqual(self.puts(front_end, *self.PUTS, 'undo', 'undo', forward), [*self.PUTS], (front_end, forward))
        self.assertEqual(self.pipe(*self.PUTS, 'undo', 'undo', 'continue', 'get a').stdout.split()[-1], '2')

    def test_several_undos_and_a_command_make_one_branch(self):
        for start in [], ['demo 3', 'goto end']:
            listed = self.pipe(*start, *self.PUTS, 'undo', 'undo', 'back', 'put b 1', 'branch').stdout
            self.assertEqual(re.findall(r'(?m)^[* ] (\w+): ', listed), ['main', 'b'])

    def test_undo_in_a_journal_or_a_sourced_file_only_goes_back(self):
        (self.home / 'etcdscope').mkdir()
        (self.home / 'etcdscope/journal-1').write_text('etcdscope journal 1\n> put a 1\n.\n> put a 2\n.\n> undo\n.\n')
        (self.home / 'undo.scope').write_text('put a 1\nput a 2\nundo\n')
        self.pipe('save restored.scope', arguments=['--restore', 'repl'])
        self.pipe('source undo.scope', 'save sourced.scope')
        for name in 'restored.scope', 'sourced.scope':
            self.assertEqual(commands(self.read(name))[1:], ['put a 1', 'put a 2'])


class UndoOtherLines(Case):
    TEXTS = '# mine', '#? mine', '#= mine', '#mine', 'say mine', 'ask mine'
    REJECTED = 'pit a 1', 'put b', 'kill S9', 'show nothing', 'demo missing.scope'
    ASSIGNMENTS = 'L=5', 'export M=6', 'unset L'

    def test_only_the_last_line_is_taken_back(self):
        for front_end in FRONT_ENDS:
            expected = self.session(front_end, 'put a 1', '# kept')
            undone = [line for typed in self.TEXTS + self.REJECTED + self.ASSIGNMENTS for line in (typed, 'undo')]
            self.assertEqual(self.session(front_end, 'put a 1', '# kept', *undone), expected, front_end)

    def test_each_further_undo_takes_back_one_more(self):
        lines = '# first', 'put a 1', '#? q', 'say second', 'put b 1', 'pit'
        for undos in range(1, len(lines)):
            self.assertEqual(self.session('repl', 'record r.scope', *lines, *['undo'] * undos), self.session('repl', *lines[:-undos]), undos)

    def test_a_recording_and_a_lesson_lose_only_the_text(self):
        start = 'demo lesson.scope', 'goto 1', 'record r.scope'
        expected = self.session('screen', *start)
        self.assertEqual(self.session('screen', *start, '# mine', 'undo'), expected)
        self.assertEqual(self.read('r.scope'), expected)

    def test_it_says_what_happened(self):
        printed = self.printed_at_terminal('put a 1', '#? q', 'pit', 'undo', 'undo', 'undo')
        self.assertRegex(printed, r'(?s)Nothing was undone.*Deleted: #\? q.*Undone: put a 1')

    def test_a_command_that_ran_and_failed_is_taken_back(self):
        self.assertEqual(commands(self.session('repl', 'partition S3', 'get a --endpoints=S3', 'undo'))[-1], 'partition S3')

    def test_in_a_pipe_a_comment_describes_the_undo(self):
        self.pipe('put a 1', 'put a 2', '# Take that back.', 'undo', 'save piped.scope')
        self.assertEqual(commands(self.read('piped.scope')), ['set etcd 3.6', 'put a 1'])


class UndoOfAScriptsStep(Case):
    PLACES = (['demo lesson.scope', 'goto 1'], ['demo script.scope', 'goto 2'], ['demo script.scope', 'goto end', 'back'],
              ['demo script.scope', 'goto 2', 'put x 1', 'goto end', 'back'])

    def test_a_terminal_rejects_it_and_stays(self):
        for front_end, place in itertools.product(FRONT_ENDS, self.PLACES):
            for then in [], ['put z 1']:
                self.assertEqual(self.session(front_end, *place, 'undo', 'undo 2', *then), self.session(front_end, *place, *then), (front_end, place))
        self.assertIn('type `back`', self.printed_at_terminal(*self.PLACES[0], 'undo'))

    def test_a_pipe_only_goes_back(self):
        for place in self.PLACES:
            self.setUp()
            self.pipe(*place, 'save before.scope', 'undo', 'save after.scope')
            self.assertEqual(self.read('after.scope'), self.read('before.scope'), place)
        self.assertNotIn('\na\n', self.pipe(*self.PLACES[1], 'undo', 'get a').stdout)


class UndoOfADetour(Case):
    PLACES = (['demo lesson.scope'], ['demo lesson.scope', 'goto 1'], ['demo 1', 'goto 3'], ['demo 3', 'goto 2.2'],
              ['demo script.scope', 'goto end', 'goto 1'])
    DETOURS = ['get a', 'undo'], ['put x 1', 'kill S2', 'undo', 'undo'], ['put x 1; put y 1', 'undo 2']

    def test_the_lesson_is_whole_and_continues(self):
        for front_end, place in itertools.product(FRONT_ENDS, self.PLACES):
            expected = self.session(front_end, *place, 'continue')
            for detour in self.DETOURS:
                self.assertEqual(self.session(front_end, *place, *detour, 'continue'), expected, (front_end, place, detour))

    def test_repl_names_the_command(self):
        for place in self.PLACES:
            self.assertIn('Undone: get a', self.printed_at_terminal(*place, 'get a', 'undo'), place)

    def test_a_new_cluster_is_no_detour(self):
        self.assertEqual(commands(self.session('screen', *self.PLACES[1], 'new', 'put x 1', 'undo')), ['new --etcd=3.6'])

    def test_what_an_earlier_undo_took_back_stays_out(self):
        for front_end, script in itertools.product(FRONT_ENDS, ['script.scope', 'lesson.scope']):
            for earlier in ['undo'], ['put k 1', 'undo 2']:
                start = f'demo {script}', 'goto end', *earlier
                saved = self.session(front_end, *start, 'put x 1', 'undo')
                self.assertEqual([line for line in commands(saved) if line.startswith('put')], ['put a 1'], (front_end, start))

    def test_its_branch_keeps_the_command(self):
        self.assertEqual(commands(self.session('screen', *self.PLACES[1], 'put x 1', 'undo', 'branch b')), ['set etcd 3.6', 'put a 1', 'put x 1'])


class CutStep(Case):
    def test_it_is_saved_without_its_answer_and_narration(self):
        whole = ['# Cut', '#? A?', '#= Yes.', '# One.', '#? B?', '#= It works.', '# Both work.']
        for front_end, (moves, kept) in itertools.product(FRONT_ENDS, [(['goto 2.3'], 5), (['goto 2', 'back command'], 5), (['goto 2'], 7)]):
            self.setUp()
            (self.home / 'cut.scope').write_text('\n'.join([*whole[:4], 'put a 1', *whole[4:], 'put b 1', 'put c 1', '']))
            self.type_and_kill(front_end, ['demo cut.scope', *moves, 'kill S2', 'wait 6'])
            self.assertEqual([line for line in comments(self.read('done.scope')) if line != '#?'], whole[:kept], (front_end, moves))


class UndoInsideScript(Case):
    UNDONE = 'demo script.scope', 'goto 2', 'put x 1', 'back command'
    BEGINNING = ['set etcd 3.6', 'put a 1']

    def test_the_unplayed_steps_stay(self):
        for front_end in FRONT_ENDS:
            saved = self.session(front_end, *self.UNDONE, 'put y 1', 'kill S1', 'undo 2', 'put z 1', 'goto 3', 'get b')
            self.assertEqual(commands(saved), [*self.BEGINNING, 'put z 1', 'put b 1', 'get b'])
            self.pipe(arguments=['run', '--verify', 'saved.scope'])

    def test_the_undone_command_is_kept_in_a_branch(self):
        self.assertEqual(commands(self.session('screen', *self.UNDONE, 'put z 1', 'branch b')), [*self.BEGINNING, 'put x 1'])

    def test_a_rejected_line_or_a_view_keeps_it_in_the_script(self):
        self.assertEqual(commands(self.session('repl', *self.UNDONE, 'put', 'show store')), [*self.BEGINNING, 'put x 1', 'put b 1'])

    def test_source_keeps_the_unplayed_steps(self):
        self.assertEqual(self.session('repl', *self.UNDONE, 'source lesson.scope'), self.session('repl', *self.UNDONE[:2], 'source lesson.scope'))

    def test_no_checkpoint_keeps_an_undone_command(self):
        (self.home / 'four.scope').write_text('put a 1\nput b 1\nput c 1\nput d 1\n')
        printed = self.printed_at_terminal('demo four.scope', 'next', 'put x undone; wait 600; put y undone', 'back 3', 'put z kept',
                                           'goto end', 'back command', 'get x --from-key')
        self.assertEqual(re.findall(r'(\w)\n(undone|kept)\n', printed), [('z', 'kept')])

    def test_a_setting_in_a_lesson_can_be_corrected(self):
        start = 'demo 3', 'goto 3'
        self.assertEqual(self.session('screen', *start, 'set endpoint S3', 'undo', 'set endpoint S2'), self.session('screen', *start, 'set endpoint S2'))

    def test_the_table_of_whatif_is_not_shown_for_the_new_command(self):
        start = self.UNDONE[:2]
        self.printed_at_terminal(*start, 'put x 1', 'whatif', 'undo', 'put z 1', 'export corrected.txt')
        self.printed_at_terminal(*start, 'put z 1', 'export direct.txt')
        self.assertEqual(self.read('corrected.txt'), self.read('direct.txt'))

    def test_a_recording_is_copied_before_it_loses_the_command(self):
        printed = self.printed_at_terminal(*self.UNDONE[:2], 'record r.scope', 'put x 1', 'undo', 'put z 1')
        self.assertIn('r-1.scope.bak', printed)
        self.assertEqual(commands(self.read('r-1.scope.bak')), [*self.BEGINNING, 'put x 1', 'put b 1'])

    def test_the_verdict_stays_with_the_undone_program(self):
        solution = pathlib.Path('demos/exercises/solutions/04-counter.scope').read_text()
        (self.home / 'program.scope').write_text('set etcd 3.5\n' + solution)
        self.printed_at_terminal('demo program.scope', 'goto 4', 'retry if $TXN = FAILURE', 'submit', 'export solved.txt',
                                 'undo', 'put /other 1', 'export changed.txt')
        self.assertIn('Holds in all', self.read('solved.txt'))
        self.assertNotIn('Holds in all', self.read('changed.txt'))

    def test_branch_names_an_origin_that_main_still_has(self):
        printed = self.printed_at_terminal(*self.UNDONE[:3], 'put y 1', 'undo', 'put w 1', 'undo 2', 'put z 1', 'branch')
        self.assertEqual(re.findall('after `(.*)`', printed), ['put a 1', 'put a 1'])

    def test_a_journal_with_a_corrupt_rule_is_kept(self):
        self.type_and_kill('repl', [*self.UNDONE, 'put z 1'])
        journal, = self.home.glob('etcdscope/journal-*')
        corrupt = journal.read_text().replace('keep-unplayed on', 'keep-unplayed oX')
        journal.write_text(corrupt)
        self.assertIn('expected on or off', self.run_program([PROGRAM, '--restore', 'repl'], []).stderr)
        self.assertEqual(journal.read_text(), corrupt)

    def test_a_pipe_and_a_sourced_file_begin_a_branch(self):
        lines = 'put y 1', 'back command', 'put z 1'
        (self.home / 'moves.scope').write_text('\n'.join(lines))
        self.printed_at_terminal(*self.UNDONE, 'source moves.scope', 'save sourced.scope')
        self.type_and_kill('repl', [*self.UNDONE, 'put w 1', 'undo'])
        self.pipe(*lines, 'save restored.scope', arguments=['--restore', 'repl'])
        self.pipe(*self.UNDONE, *lines, 'save piped.scope')
        for name in 'sourced.scope', 'restored.scope', 'piped.scope':
            self.assertEqual(commands(self.read(name)), [*self.BEGINNING, 'put z 1'], name)


class TextWithoutCommand(Case):
    def is_in_journal(self):
        return any('# Mine.\n' in path.read_text() for path in self.home.glob('etcdscope/journal-*'))

    def test_it_is_offered_and_restored_after_a_signal(self):
        for front_end, number in itertools.product(FRONT_ENDS, [signal.SIGKILL, signal.SIGHUP]):
            with self.subTest(front_end=front_end, signal=number):
                self.setUp()
                self.type_and_signal(front_end, ['# Mine.'], self.is_in_journal, number)
                self.assertIn('A session was interrupted: `etcdscope --restore` recovers it', self.printed_at_terminal())
                self.assertIn('restored the session', self.pipe('save restored.scope', arguments=['--restore', 'repl']).stderr)
                self.assertEqual(comments(self.read('restored.scope')), ['# Mine.'])

    def test_a_piped_restore_keeps_it_without_a_save(self):
        for front_end, arguments in FRONT_ENDS.items():
            with self.subTest(front_end=front_end):
                self.setUp()
                self.type_and_signal('repl', ['# Mine.'], self.is_in_journal, signal.SIGHUP)
                self.pipe(arguments=['--restore', *arguments])
                self.assertEqual(comments(self.read('etcdscope/work-1.scope')), ['# Mine.'])


class FileDiffers(Case):
    UNDONE = 'put a 1', 'del a', 'back'
    BRANCHED = 'demo script.scope', 'goto end', 'goto 1', 'get a'
    INCLUDES = 'f.scope includes 1 command that you have stepped back over'

    def warnings(self, *lines, mode='repl'):
        self.setUp()
        printed = ' '.join(self.printed_at_terminal(*lines, arguments=[mode]).split())
        return re.findall(r'\w\.scope (?:includes \d.*? over|lacks \d.*? main)', printed)

    def test_save_names_a_later_command_and_still_writes_it(self):
        for mode, save in itertools.product(['repl', '--plain'], ['save f.scope', 'save f.scope --all', 'export f.scope']):
            self.assertEqual(self.warnings(*self.UNDONE, save, mode=mode), [self.INCLUDES])
            self.assertEqual(commands(self.read('f.scope'))[-1], 'del a')

    def test_each_end_of_a_recording_names_it(self):
        for ending in ['record off'], ['record other.scope', 'goto end'], []:
            self.assertEqual(self.warnings('record f.scope', *self.UNDONE, *ending), [self.INCLUDES])

    def test_played_commands_of_a_script_count(self):
        self.assertEqual(self.warnings('demo script.scope', 'goto end', 'back', 'save f.scope'), [self.INCLUDES])

    def test_missing_steps_are_named(self):
        lacks = 'f.scope lacks 2 later steps of the branch main'
        self.assertEqual(self.warnings(*self.BRANCHED, 'save f.scope'), [lacks])
        self.assertEqual(self.warnings('record f.scope', *self.BRANCHED, 'put c 1', 'back'), [self.INCLUDES, lacks])

    def test_missing_steps_of_a_script_with_questions_are_named(self):
        for mode in 'repl', '--plain':
            self.assertEqual(self.warnings('demo lesson.scope', 'goto end', 'goto 1', 'get a', 'save f.scope', mode=mode),
                             ['f.scope lacks 1 later step of the branch main'])
            self.assertNotIn('put b 1', commands(self.read('f.scope')))
            for lines in ['goto end', 'get a'], ['goto 1', 'new', 'put c 1']:
                self.assertEqual(self.warnings('demo lesson.scope', *lines, 'save f.scope', mode=mode), [], lines)

    def test_no_warning_if_the_file_is_as_expected(self):
        for lines in ([*self.UNDONE, 'put b 1'], [*self.UNDONE, 'goto end'], ['put a 1', 'next', 'undo'], ['demo script.scope'],
                      ['demo script.scope', 'goto 2', 'put c 1'], ['put a 1', 'whatif --open=1,1']):
            self.assertEqual(self.warnings(*lines, 'save f.scope'), [], lines)

    def test_a_pipe_and_a_sourced_file_get_no_warning(self):
        lines = 'record r.scope', *self.BRANCHED, *self.UNDONE, 'save f.scope', 'record off'
        self.assertNotRegex(self.pipe(*lines).stderr, 'includes|lacks')
        self.setUp()
        (self.home / 'lines.scope').write_text('\n'.join(lines))
        self.assertNotRegex(self.printed_at_terminal('source lines.scope'), 'includes|lacks')
        self.assertEqual(commands(self.read('f.scope'))[-1], 'del a')


class Source(Case):
    def test_the_text_is_kept(self):
        for front_end in FRONT_ENDS:
            saved = self.session(front_end, 'source lesson.scope', 'put c 1')
            self.assertEqual(comments(saved), comments(LESSON))
            self.assertTrue(saved.startswith('# Two puts\n'))
            self.pipe(arguments=['run', '--verify', 'saved.scope'])

    def test_saving_a_sourced_demo_adds_no_step(self):
        saved = self.session('repl', *LESSON.splitlines())
        self.printed_at_terminal('source saved.scope', 'save again.scope')
        self.assertEqual(self.read('again.scope'), saved)

    def test_an_undone_command_does_not_change_the_version(self):
        versioned = tempfile.NamedTemporaryFile('w', suffix='.scope')
        self.addCleanup(versioned.close)
        print('set etcd 3.6', LESSON, sep='\n', file=versioned, flush=True)
        for line in 'source lesson.scope', f'source {versioned.name}':
            self.assertEqual(self.session('repl', 'put x 1', 'undo', line), self.session('repl', line))

    def test_the_rules_of_an_exercise_are_left_out(self):
        exercise = pathlib.Path('demos/exercises/03-swap.scope').read_text()
        (self.home / 'swap.scope').write_text(exercise)
        self.pipe('source swap.scope', 'put a 1', 'save saved.scope', 'demo saved.scope')
        self.assertEqual([line for line in comments(self.read('saved.scope')) if line != '#?'],
                         [line for line in comments(exercise) if not line.startswith('#!')])

    def test_a_running_recording_has_the_questions(self):
        self.type_and_kill('repl', ['record running.scope', 'put x 1', 'source lesson.scope', 'source lesson.scope'])
        for lines_of in commands, comments:
            self.assertEqual(lines_of(self.read('running.scope')), lines_of(self.read('done.scope')))
        self.assertEqual(self.read('running.scope').count('#? First?'), 2)

    def test_a_recording_is_copied_before_a_file_with_comments_replaces_commands(self):
        for text, run in itertools.product(['# Note.\nput b 1\n', '#? Why?\n# So.\nput b 1\n'], [self.pipe, self.printed_at_terminal]):
            self.setUp()
            (self.home / 'notes.scope').write_text(text)
            printed = run('record r.scope', 'put a 1', 'put a 2', 'back', 'source notes.scope')
            self.assertIn('the recording so far is in r-1.scope', str(printed))
            self.assertEqual(commands(self.read('r-1.scope'))[-2:], ['put a 1', 'put a 2'])
            self.assertEqual(commands(self.read('r.scope'))[-2:], ['put a 1', 'put b 1'])

    def test_later_questions_are_appended_to_a_recording(self):
        """A rewrite replaces the file, so an open descriptor would miss the later commands."""
        with subprocess.Popen([PROGRAM, 'repl'], cwd=self.home, env=self.environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as program:
            os.write(program.stdin.fileno(), b'record running.scope\n#? One?\nput x 1\nsave ready.scope\n')
            read_until(program.stdout.fileno(), (self.home / 'ready.scope').exists)
            with open(self.home / 'running.scope') as first_file:
                program.communicate(b'source lesson.scope\n')
                self.assertIn('put b 1', commands(first_file.read()))


class Stepping(Case):
    def test_it_leaves_a_demo_at_a_terminal(self):
        for front_end, (demo, line) in itertools.product(['screen', 'plain'], [('demo 3', 'stepping on'), ('demo 1', 'stepping off')]):
            self.assertEqual(self.session(front_end, demo, 'goto 3', line, 'put x 1', 'branch main'), self.session(front_end, demo))

    def test_it_keeps_the_request_of_a_stepped_demo_open(self):
        saved = self.session('screen', 'demo 1', 'goto 3', 'stepping on', 'kill S3')
        self.assertEqual(commands(saved)[-2:], ['stepping on', 'kill S3'])
        self.assertNotIn('stepping off', commands(saved))

    def test_it_ends_with_its_demo(self):
        lines = 'demo 1', 'goto end', 'put a 1'
        self.assertIn('OK', self.pipe(*lines).stdout.splitlines())
        for front_end in FRONT_ENDS:
            self.assertRegex(self.session(front_end, *lines), r'stepping off\n(#\?\n)?put a 1\n\| OK')

    def test_it_joins_a_demo_in_a_pipe(self):
        self.pipe('demo lesson.scope', 'goto 1', 'stepping on', 'save saved.scope', arguments=['--plain'])
        self.assertEqual(commands(self.read('saved.scope')), ['set etcd 3.6', 'put a 1', 'stepping on', 'put b 1'])

    def test_it_joins_a_run_of_whatif(self):
        run = 'put a 1', 'whatif --open=1,1'
        self.assertCountEqual(commands(self.session('plain', *run, 'stepping on')), [*commands(self.session('plain', *run)), 'stepping on'])

    def test_it_leaves_a_counterexample(self):
        failing = 'demo e4', 'get /n', 'put /n 6', 'submit'
        self.assertEqual(self.session('plain', *failing, 'stepping on', 'branch b'), self.session('plain', *failing))


class Continuing(Case):
    def test_repl_continues_a_script_without_a_copy(self):
        for name, text in ('script.scope', SCRIPT), ('lesson.scope', LESSON):
            done = self.pipe('get b --print-value-only', f'save {name}', arguments=['repl', name])
            self.assertEqual((done.stdout, done.stderr), ('1\n', ''))
            self.assertEqual(commands(self.read(name)), ['set etcd 3.6', 'put a 1', 'put b 1', 'get b --print-value-only'])
        self.assertEqual(list(self.home.glob('*-1.scope')), [])

    def test_commands_after_the_quit_of_a_script_are_not_cut_off(self):
        (self.home / 'ends.scope').write_text('put a 1\nquit\n')
        self.type_and_kill('repl', ['demo ends.scope', 'goto end', 'record running.scope', 'get a'])
        for name in 'running.scope', 'done.scope':
            self.assertEqual(self.pipe(arguments=['run', name]).stdout, 'OK\na\n1\n')

    def test_mistakes_are_rejected(self):
        for arguments, lines in (['missing.scope'], []), (['script.scope', 'lesson.scope'], []), (['script.scope'], ['save']):
            self.assertEqual(self.run_program([PROGRAM, 'repl', *arguments], lines).returncode, 2)
        self.assertEqual(self.read('script.scope'), SCRIPT)

    def test_the_advice_after_another_demo_returns_to_a_typed_lesson(self):
        printed = self.printed_at_terminal('# Title', '#? One?', '#= Yes.', 'put a 1', 'demo 3')
        advice = re.findall('`([^`]*)`', ' '.join(printed.split()).partition('to return to')[2])[:2]
        self.printed_at_terminal('demo 3', *advice, 'save returned.scope')
        self.assertEqual(self.read('returned.scope'), self.read('etcdscope/work-1.scope'))


class StartUp(Case):
    def test_moment_ends(self):
        self.assertEqual(commands(self.session('screen', 'new', 'moment 1 20'))[-1], 'new --etcd=3.6')

    def test_booting_ends_despite_a_fault(self):
        for fault in 'partition S1', 'partition S1 S2 S3', 'cut S1 S2; cut S1 S3':
            done = self.pipe('set etcd 3.6', fault, 'set boot etcd', 'heal', 'wait 20', 'put a 1 --endpoints=S1')
            self.assertEqual(done.stdout, 'OK\n')

    def test_a_setting_cannot_remove_a_fault(self):
        faults = 'kill S1', 'pause S2', 'disk S1 --delay=10ms', 'kill S1 --at=send'
        for fault, arguments in itertools.product(faults, [['repl'], ['run', '-']]):
            done = self.run_program([PROGRAM, *arguments], ['set etcd 3.6', fault, 'set pre-vote off', 'set pre-vote'])
            self.assertEqual(done.returncode, 2)
            self.assertIn('`new --pre-vote=off`', done.stdout + done.stderr)
            self.assertEqual(done.stdout.splitlines()[-1], 'on')

    def test_no_warning_if_the_fault_stays(self):
        for line in 'partition S3; set pre-vote off', 'kill S3; set pre-vote on', 'kill S3; set endpoint S2':
            self.assertEqual(self.pipe(line).stderr, '')


if __name__ == '__main__':
    unittest.main()
