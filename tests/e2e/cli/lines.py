"""Doubtful lines: they are rejected, but keep their meaning in a file that an earlier release has stored."""
import os
import subprocess
import sys
import unittest

from words import DUMP, PROGRAM, Case, store_of

ON_TERMINAL = os.path.abspath('tests/e2e/cli/on-terminal')
OLD = '# recorded by etcdscope 1.0.20'
LENIENT = '# recorded by etcdscope 1.0.23'


class Lines(Case):
    def type(self, *lines):
        """Types the lines at a terminal.  Returns what it shows, the saved commands and narration, and the store."""
        keys = ''.join(line + '\n' for line in [*lines, 'save --force typed.scope', 'quit'])
        done = subprocess.run([sys.executable, ON_TERMINAL, PROGRAM, 'repl'], input=keys, cwd=self.work, capture_output=True,
                              env=dict(self.env, TERM='dumb'), encoding='utf-8', timeout=60)
        saved = (self.work / 'typed.scope').read_text().splitlines()
        return done.stdout, [line for line in saved if not line.startswith(('|', '# recorded', 'set '))], self.store(*saved)

    def assert_rejected_if_typed(self, lines, message, setup='put k 0'):
        shown, saved, _ = self.type(setup, *lines)
        self.assertEqual(saved, [setup])
        self.assertEqual(shown.count(message), len(lines), shown)

    def assert_rejected(self, lines, message):
        self.assert_rejected_if_typed(lines, message)
        for line in lines:
            done = self.script(line)
            self.assertEqual((done.returncode, done.stdout), (2, ''), line)
            self.assertIn(message, done.stderr)


class OldRecordings(Lines):
    RECORDING = ['put k1 >=1', '| OK', 'put k2 d', '| OK']

    def with_added(self, line):
        for at in [0, 2, 4, 5]:
            lines = [*self.RECORDING, OLD]
            yield self.script(*lines[:at], line, *lines[at:])

    def test_an_added_write_is_not_migrated(self):
        self.assertEqual(self.store(*self.RECORDING, OLD), {'k1': '>=1', 'k2': 'd'})
        for line in ['del k –prefix', 'etcdctl del k –prefix', 'put k3 >x', 'get k1; del a #old', 'txn then del k –prefix']:
            for done in self.with_added(line):
                self.assertEqual(done.returncode, 2, line)
                self.assertIn('the word ' + line.split()[-1], done.stderr)

    def test_check_step_is_not_stepping(self):
        for setting in ['set check step', 'new --check=step']:
            self.assertIn('the word –prefix', self.script(setting, *self.RECORDING, 'del k –prefix', OLD).stderr)

    def test_a_stored_write_may_lack_output(self):
        for lines in [['put k >x | head -0'], ['put k >x &'], ['get a --rev=99 2>/dev/null || put k >x 2>/dev/null'], ['put a 1 || put b >x', '| OK', 'put k >x &'],
                      ['stepping on', 'put k >x', 'stepping off'], ['set stepping on', 'put k >x', 'stepping off'],
                      ['new --stepping=on', 'put k >x', 'stepping off'], [OLD, 'put k >x', '| OK']]:
            self.assertEqual(self.store('put a 1', '| OK', *lines, 'wait 1', OLD), {'k': '>x'}, lines)
        title = '# Recorded by etcdscope serve. It holds every value that clients wrote.'
        self.assertEqual(self.store(title, 'put a 1', '| OK', 'put k >x'), {'k': '>x'})
        done = self.script('put a 1', '| OK', 'exercise counter', 'put /n –one', OLD)
        self.assertEqual(done.returncode, 0, done.stderr)

    def test_an_added_filter_is_not_dropped(self):
        for line in ['get k --prefix | grep -P x', "etcdctl get k --prefix | grep -E '(a'", r"get k --prefix | grep -E '(a)\1'",
                     'get k --prefix | grep k | grep a b', 'watch k --prefix | grep -P x']:
            for done in self.with_added(line):
                self.assertEqual(done.returncode, 2, line)
                self.assertIn('grep', done.stderr)
                self.assertNotIn('k2', done.stdout)

    def test_only_the_rejected_filter_is_rewritten(self):
        done = self.script("put k 'a['", "get k | grep k; get k | grep '[' # note", "etcdctl get k|grep \\[ &", 'wait 1', OLD)
        self.assertEqual(done.stdout.split(), ['OK', 'k', 'a[', 'r4:', 'a['])

    def test_the_put_after_a_failed_txn_runs(self):
        for txn in ['txn then put k1 1 --lease=7', 'txn then put k1 1 --lease=7 | grep x']:
            self.assertIn('lease not found', self.script(txn).stdout)
            self.assertEqual(self.store(txn + '; put k2 2', OLD), {'k2': '2'})
            self.assertEqual(self.store(txn + ' || true; put k2 2'), {'k2': '2'})


