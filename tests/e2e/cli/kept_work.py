"""A message about kept commands names a file that has them, and counts no more than that file has."""
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
KEPT = re.compile(r'Your (\d+) commands? (?:is|are) kept: .*?`(?:source|demo|etcdscope) ([^`]+)`(.*)')
CORRECTED = 'put a 1', 'put a 2', 'back', 'put b 3', 'put b 4'


def puts(path):
    return re.findall(r'^(?:> )?(put .*)', pathlib.Path(path).read_text(), re.MULTILINE)


class Case(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name).resolve()
        self.home, self.tmp = self.directory / 'home', self.directory / 'temporary'
        self.state = self.home / 'etcdscope'
        self.tmp.mkdir()
        self.home.mkdir()
        self.environment = dict(os.environ, TMPDIR=str(self.tmp), HOME=str(self.home), XDG_STATE_HOME=str(self.home),
                                XDG_DATA_HOME=str(self.home), XDG_CONFIG_HOME=str(self.home))

    def at_terminal(self, *lines, arguments=('repl',), preload=None):
        program = ['env', f'LD_PRELOAD={preload}'] if preload else []
        done = subprocess.run([sys.executable, HERE / 'on-terminal', *program, os.environ['ETCDSCOPE'], *arguments],
                              input='\n'.join([*lines, 'quit\n']), cwd=self.directory, env=self.environment,
                              stdout=subprocess.PIPE, encoding='utf-8', check=False)
        is_unwritten = re.search(r'not written: |etcdscope: \S+ cannot be written', done.stdout.rpartition('quit')[2])
        self.assertEqual(done.returncode, 1 if is_unwritten else 0, done.stdout)
        return done.stdout

    def assert_kept(self, printed, directory, *commands):
        """Returns what the message says after the file's name."""
        self.assertRegex(printed, KEPT)
        count, path, rest = KEPT.findall(printed)[-1]
        self.assertEqual((int(count), puts(path)), (len(commands), list(commands)))
        self.assertIn(directory, pathlib.Path(path).parents)
        return rest


class Branches(Case):
    def test_the_named_file_has_the_correction(self):
        for ending in [], ['demo 1'], ['whatif --open=1,1']:
            with self.subTest(ending=ending):
                self.setUp()
                rest = self.assert_kept(self.at_terminal(*CORRECTED, *ending), self.state, 'put a 1', 'put b 3', 'put b 4')
                self.assertIn('1 other branch is in work-1-main.scope', rest)
                self.assertEqual(puts(self.state / 'work-1-main.scope'), ['put a 1', 'put a 2'])

    def test_work_after_a_return_to_an_older_branch(self):
        printed = self.at_terminal(*CORRECTED, 'back', 'put c 5', 'branch main', 'goto end', 'put a 6', 'whatif --open=1,1')
        rest = self.assert_kept(printed, self.state, 'put a 1', 'put a 2', 'put a 6')
        self.assertIn('2 other branches are in work-1-*.scope', rest)
        self.assertEqual(sorted(path.name for path in self.state.glob('work-1-*.scope')), ['work-1-b.scope', 'work-1-c.scope'])

    def test_a_demo_without_typed_commands_is_not_the_latest_work(self):
        (self.directory / 'talk.scope').write_text('#? A?\nget a\n#? B?\nget b\n')
        printed = self.at_terminal('demo talk.scope', 'goto 1', 'put a 1', 'back', 'put a 2', 'branch main', arguments=['--plain'])
        self.assert_kept(printed, self.state, 'put a 2')

    def test_one_branch_mentions_no_other(self):
        self.assertNotIn('branch', self.assert_kept(self.at_terminal('put a 1'), self.state, 'put a 1'))

    def test_the_other_branches_of_an_earlier_session_stay(self):
        self.at_terminal(*CORRECTED)
        (self.state / 'work-1.scope').unlink()
        self.assert_kept(self.at_terminal('put x 1', 'back', 'put x 2'), self.state, 'put x 2')
        self.assertEqual(puts(self.state / 'work-1-main.scope'), ['put a 1', 'put a 2'])


