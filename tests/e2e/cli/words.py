"""A line does what sh would do, or is rejected, and whatever is saved reads back the same.

TEST_SEED chooses the random lines and values.
"""
import base64
import json
import os
import random
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

PROGRAM = os.path.abspath(os.environ['ETCDSCOPE'])
DATABASE = os.path.abspath('tests/fixtures/recovery/monday.db')
SEED = int(os.environ.get('TEST_SEED') or 0)
DUMP = 'get k --prefix -w json'


def store_of(response):
    pairs = json.loads(response).get('kvs', [])
    return {base64.b64decode(kv['key']): base64.b64decode(kv.get('value', '')) for kv in pairs}


class Case(unittest.TestCase):
    def setUp(self):
        self.work = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.work)
        self.env = dict(os.environ, HOME=str(self.work), XDG_STATE_HOME=str(self.work / 'state'), LC_ALL='C')

    def call(self, *arguments, lines=()):
        return subprocess.run([PROGRAM, *arguments], input=''.join(line + '\n' for line in lines), cwd=self.work, env=self.env,
                              capture_output=True, encoding='utf-8', errors='surrogateescape')

    def write(self, name, *lines):
        (self.work / name).write_text(''.join(line + '\n' for line in lines), encoding='utf-8')
        return name

    def script(self, *lines):
        return self.call('run', self.write('s.scope', *lines))

    def store(self, *lines):
        done = self.script(*lines, '', 'etcdctl ' + DUMP)
        self.assertEqual(done.returncode, 0, done.stderr)
        return {k.decode(): v.decode() for k, v in store_of(done.stdout.splitlines()[-1]).items()}