class Redirections(Lines):
    def test_words_do_not_depend_on_a_redirection(self):
        self.assert_rejected([r'put k "a\nb" >/dev/null', r'put k a\\b > /dev/null', 'put k ${U:-5} &>/dev/null',
                              r'put >/dev/null k "a\tb"', r'put "k\x31" <<< v', 'put k #fff >/dev/null'], 'selects shell quoting')

    def test_a_separator_may_follow_a_redirection_directly(self):
        _, _, store = self.type('put k1 1 >/dev/null;put k2 2', 'put k3 3 > /dev/null;put k4 4 2>&1;put k5 5')
        self.assertEqual(store, {'k1': '1', 'k2': '2', 'k3': '3', 'k4': '4', 'k5': '5'})
        self.assert_rejected_if_typed([r'put k "a\nb" >/dev/null;put g 2'], 'selects shell quoting')

    def test_words_that_agree_are_accepted(self):
        _, _, store = self.type('V=v', 'put k1 "a $V" >/dev/null', r'etcdctl put k2 "a\nb" >/dev/null', 'put k3 @repeat(2,x) > /dev/null 2>&1',
                                'put k4 <<< x', 'put k5 <<EOF', 'y', 'EOF', 'put k6 1 >/dev/null && put k7 "\\x41"')
        self.assertEqual(store, {'k1': 'a v', 'k2': r'a\nb', 'k3': 'xx', 'k4': 'x\n', 'k5': 'y\n', 'k6': '1', 'k7': 'A'})

    def test_stored_files_keep_shell_quoting(self):
        self.assertEqual(self.store(r'put k1 "a\nb" >/dev/null', 'put k2 ${U:-5} >/dev/null', LENIENT), {'k1': r'a\nb', 'k2': '5'})

    def test_a_space_before_dev_null(self):
        lines = ['put k1 1', 'get k1 --rev=99 2> /dev/null', 'del k 2>  /dev/null', r'put k2 "a\nb" 2> /dev/null', 'lock L 2> /dev/null &']
        shown, saved, store = self.type(*lines)
        self.assertNotIn('Error', shown)
        self.assertEqual((len(saved), store), (len(lines), {'k1': '1', 'k2': 'a\nb'}))
        for line in ['del k 2> log', 'del k 2>', 'del k 2> /dev/null|cat']:
            self.assertIn('the word 2> ', self.script(line).stderr)


class Narration(Lines):
    TEXTS = ['What if we drop & resume w1', "Don't panic; the others elect", 'Stop; nobody leads', 'See issue # 5', 'S1 | grep or S2',
             'Wait; if S1 is down; as you see', 'Q &', 'A & kill S1', 'A # b; put k 2', "Don't panic;put it back"]

    def test_operators_are_text(self):
        for command, mark in [('say', '#'), ('ask', '#?')]:
            lines = [line for text in self.TEXTS for line in [f'{command} {text}', 'put k 1']]
            expected = [line.replace(command, mark, 1) for line in lines]
            self.assertEqual(self.type(*lines)[1], expected)
            self.call('repl', lines=['source ' + self.write('s.scope', *lines), 'save --force sourced.scope'])
            self.assertEqual([line for line in (self.work / 'sourced.scope').read_text().splitlines() if line in expected], expected)

    def test_find_runs_nothing(self):
        done = self.script('find a & kill S1 S2', 'find a | b; the c', 'put k 1')
        self.assertEqual((done.returncode, done.stdout), (0, 'OK\n'))

    def test_a_command_after_the_text(self):
        lines = ['say go; put k1 1', 'say go; as bob put k2 1', "ask It's; put k3 1", 'find x; etcdctl put k4 1', 'say go; X=1 pu k5 1',
                 'say go & put k6 1', 'say go & sudo etcdctl put k7 1', 'say go; --endpoints=S2 put k8 1']
        self.assertEqual(self.store(*lines, LENIENT), {f'k{i}': '1' for i in range(1, 9)})
        self.assert_rejected([*lines, 'say S1 is down; watch S2', 'say a; lease list'], 'put the text in double quotes')

    def test_quotes_and_conditions_separate_at_a_prompt(self):
        self.assertEqual(self.type('say "go"; put k1 1', 'say go && put k2 1', 'say go;')[2], {'k1': '1', 'k2': '1'})