class Text(Case):
    def setUp(self):
        super().setUp()
        (self.directory / 'talk.scope').write_text('set etcd 3.6\nput a 1\nput b 1\n')

    def assert_text_kept(self, printed, line):
        [path] = re.findall(r'Your text is kept: .*?`(?:source|demo|etcdscope) ([^`]+)`', printed)
        self.assertIn(line, pathlib.Path(path).read_text().splitlines())

    def test_each_kind_is_kept_without_a_command(self):
        for typed, line in ('# Why.', '# Why.'), ('#? Why?', '#? Why?'), ('#= So.', '#= So.'), ('say So.', '# So.'), ('ask Why?', '#? Why?'):
            with self.subTest(typed=typed):
                self.assert_text_kept(self.at_terminal('demo talk.scope', 'goto 2', typed), line)

    def test_it_is_kept_in_each_place(self):
        for start in [], ['demo talk.scope'], ['demo 3', 'goto 2'], ['exercise swap']:
            for ending in [], ['demo 2']:
                with self.subTest(start=start, ending=ending):
                    self.assert_text_kept(self.at_terminal(*start, '# Mine.', *ending), '# Mine.')

    def test_only_commands_are_counted(self):
        self.assert_kept(self.at_terminal('# One.', '# Two.', 'put a 1', '# Three.'), self.state, 'put a 1')

    def test_text_in_another_branch_gets_its_own_file(self):
        printed = self.at_terminal('demo talk.scope', 'goto end', '# Mine.', 'goto 2', 'put c 1')
        self.assertRegex(printed, 'Your 1 command is kept: .* 1 other branch is in work-1-main.scope')
        self.assertIn('# Mine.', (self.state / 'work-1-main.scope').read_text())

    def test_a_comment_in_a_counterexample_does_not_displace_the_program(self):
        printed = self.at_terminal('get /n', 'put /n 6', 'submit', 'next', '# Why?', arguments=('--plain', 'demo', 'e4'))
        self.assertRegex(printed, 'Your 2 commands are kept: .*work-1.scope.* 1 other branch is in work-1-b.scope')
        self.assertEqual(puts(self.state / 'work-1.scope'), ['put /n 6'])
        self.assertIn('# Why?', (self.state / 'work-1-b.scope').read_text())

    def test_saved_or_recorded_text_needs_no_file(self):
        self.at_terminal('demo talk.scope', '# Mine.', 'save talk.scope')
        self.at_terminal('record new.scope', '# Mine.')
        self.assertEqual(list(self.state.glob('work-*')), [])
        self.assert_text_kept(self.at_terminal('demo talk.scope', 'save talk.scope', '# Later.'), '# Later.')

    def test_a_pipe_keeps_no_comment(self):
        done = subprocess.run([os.environ['ETCDSCOPE'], 'repl'], input='# One.\ndemo talk.scope\n# Two.\ndemo 1\n', cwd=self.directory,
                              env=self.environment, capture_output=True, encoding='utf-8', check=True)
        self.assertEqual((done.stderr, list(self.state.glob('work-*'))), ('', []))


class SaveAll(Case):
    def test_the_notice_begins_with_the_requested_file(self):
        printed = self.at_terminal(*CORRECTED, 'save two.scope --all', arguments=['--plain'])
        self.assertRegex(printed, r'saved 3 commands to two.scope; other branches.*\s+two-main.scope')

    def test_a_file_that_was_not_written_is_not_in_the_notice(self):
        (self.directory / 'three-b.scope').write_text('put mine 1\n')
        printed = self.at_terminal(*CORRECTED, 'back', 'put c 5', 'save three.scope --all', arguments=['--plain'])
        [notice] = re.findall('(?s)saved .*?(?=Error: )', printed)
        self.assertEqual(re.findall(r'\S+\.scope', notice), ['three.scope', 'three-main.scope'])
        self.assertEqual(puts(self.directory / 'three-b.scope'), ['put mine 1'])