class Rules(Case):
    def in_every_mode(self, *lines):
        self.write('s.scope', *lines)
        for mode in ['run', 'run --update', 'run --transcript']:
            yield mode, self.call(*mode.split(), 's.scope')
        for command in ['demo', 'source']:
            yield command, self.call('repl', lines=[command + ' s.scope'])
        yield 'repl', self.call('repl', lines=lines)

    def test_rejected_words(self):
        for line, word in [('del /a >log', '>log'), ('get a >out.txt', '>out.txt'), ('get a>out', 'a>out'), ('put k <file', '<file'),
                           ('del /a 2>>log', '2>>log'), ('put a 1&&put b 2', '1&&put'), ('put a 1||get a', '1||get'),
                           ('get b|grep z', 'b|grep'), ('del a|tee log', 'a|tee'), ('get b| wc -l', 'b|'), ('lock L&', 'L&'),
                           ('put a 1&put b 2', '1&put'), ('del a ;get', ';get'), ('put a 1;lease list', '1;lease'),
                           ('del k –prefix', '–prefix'), ('del k —-prefix', '—-prefix'), ('etcdctl del k −prefix', '−prefix'),
                           ('put k "$(date)"', '"$(date)"'), ('put k $((1+1))', '$((1+1))'), ('put k `date`', '`date`'),
                           ("put k $'a'", "$'a'"), ('del a \\ --hex', '\\'), ('as me del a >x', '>x'),
                           ('del /a|egrep x', '/a|egrep'), ('del /a /b|nl', '/b|nl'), ('as me del /a;foo x', '/a;foo'),
                           ('txn if mod("a") = 0 then put a >x', '>x'), ('txn if value("a") = $(x) then put a 1', '$(x)'),
                           ('get a | grep b>c', 'b>c'), ('whatif put a 1; del a >x', '>x')]:
            with self.subTest(line):
                done = self.script('put z 1; ' + line)
                self.assertEqual((done.returncode, done.stdout), (2, ''))
                self.assertIn(f's.scope:1: the word {word} ', done.stderr)
                self.assertIn('single quotes', done.stderr)

    def test_a_doubtful_comment_is_rejected(self):
        for line in ['del a #old', 'get a #old', 'g a #old', 'watch a #old', 'del --prev-kv a #old', 'get lock #old', 'del #a #old',
                     'lock L #old', 'elect e #old', 'as me del a #old', 'txn then put k #fff del a #old', 'whatif del a #old',
                     'lock L del a #old', 'role grant-permission r read a #old', 'kubectl delete pod a #old b']:
            with self.subTest(line):
                done = self.script('put z 1; ' + line)
                self.assertEqual((done.returncode, done.stdout), (2, ''))
                self.assertIn('s.scope:1: the word #old may be a comment', done.stderr)

    def test_a_comment_with_apostrophes_is_rejected(self):
        self.assertIn('may be a comment', self.script("del a #Bob's and Al's").stderr)

    def test_a_required_operand_may_begin_with_a_hash(self):
        self.assertEqual(self.store('put k1 #fff', 'put #t 1', 'get --rev 2 #t', 'get #t | grep #t', 'watch #t -- put k2 #f', 'del #t',
                                    'txn if value("k1") = #fff then put k3 #f get #t', 'lock L put k4 #f', 'whatif put k8 #f',
                                    'put k5 v #note',
                                    "get a '#z'", 'put k6 1', 'del k6 # old', 'put k7 1', 'etcdctl del k7 #old'),
                         {'k1': '#fff', 'k2': '#f', 'k3': '#f', 'k4': '#f', 'k5': 'v'})

    def test_an_old_range_end_keeps_its_hash(self):
        done = self.script('put #b 1', 'del #a #c', 'put k 1', 'del k #old', '# recorded by etcdscope 1.0.20')
        self.assertEqual((done.returncode, done.stdout), (0, 'OK\n1\nOK\n0\n'))

    def test_every_mode_rejects(self):
        for line in ['del k –prefix', 'del /a >log', 'del a #old']:
            for mode, done in self.in_every_mode(line):
                self.assertIn('the word ' + line.split()[-1], done.stderr, mode)

    def test_every_mode_names_a_lookalike(self):
        for value, kind in [('“x”', 'quote'), ('a\u00a0b', 'space'), ('–5', 'dash')]:
            for mode, done in self.in_every_mode('put k ' + value):
                self.assertIn('only looks like a ' + kind, done.stderr, mode)

    def test_a_password_is_not_repeated(self):
        for line in ['user add bob:se>cret', 'get a --user=bob:se&&cret']:
            done = self.script(line)
            self.assertEqual(done.returncode, 2)
            self.assertNotIn('cret', done.stderr)

    def test_old_words_keep_their_variables(self):
        lines = ['X=1', 'put k1 ${X}a>b', "put k2 '$X'$X>y", 'put k3 "it\'s $X `a` \\\\$(b)"', 'put k4 ${X>', '# recorded by etcdscope 1.0.20']
        self.assertEqual(self.store(*lines), {'k1': '1a>b', 'k2': '$X1>y', 'k3': "it's 1 `a` \\$(b)", 'k4': '${X>'})

    def test_old_filter_in_shell_quotes(self):
        lines = ['etcdctl get a | grep -E "\\d;" | head -1; put k1 1', 'etcdctl get a | grep \\\\d', '# recorded by etcdscope 1.0.20']
        self.assertEqual(self.store(*lines), {'k1': '1'})

    def test_old_lines_whose_parsed_form_differs(self):
        lines = ['put k1 "a\n$(b)"', 'get a >/dev/null | wc -l', 'etcdctl put k2 –x"a b"', '', 'txn then put k3 x;y; put k4 2',
                 'etcdctl watch "a"|wc -l', '# recorded by etcdscope 1.0.20']
        self.assertEqual(self.store(*lines), {'k1': 'a\n$(b)', 'k2': '–xa b', 'k3': 'x;y', 'k4': '2'})

    def test_update_names_a_rewritten_line(self):
        done = self.call('run', '--update', self.write('s.scope', 'put a 1', 'watch a | wc -l', '# recorded by etcdscope 1.0.20'))
        self.assertEqual(done.returncode, 0)
        self.assertRegex(done.stderr, r'^s.scope:2: note: .*: watch a \| wc -l\n$')

    def test_ordinary_values(self):
        values = ['a|b', 'admin|user', '?a=1&b=2', '<b>x</b>', '/pods/<name>', 'a;b', 'pa$word', '$ETCD_LOCK_KEY', '${X}', '5$', '10–20',
                  'http://h:1/?a=1&b=2#c', '{a:[1,2]}', 'C:\\x', 'f(x)', 'a->b', '/x=>y']
        self.assertEqual(self.store(*(f'put k{i} {value}' for i, value in enumerate(values))),
                         {f'k{i}': value for i, value in enumerate(values)})

    def test_quoted_words(self):
        self.assertEqual(self.store("put k1 '$(x) >y'", r'put k2 "\$(x) \`y\`"', "etcdctl put k3 '–x'", 'put k4 a b', 'put k5 @repeat(2,>)'),
                         {'k1': '$(x) >y', 'k2': '$(x) `y`', 'k3': '–x', 'k4': 'a', 'k5': '>>'})

    def test_a_key_with_an_operator_is_deleted(self):
        self.assertEqual(self.store('put k|a 1', 'put k|b 2', 'put k|c 3', 'put k|d 4', "del 'k|a' --prev-kv", "del 'k|b' 'k|d' | cat"), {'k|d': '4'})

    def test_txn_explains_its_comparisons(self):
        for condition in ['mod("a")>0', 'mod("a")<5', 'mod("a") >= 1']:
            done = self.script(f'txn if {condition} then put a 1')
            self.assertRegex(done.stdout, '(?i)^Error: .*operator', condition)

    def test_groups_of_members(self):
        for groups in ['S1|S2,S3', 'S1| S2,S3', 'S1 | S2 S3']:
            self.assertIn('Error', self.script('partition ' + groups, 'put a 1 --endpoints=S1').stdout, groups)

    def test_free_text(self):
        done = self.script('say if rev >3, stop', 'ask Is a > b, or `c`?', 'find rev>3', 'why x >y; check the $(disk) and more', 'put a 1')
        self.assertEqual((done.returncode, done.stderr, done.stdout.splitlines()[-1]), (0, '', 'OK'))
        self.assertNotIn('the word', self.call('repl', lines=['exercise revisions', 'submit >=0']).stderr)

    def test_narration_keeps_its_quotes(self):
        for typed, text in [("S1's log and S2's", None), ("It's", None), ('Press "n" now', None), ('A 5" disk, C:\\x, $(x) | `y`', None),
                            ("The members' logs, in the '90s", None), ('Type "put a 1; put b 2; get a"', None),
                            ("It's $X", "It's a b"), ('"S1\'s; log"', "S1's; log"), ("It's && put k 1", "It's"),
                            ("S1's log is long; S2's is short", None), ("S1's log && S2's", None), ("S1's # S2's", None),
                            ("It's && say it's && put k 1", "It's")]:
            for command, mark in [('say', '#'), ('ask', '#?')]:
                with self.subTest(f'{command} {typed}'):
                    done = self.call('repl', lines=["X='a b'", f'put a 1; {command} {typed}', 'put b 1', 'save --force s.scope'])
                    self.assertEqual((done.returncode, done.stdout.count('OK\n')), (0, 2 + typed.endswith('put k 1')), done.stderr)
                    self.assertIn(f'{mark} {text or typed}', (self.work / 's.scope').read_text().splitlines())

    def test_apostrophes_in_other_free_text(self):
        for line in ["why it's no leader", "$ why it's no leader", "wait 1; why it's no leader"]:
            self.assertEqual(self.script('X=1', line).stdout, self.script("why it's no leader").stdout, line)

    def test_a_prediction_is_a_word(self):
        lines = ['exercise revisions', 'submit "3"', "submit 3''", "submit '4'", 'submit 1""', "sub 4''", '# recorded by etcdscope 1.0.20']
        (self.work / 't.scope').write_text('\n'.join(lines) + '\n')
        self.assertIn('1 passed', self.call('run', '--grade', 't.scope').stdout)

    def test_a_bar_after_why(self):
        for call in ['uniq -c', 'nl', 'fold -w 60', 'tr a b', 'xargs echo']:
            self.assertIn('cannot pipe into', self.script('why no leader | ' + call).stderr, call)
        for text in ['2020-01-01 E | etcdserver: no leader', 'etcd1 | rpc error: etcdserver: no leader', 'S1 | false | etcdserver: no leader |',
                     'etcdserver: no leader | retrying', '2024-01-01 | ERROR | main - etcdserver: no leader',
                     'app | kubectl get pods: etcdserver: no leader', 'app | etcdctl --debug put a 1: etcdserver: no leader']:
            done = self.script('why ' + text)
            self.assertEqual((done.returncode, done.stderr), (0, ''), text)
            self.assertIn('leader', done.stdout)

    def test_variables_of_commands_and_programs(self):
        self.assertEqual(self.store('watch a -- put k1 $ETCD_WATCH_REVISION', 'put a 1', 'wait 1'), {'k1': '2'})
        done = self.call('repl', lines=['exercise counter', 'get /n', 'txn if mod("/n") = $MOD then put /n $((VALUE + 1))',
                                        'retry if $TXN = FAILURE', 'submit'])
        self.assertIn('Solved', done.stdout + done.stderr)

    def test_commands_after_why(self):
        self.assertEqual(self.store('why && put k1 7', 'why w1; put k2 7', 'why lease 1 && put k3 7'), {'k1': '7', 'k2': '7', 'k3': '7'})
        self.assertEqual(self.script('why w1 | head -0').stdout, '')
        self.assertIn('a line of its own', self.script('why no leader; put a 7').stderr)

    def test_txn_with_a_semicolon(self):
        done = self.script('txn if mod("a") > 0 then put a 1; put b 2')
        self.assertEqual((done.returncode, done.stdout), (2, ''))
        self.assertEqual(self.store('txn if mod("a") > 0 then put k1 1 put k2 2; get a', 'txn then put k3 3 && put k4 4'), {'k3': '3', 'k4': '4'})

    def test_sleep_and_wait(self):
        for line, left in [('sleep 1 2', 97), ('sleep 1m 0.5 1500ms', 38), ('wait 3 s', 97), ('wait 1m 30s', 10),
                           ('wait 1 2s', 100), ('wait 1 2', 100)]:
            done = self.script('lease grant 100', line, 'lease timetolive 1')
            self.assertRegex(done.stdout, rf'remaining\(({left}|{left - 1})s\)', line)
            self.assertEqual('takes one duration' in done.stdout, left == 100, line)

    def test_late_setting(self):
        setting = 'set election-timeout 2000'
        self.assertRegex(self.script('kill S2 S3', setting, 'put a 1').stdout, r'(?s)must be set before.*Error')
        done = self.script('new --from=' + DATABASE, DUMP.replace(' k ', ' / '), setting, DUMP.replace(' k ', ' / '))
        self.assertTrue(store_of(done.stdout.splitlines()[-1]))
        self.assertIn('must be set before', self.script('new --from=' + DATABASE, setting).stdout)
        self.assertEqual(self.script('partition S3', setting, 'kill S2', 'set history on', 'set election-timeout').stdout, '2000\n')
        self.call('repl', lines=['kill S2', setting, 'save saved.scope'])
        self.assertIn(setting, (self.work / 'saved.scope').read_text())  # stored positions count it

    def test_pasted_values_never_run(self):
        for prompt in ['', '$ ']:
            for output in [['etcdctl get a', 'a', 'new'], ['etcdctl get a', 'a', 'del k'], ['etcdctl put a new', 'OK', 'PUT', 'a', 'new'],
                           ['etcdctl put a new', 'OK', 'PUT', 'a', 'del k', 'a', 'new']]:
                self.assertEqual(self.store(prompt + 'etcdctl put k 1', prompt + output[0], *output[1:]), {'k': '1'}, output)
            for output in [['etcdctl get a z', 'b', 'new'], ['etcdctl get a --print-value-only', 'new']]:
                for mode, done in self.in_every_mode(prompt + output[0], *output[1:]):
                    self.assertIn('`new` may be a key or value', done.stderr, mode)

    def test_block_below_a_word_of_prose(self):
        self.assertEqual(self.store('$ etcdctl put a 1', 'OK', 'Then', 'txn', '', 'put k 1', '', '', 'end'), {'k': '1'})