class Others(Lines):
    def test_escapes_in_a_filter(self):
        done = self.script('put web 1.2', 'put db 1x2', r'get "" --prefix | grep "web\|db"', r'get "" --prefix | grep "1\.2"')
        self.assertEqual(done.stdout.split(), ['OK', 'OK', 'db', 'web', '1.2'])
        for line in [r'put k "C:\dir\new"', r'put k "C:\dir\new" | cat', r'get a | cat; put k "\d"']:
            self.assertIn('unknown escape \\d', self.script(line).stderr)

    def test_etcdctl_lines_are_no_passwords(self):
        for command in ['etcdctl user add ann', 'sudo etcdctl user passwd ann', 'etcdctl user add ann --interactive=false']:
            lines = [command, 'etcdctl put k1 1', 'etcdctl put k2 2']
            self.assertEqual(self.store(*lines), {'k1': '1', 'k2': '2'})
            self.assertEqual(len(store_of(self.call('repl', lines=[*lines, DUMP]).stdout.splitlines()[-1])), 2)
        self.assertEqual(self.type('etcdctl user add ann', 'etcdctl put k1 1', 'etcdctl put k2 2')[2], {'k1': '1', 'k2': '2'})
        self.assertEqual(self.store('user add ann', 'etcdctl put k1 1', 'etcdctl put k1 1'), {})  # as `save` writes a password

    def test_exit_after_a_filter(self):
        for lines in [['get k | grep x', 'exit $?'], ['get k | grep x; exit'], ['etcdctl get k | grep x', '# Done.', 'quit $?']]:
            for done in self.script(*lines), self.call('repl', lines=lines), self.call('repl', lines=['source s.scope']):
                self.assertEqual(done.returncode, 2, lines)
                self.assertIn('sets no exit status', done.stderr)
        for lines, status in [(['get k --rev=9 >/dev/null', 'exit $?'], 1), (['get k --rev=9 2>/dev/null; exit'], 1),
                              (['get k | grep x', 'exit 3'], 3), (['get k | grep x', 'exit'], 0), (['get k | grep x', 'get k', 'exit $?'], 0)]:
            self.assertEqual(self.script(*lines).returncode, status, lines)
        self.assertEqual(self.type('get k | grep x', 'exit $?', 'put k 1')[2], {'k': '1'})

    def test_the_hosts_watch(self):
        lines = ['$ watch etcdctl member list', '$ watch -n 1 etcdctl get k', "$ watch -d 'etcdctl get k'"]
        self.assert_rejected_if_typed(lines, 'host program watch')
        done = self.script(*lines, '$ etcdctl put k 1')
        self.assertEqual((done.returncode, done.stdout), (0, 'OK\n'))
        self.assertIn('skipped lines 1', done.stderr)
        self.assertEqual(self.store('$ watch a -- etcdctl put k 1', '$ etcdctl put a 1', '$ sleep 1'), {'k': '1'})

    def test_a_container_during_a_fault(self):
        lines = ['docker exec etcd3 etcdctl put k v', 'ssh n3 etcdctl put k v', 'kubectl exec etcd-3 -- etcdctl get k',
                 'docker exec etcd3 sh -c "etcdctl put k v"']
        for fault in ['kill S3', 'partition S3']:
            self.assert_rejected_if_typed(lines, 'a fault is in force', fault)
        shown, _, store = self.type('docker exec etcd3 etcdctl put k1 1', 'kill S3', 'docker exec etcd3 etcdctl version', 'sudo etcdctl put k2 1',
                                    'docker exec etcd3 etcdctl --endpoints=S1 put k3 1', 'docker exec -e ETCDCTL_ENDPOINTS=S2 etcd3 etcdctl put k4 1')
        self.assertEqual(list(store), ['k1', 'k2', 'k3', 'k4'])
        self.assertNotIn('container', shown)
        self.assertEqual(self.store('kill S3', lines[0], OLD), {'k': 'v'})

    def test_a_delayed_kill_of_a_client(self):
        lines = ['kill A --at=commit', 'kill --at send r1', 'kill A --power --at=nonsense']
        self.assert_rejected_if_typed(lines, '--at applies only to members', 'as A lock m &')
        lines = ['as A lock m &', 'kill S2 --at=commit', 'kill r1 --term']
        self.assertEqual(self.type(*lines)[1], lines)

    def test_a_reserved_name_of_a_background_client(self):
        lines = ['as leader elect e a &', 'as follower lock m &', 'as S2 lock m &', 'as r1 put k 1 &', 'as w7 watch k &']
        self.assert_rejected_if_typed(lines, 'is reserved')
        self.assert_rejected_if_typed(['as scheduler lock m &'], 'is reserved', 'kube on')
        lines = ['as leader put k 1', 'as scheduler lock m &', 'kill scheduler', 'as r lock n &', 'kill r']
        self.assertEqual(self.type(*lines)[1], lines)
        self.assertEqual(self.store('as leader put k1 1 &', 'as r1 put k2 2 &', 'wait 1'), {'k1': '1', 'k2': '2'})

    def test_an_operator_in_a_key(self):
        lines = ['txn then del a;echo done', 'lock L del a;echo done', 'watch a -- del a;echo done', 'get /a|strings', 'as p del /a|od',
                 'watch /a|strings', 'txn then put a 1 else get a&b']
        self.assert_rejected(lines, 'contains an operator')
        self.assertEqual(self.type('put k1 a|b', 'txn then del a put k2 a;b', "get 'a|b' | grep a|b", 'lock L put k3 a&b')[2],
                         {'k1': 'a|b', 'k2': 'a;b', 'k3': 'a&b'})
        self.assertEqual(self.script(*lines, LENIENT).returncode, 0)


if __name__ == '__main__':
    unittest.main()