class LeftExercise(Case):
    def test_each_prompt_opens_the_work(self):
        [(_, path, _)] = KEPT.findall(self.at_terminal('exercise stale-read', 'new', 'put a mine'))
        for arguments, typed in (['repl', path], []), (['--plain', path], []), (['repl'], ['demo ' + path]), (['--plain'], ['demo ' + path]):
            with self.subTest(arguments=arguments):
                printed = self.at_terminal(*typed, 'get a', arguments=arguments)
                self.assertRegex(printed, r'a\r?\nmine\r?\n')
                self.assertNotIn('not allowed', printed)

    def test_plain_mode_does_not_greet_as_in_a_new_session(self):
        greeting = 'a simulated etcd cluster'
        printed = self.at_terminal('exercise stale-read', 'new', 'put a mine', arguments=['--plain'])
        self.assertIn(greeting, printed)
        self.assertNotIn(greeting, self.at_terminal(arguments=['--plain', self.state / 'work-1.scope']))


class TeachersExercise(Case):
    def write_exercise(self, file, name):
        (self.directory / file).write_text(f'# Two keys\n#! exercise {name} make\nset etcd 3.6\n#? Put a and b.\n#! allow put\n'
                                           '#! goal Both are put.\n#!   response put a *\n#!   and response put b *\n')

    def test_the_advice_on_quitting_brings_the_attempt_back(self):
        for file in 'two.scope', "week 1's Übung.scope":
            with self.subTest(file=file):
                self.setUp()
                self.write_exercise(file, 'two')
                printed = self.at_terminal('put a 1', arguments=('--plain', 'demo', file))
                [(start, typed)] = re.findall(r'1 command is kept: run `etcdscope (.*)`, then type `(.*)`', printed)
                self.assertTrue(shlex.split(start)[-1].startswith('/'))
                self.assertIn('Solved', self.at_terminal(typed, 'put b 1', arguments=('--plain', *shlex.split(start))))

    def test_the_error_for_an_unknown_exercise_brings_the_attempt_back(self):
        self.write_exercise('two.scope', 'two')
        (self.directory / 'my work.scope').write_text('exercise two\nput a 1\n')
        printed = self.at_terminal('demo "my work.scope"')
        [(start, typed)] = re.findall(r'unknown exercise "two": .* with `(.*)`, then type `(.*)`', printed)
        self.assertIn('Solved', self.at_terminal(start.replace('FILE', 'two.scope'), typed, 'put b 1', arguments=('--plain',)))

    def test_the_advice_quotes_the_path_of_the_kept_file(self):
        self.environment['XDG_DATA_HOME'] = self.environment['XDG_STATE_HOME'] = str(self.directory / 'my files')
        printed = self.at_terminal('put a 1', 'demo 1', 'put b 1')
        [typed] = re.findall(r'then `(source .*?)`', printed)
        self.assertRegex(self.at_terminal(typed, 'get a'), r'a\r?\n1\r?\n')
        [start] = re.findall(r'`etcdscope (.*)` opens', printed)
        self.assertEqual([os.path.isfile(word) for word in shlex.split(start)], [True])

    def test_a_built_in_exercise_needs_one_command(self):
        self.assertRegex(self.at_terminal('exercise swap', 'get /primary'), r'`etcdscope \S+work-1.scope` opens it again')

    def test_handing_in_does_not_warn_of_earlier_sessions(self):
        for name in 'first', 'second':
            self.write_exercise(name + '.scope', name)
            printed = self.at_terminal(f'demo {name}.scope', 'put a 1', 'put b 1', f'save --solutions {name}-all.scope')
        self.assertEqual(re.findall(r'(?m)^exercise (\S+)', (self.directory / 'second-all.scope').read_text()), ['first', 'second'])
        self.assertNotIn('first', printed)