FIXTURE = ['/f/a', 'red fox', '/f/b', 'a|b', '/f/c', 'Red>x']
# etcdctl's put ignores a third argument, and fails without a second.
FUNCTIONS = '''set -f; V='x y'; W=w
put() { [ $# -ge 2 ] && printf '%s\\t%s\\n' "$1" "$2" >>"$STORE" && echo OK; }
get() { [ "$1" = /f ] && printf '%s\\n' ''' + ' '.join(f"'{line}'" for line in FIXTURE) + '''; }
etcdctl() { "$@"; }
'''
PARTS = ['a', 'b1', '/x', '=', ':', ',', 'é', '*', "''", '""', "'a b'", '"a b"', "'$(x)'", "'>|&;'", '"<&&;"', '"it\'s"', "'\"'", '"\\""',
         '"\\\\"', '"\\$W"', '"\\`"', '"$V"', '"${W}"', '${W}', "'$W'"]
SYNTAX = ['$(true)', '"$(true)"', '`true`', '"a`true`"', '>out', '>>out', '2>out', '<in', '&&put', '||put', '|cat', '&put', ';put']
# The documented differences: without the word etcdctl or >/dev/null these are text, so sh gets them in quotes.
TEXT_HERE = ['a|b', '?a=1&b=2', 'a;b', '<b>x</b>', 'pa$word', 'a\\b', 'f(x)', '#b', '~']
FILTERS = ['grep red', 'grep -i red', 'grep -v /f', "grep 'a|b'", 'grep -c "d f"', "grep '>'", 'head -3', 'tail -n 2', 'wc -l', 'cat']


class RandomLine:
    """`ours` and `theirs` differ only in the quotes around TEXT_HERE."""

    def __init__(self, generator):
        self.random, self.ours, self.theirs, self.has_syntax = generator, '', '', False
        sign = ';'
        for i in range(generator.randint(1, 3)):
            if i:
                sign = generator.choice([';', ';', '&&', '||'])
                self.operator(sign)
            self.command(i)
        self.is_background = generator.random() < 0.1
        if self.is_background:
            self.has_syntax |= sign != ';'  # only a single command can run in the background
            self.operator('&')

    def add(self, text, theirs=None):
        self.ours += text
        self.theirs += theirs or text

    def operator(self, sign):
        before, after = self.random.choices([' ', ''], [5, 1], k=2)
        self.has_syntax |= not (before and after)
        self.add(before + sign + after)

    def value(self, has_shell_quoting):
        chance = self.random.random()
        if chance < 0.15 and not has_shell_quoting:
            text = self.random.choice(TEXT_HERE)
            self.add(text + ' ', f"'{text}' ")
            return
        self.add(''.join(self.random.choices(PARTS, k=self.random.randint(1, 3))))
        if chance > 0.85:
            self.has_syntax = True
            self.add(self.random.choice(['', ' ']) + self.random.choice(SYNTAX).replace('put', 'put kx y'))

    def command(self, number):
        is_fronted = self.random.random() < 0.25
        self.add('etcdctl ' * is_fronted)
        kind = self.random.random()
        if kind < 0.6:
            self.add(f'put k{number} ')
            self.value(is_fronted or kind < 0.1)
        elif kind < 0.7:
            self.add('get a --rev=99 2>/dev/null')
        else:
            self.add('get /f --prefix')
            for _ in range(self.random.randint(0, 2)):
                self.has_syntax = True  # a filter cannot be a condition
                self.operator('|')
                self.add(self.random.choice(FILTERS))
        if kind < 0.1:
            self.add(' >/dev/null')