@unittest.skipUnless(sys.platform == 'linux', 'over_quota.c needs Linux')
class OverQuota(Case):
    REACH_QUOTA = 'export mark.txt'
    EDQUOT = '(Disk quota|Quota) exceeded'  # glibc's message, or musl's

    @classmethod
    def setUpClass(cls):
        directory = tempfile.TemporaryDirectory()
        cls.addClassCleanup(directory.cleanup)
        cls.library = directory.name + '/over_quota.so'
        subprocess.run(['cc', '-shared', '-fPIC', '-o', cls.library, HERE / 'over_quota.c'], check=True)

    def over_quota(self, files, *lines):
        self.environment.update(QUOTA_FILES=files, QUOTA_MARK=str(self.directory / 'mark.txt'))
        # AddressSanitizer otherwise refuses to start after a preloaded library.
        self.environment['ASAN_OPTIONS'] = os.environ.get('ASAN_OPTIONS', '') + ':verify_asan_link_order=0'
        return self.at_terminal(*lines, preload=self.library)

    def journal(self):
        [path] = self.state.glob('journal-*')
        return path

    def test_a_recording_and_the_journal_claim_only_what_they_have(self):
        printed = self.over_quota(f'{self.home}/*', 'record home/class.scope', 'put a 1', self.REACH_QUOTA, 'put b 2', 'put c 3')
        self.assert_kept(printed, self.tmp, 'put a 1', 'put b 2', 'put c 3')
        self.assertRegex(printed, rf'class\.scope cannot be written: {self.EDQUOT}; it holds 1 of 2 commands')
        self.assertIn('it holds 1 of 3 commands', printed)
        self.assertEqual(puts(self.home / 'class.scope'), ['put a 1'])
        self.assertNotIn('the session is kept', printed)
        self.assertIn(re.findall(r'holds only the first (\d+)', printed), [['1'], ['2']])  # `record` counts
        self.assertEqual(puts(self.journal()), ['put a 1'])

    def test_a_recording_counts_only_the_played_commands_of_a_changed_whatif_run(self):
        for moves in [], ['goto end']:
            with self.subTest(moves=moves):
                self.setUp()
                printed = self.over_quota('*/r.scope*', 'record r.scope', 'whatif --open=2,1 put a 1', 'put b 2', *moves,
                                          self.REACH_QUOTA, 'put c 3')
                commands = re.findall(r'^[a-z]', (self.directory / 'r.scope').read_text(), re.MULTILINE)
                self.assertRegex(printed, rf'holds {len(commands) - 1} (of|commands)')  # `new` is set-up

    def test_a_failed_fsync_of_the_journal_gives_a_warning(self):
        printed = self.over_quota('*/journal-*', self.REACH_QUOTA, 'put a 1', 'put b 2')
        self.assertRegex(printed, rf'\({self.EDQUOT}\): a crash would lose this session after its first 0 commands')
        self.assert_kept(printed, self.state, 'put a 1', 'put b 2')

    def test_a_journal_that_works_does_not_prevent_a_temporary_file(self):
        printed = self.over_quota(f'{self.state}/work-*', *CORRECTED, self.REACH_QUOTA, 'demo 2')
        self.assert_kept(printed, self.tmp, 'put a 1', 'put b 3', 'put b 4')
        self.assertEqual(list(self.state.glob('work-*')), [])

    def test_the_journal_stays_if_all_directories_fail_at_quit(self):
        printed = self.over_quota('*/work-*', 'put a 1', self.REACH_QUOTA)
        self.assertRegex(printed, f'Your 1 command is not written: .*home.*{self.EDQUOT}.*temporary.*{self.EDQUOT}.*--restore` recovers it')
        self.assertEqual([*self.tmp.iterdir(), *self.state.glob('work-*')], [])
        self.assert_kept(self.at_terminal(arguments=('repl', '--restore')), self.state, 'put a 1')

    def test_the_working_directory_is_the_last_resort(self):
        printed = self.over_quota(f'{self.directory}/*/work-*', 'put a 1', self.REACH_QUOTA, 'demo 2')
        self.assertIn('`source ./work-1.scope`', printed)
        self.assertEqual(puts(self.directory / 'work-1.scope'), ['put a 1'])
        self.assertEqual(list(self.tmp.iterdir()), [])

    def test_a_load_that_would_lose_commands_is_rejected(self):
        for load in 'demo 1', 'demo course', 'exercise swap':
            with self.subTest(load=load):
                self.setUp()
                printed = self.over_quota('*/work-*', 'put a 1', 'put b 1', self.REACH_QUOTA, load, 'put z 1')
                self.assertIn('loading would discard your 2 commands: type `save FILE` ', printed)
                self.assert_kept(self.at_terminal(arguments=('repl', '--restore')), self.state, 'put a 1', 'put b 1', 'put z 1')

    def test_a_save_elsewhere_allows_the_load(self):
        for lines, save in (['put a 1'], 'save FILE'), (CORRECTED, 'save FILE --all'):
            with self.subTest(save=save):
                self.setUp()
                printed = self.over_quota('*/work-*', *lines, self.REACH_QUOTA, 'demo 1', save, 'demo 1')
                self.assertIn(f'type `{save}` ', printed)
                self.assertEqual(printed.count('loading would discard'), 1)
                self.assertNotRegex(printed, 'discarded|not written')

    def test_a_repeated_load_discards_only_what_the_error_has_counted(self):
        printed = self.over_quota('*/work-*', 'put a 1', self.REACH_QUOTA, 'demo 1', 'put b 1', 'demo 1', 'demo 1',
                                  'put c 1', 'put d 1', 'demo 2', 'demo 2')
        self.assertEqual(re.findall(r'would discard your \d|\d commands are discarded', printed),
                         ['would discard your 1', *['would discard your 2', '2 commands are discarded'] * 2])

    def test_text_alone_is_discarded_only_by_a_second_load(self):
        printed = self.over_quota('*/work-*', '# Mine.', self.REACH_QUOTA, 'demo 2', 'demo 2')
        self.assertRegex(printed, '(?s)would discard your text: .*again to discard it.*Your text is discarded')

    def test_wrong_answers_are_not_discarded_silently(self):
        printed = self.over_quota('*/work-*', 'exercise revisions', 'submit 99', self.REACH_QUOTA, 'demo 2', 'demo 2')
        self.assertRegex(printed, '(?s)would discard your 1 command:.*Your 1 command is discarded')

    def test_a_load_that_a_recording_prevents_discards_nothing(self):
        printed = self.over_quota(f'{self.directory}/*', 'record r.scope', self.REACH_QUOTA, 'put a 1', 'demo 1', 'demo 1')
        self.assertIn('loading would replace r.scope', printed)
        self.assertNotIn('discarded', printed)

    def test_a_pipe_and_a_script_load_at_once(self):
        script = f'put a 1\n{self.REACH_QUOTA}\ndemo 1\n'
        (self.directory / 'talk.scope').write_text(script)
        printed = self.over_quota('*/work-*', 'put b 1', 'source talk.scope')
        self.assertRegex(printed, 'commands? (is|are) discarded')
        self.assertNotIn('would discard', printed)
        (self.directory / 'mark.txt').unlink()
        done = subprocess.run([os.environ['ETCDSCOPE'], 'repl'], input=script, cwd=self.directory, check=True,
                              env=dict(self.environment, LD_PRELOAD=self.library), capture_output=True, encoding='utf-8')
        self.assertIn('Your 1 command is discarded', done.stderr)

    def test_a_failed_copy_is_not_said_to_hold_commands(self):
        printed = self.over_quota('*/r-1.scope*', 'record r.scope', 'put a 1', 'put b 1', self.REACH_QUOTA, 'back', 'put c 1')
        self.assertRegex(printed, rf'r-1\.scope cannot be written: {self.EDQUOT}; r\.scope holds 2 commands')
        self.assertEqual(puts(self.directory / 'r.scope'), ['put a 1', 'put b 1'])

    def test_no_recovery_is_promised_if_every_file_fails(self):
        printed = self.over_quota(f'{self.directory}/*', 'put a 1', self.REACH_QUOTA, 'put b 2')
        self.assertRegex(printed, 'Your 2 commands are not written: .*holds only the first 1 ')
        self.assertEqual(puts(self.journal()), ['put a 1'])


if __name__ == '__main__':
    unittest.main()