class LikeSh(Case):
    def run_here(self, lines):
        """Returns each line's output and store, or None if it is rejected."""
        setup = [f"put {key} '{value}' >/dev/null" for key, value in zip(FIXTURE[::2], FIXTURE[1::2])]
        setup += ["V='x y'", 'W=w', 'put mark @@ >/dev/null', 'get mark --print-value-only']
        files = [self.write(f'{i}.scope', *setup, line.ours, '', 'wait 1', DUMP) for i, line in enumerate(lines)]
        outputs = [text.splitlines() for text in self.call('run', *files).stdout.split('@@\n')[1:]]
        self.assertEqual(len(outputs), len(lines))
        return [(output[:-1], store_of(output[-1])) if output else None for output in outputs]

    def run_in_sh(self, lines):
        script = FUNCTIONS + ''.join(f'echo @@; STORE={i}.store; : >$STORE\n{line.theirs}\nwait\n' for i, line in enumerate(lines))
        done = subprocess.run(['sh', self.write('lines.sh', script)], cwd=self.work, env=self.env, capture_output=True, encoding='utf-8')
        outputs = [[line.strip(' ') for line in text.splitlines()] for text in done.stdout.split('@@\n')[1:]]  # BSD's wc pads
        self.assertEqual(len(outputs), len(lines), done.stderr)
        return [(output, dict(row.split(b'\t') for row in (self.work / f'{i}.store').read_bytes().splitlines()))
                for i, output in enumerate(outputs)]

    def test_random_lines(self):
        generator = random.Random(SEED)
        lines = [RandomLine(generator) for _ in range(300)]
        results = list(zip(lines, self.run_here(lines)))
        self.assertEqual([line.ours for line, result in results if not result and not line.has_syntax], [])
        accepted = [(line, result) for line, result in results if result]
        for (line, (output, store)), (expected_output, expected_store) in zip(accepted, self.run_in_sh([line for line, _ in accepted])):
            with self.subTest(line.ours):
                self.assertEqual(store, expected_store)
                if not line.is_background and '&put' not in line.ours.replace('&&', ''):  # the order of output is open
                    self.assertEqual(output, expected_output)


PIECES = [b'a', b' ', b"'", b'"', b'\\', b'\n', b'\t', b'\r', b'\x01', b'\x7f', b'\xff', b'$', b'$V', b'${V}', b'$(x)', b'`', b'>', b'<', b'<<E', b'|',
          b'|grep', b'&', b'&&', b';', b';put', b'#', b'-', b'@repeat(2,x)', b'2>&1', b'end', '–x'.encode(), '“'.encode(), 'é'.encode()]


class ReadsBack(Case):
    def spell(self, generator, key, value):
        """Returns the lines of a put, in one of the ways to write any bytes."""
        def escaped(text):
            return ''.join(f'\\x{byte:02x}' for byte in text)

        def quoted(text):
            return "'" + text.decode('utf-8', 'surrogateescape').replace("'", "'\"'\"'") + "'"

        ways = [[f'put -- "{escaped(key)}" "{escaped(value)}"'], [f"etcdctl put -- $'{escaped(key)}' $'{escaped(value)}'"],
                [f"X=$'{escaped(value)}'", f'put -- "{escaped(key)}" "$X"'], [f"printf '{escaped(value)}' | etcdctl put -- $'{escaped(key)}'"]]
        if not any(byte in key + value for byte in b'\n\r\xff'):
            ways.append([f'put -- {quoted(key)} {quoted(value)}'])
        return generator.choice(ways)

    def test_random_keys_and_values(self):
        generator, store, lines = random.Random(SEED), {}, []
        for i in range(200):
            key, value = (b''.join(generator.choices(PIECES, k=generator.randint(1, 4))) for _ in range(2))
            store[key] = value
            lines += self.spell(generator, key, value)
        dump = 'get "" --prefix -w json'
        with subprocess.Popen([PROGRAM, 'repl'], stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, cwd=self.work,
                              env=self.env) as session:
            session.stdin.write('\n'.join(['record recorded.scope', *lines, 'save saved.scope', dump, '']).encode())
            session.stdin.flush()
            typed = next(line for line in session.stdout if line.startswith(b'{'))
            session.kill()
        self.assertEqual(store_of(typed), store)
        restored = self.call('--restore', 'repl', lines=['save restored.scope', dump])
        self.assertEqual(store_of(restored.stdout.splitlines()[-1]), store)
        for name in ['saved.scope', 'recorded.scope', 'restored.scope']:
            with self.subTest(name):
                self.assertEqual(self.call('run', '--verify', name).returncode, 0)
                text = (self.work / name).read_text(encoding='utf-8')
                done = self.script('V=changed', text, dump)
                self.assertEqual(store_of(done.stdout.splitlines()[-1]), store)


if __name__ == '__main__':
    unittest.main()
