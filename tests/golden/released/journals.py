#!/usr/bin/env python3
"""Journals of random sessions that a release was killed in.

    journals.py record PROGRAM COUNT FILE   kills COUNT sessions of PROGRAM, and writes them to FILE
    journals.py check PROGRAM FILE          restores them

Most commands have a number of their own, such as n17.  FILE has each journal, and the numbers in each
script that the killed session wrote with `save --all`.  The restored session must save the same ones.
FILE also has the first of those scripts, and the keys and values with which PROGRAM opens it and the journal.
"""
import json
import os
import pathlib
import pty
import random
import re
import select
import signal
import subprocess
import sys
import tempfile

SCRIPTS = {'script.scope': 'put a n901\nput b n902\nput c n903\n',
           'lesson.scope': '# Lesson\n#? A?\n#= Yes.\nput a n904\nstepping on\n#? B?\nput b n905\n#? C?\nstep command\nstepping off\n',
           'by-hand.scope': 'K=/k\nput $K n906\nlock L &\n#? A?\nexport ETCDCTL_ENDPOINTS=S2\npartition S9\n$ etcdctl put $K/2 "n907 x"\nOK\n'
                            '#? B?\nlock M &\nlock M &\nkill r2 || put c n908\nput d n909 && put e "a\\tb"\n'}
WRITES = ['put k {}', 'put {} v', 'put k {} &', 'get {}', 'del {}', "txn if 'version(\"k\") = \"0\"' then 'put k {}'", '# {}', 'watch {} &']
FAULTS = ['watch k &', 'informer k', 'kill leader', 'kill S1', 'restart S1', 'partition S1', 'partition S3', 'heal', 'move-leader S2',
          'disk S1 --delay=2s', 'compact 3', 'wait 3', 'wait leader', 'stepping on', 'step', 'stepping off']
MOVES = ['undo', 'undo', 'undo 2', 'back', 'back event 3', 'next', 'goto 2', 'goto 2.4', 'goto end', 'branch main', 'branch b', 'branch c']
STARTS = ['demo script.scope', 'demo lesson.scope', 'demo by-hand.scope', 'source script.scope', 'source by-hand.scope', 'new', 'new --members=5']
# Release 1.0.20 accepted these.
REJECTED_LATER = ['put {} >=1.2', 'watch {} | wc -l &', 'put {} —anon', 'del {} >log', 'put {} 1&&put', 'put {} "$(date)"', 'get {}|grep z',
                  'set election-timeout 2000', 'wait 1 2s']
TYPING_ERRORS = ['pit a 1', 'put', 'show nothing']
FRONT_ENDS = [[], ['repl'], ['--plain']]
PROBE = 'stepping off\nunset ETCDCTL_ENDPOINTS\nget "" --prefix --consistency=s --endpoints=S2 -w json\n'
LEFT = '\033OD'


def random_keys(rng, is_screen):
    groups = [WRITES, FAULTS, MOVES, STARTS, REJECTED_LATER, TYPING_ERRORS, [LEFT if is_screen else 'back']]
    lines = [rng.choice(group).format(f'n{i}') for i, group in enumerate(rng.choices(groups, [38, 25, 20, 4, 8, 1, 4], k=rng.randint(8, 30)))]
    if rng.random() < 0.4:
        lines[:0] = rng.choice(STARTS[:3]), rng.choice(['goto 2', 'goto end'])
    return ':' * is_screen + ''.join(line if line == LEFT else line + '\r' for line in [*lines, 'save --all saved.scope', 'save done.scope'])


def environment(home):
    return dict(os.environ, TERM='xterm-256color', LINES='24', COLUMNS='80', ETCDSCOPE_MOTION='off',
                XDG_STATE_HOME=str(home), XDG_DATA_HOME=str(home), XDG_CONFIG_HOME=str(home))


def saved_numbers(home):
    """Returns the numbers of each saved script, joined by spaces."""
    def numbers(script):
        return ' '.join(number for line in script.splitlines() if not line.startswith('|') for number in re.findall(r'\bn\d+', line))
    return {path.name: numbers(path.read_text()) for path in sorted(home.glob('saved*.scope'))}


def stores(program, session, home):
    """Returns the keys and values of S2, in base64, after opening the session's journal and its script."""
    (home / 'etcdscope').mkdir()
    (home / 'etcdscope/journal-1').write_text(session['journal'])
    (home / 'stored.scope').write_text(session['script'])
    outputs = [subprocess.run([program, *arguments], input=PROBE, cwd=home, env=environment(home), capture_output=True, encoding='utf-8').stdout
               for arguments in (['--restore', 'repl'], ['repl', 'stored.scope'])]
    return [' '.join(f"{kv['key']}:{kv.get('value', '')}" for response in re.findall(r'(?m)^{"header".*', output)
                     for kv in json.loads(response).get('kvs', [])) for output in outputs]


def record(program, seed, home):
    front_end = FRONT_ENDS[seed % len(FRONT_ENDS)]
    for name, text in SCRIPTS.items():
        (home / name).write_text(text)
    pid, terminal = pty.fork()
    if pid == 0:
        os.chdir(home)
        os.execve(program, [program, *front_end], environment(home))
    os.write(terminal, random_keys(random.Random(seed), not front_end).encode())
    while not (home / 'done.scope').exists():
        if select.select([terminal], [], [], 0.01)[0]:
            os.read(terminal, 65536)
    os.kill(pid, signal.SIGKILL)
    os.close(terminal)
    os.waitpid(pid, 0)
    [journal] = home.glob('etcdscope/journal-*')
    session = {'seed': seed, 'journal': journal.read_text(), 'saved': saved_numbers(home), 'script': (home / 'saved.scope').read_text()}
    return {**session, 'stores': in_new_home(stores, program, session)}


def check(program, session, home):
    """Returns the problems of a restore."""
    def run(*arguments, lines=''):
        return subprocess.run([program, *arguments], input=lines, cwd=home, env=environment(home), capture_output=True, encoding='utf-8')

    journal = home / 'etcdscope/journal-1'
    journal.parent.mkdir()
    journal.write_text(session['journal'])
    restore = run('--restore', 'repl', lines='save --all saved.scope\n')
    scripts = list(saved_numbers(home))
    problems = []
    if saved_numbers(home) != session['saved']:
        problems.append(f"expected {session['saved']}, got {saved_numbers(home)}: {restore.stderr}")
    if (restore.returncode != 0) != journal.exists() or journal.exists() != ('whose journal is kept' in restore.stderr):
        problems.append(f'status {restore.returncode}: {restore.stderr}')
    if 'stores' in session and (opened := in_new_home(stores, program, session)) != session['stores']:
        problems.append(f"expected the stores {session['stores']}, got {opened}")
    for done in run('run', '--verify', *scripts), run('repl', lines=''.join(f'demo {name}\ngoto end\n' for name in scripts)):
        if done.returncode:
            problems.append(done.stdout + done.stderr)
    return problems


def in_new_home(function, *arguments):
    with tempfile.TemporaryDirectory() as home:
        return function(*arguments, pathlib.Path(home))


def main(action, program, *arguments):
    program, path = os.path.abspath(program), pathlib.Path(arguments[-1])
    if action == 'record':
        path.write_text(json.dumps([in_new_home(record, program, seed) for seed in range(int(arguments[0]))], indent=1) + '\n')
        return 0
    sessions, failed = json.loads(path.read_text()), 0
    for session in sessions:
        problems = in_new_home(check, program, session)
        failed += bool(problems)
        for problem in problems:
            print(f"seed {session['seed']}: {problem}")
    print(f'{len(sessions) - failed} restored, {failed} failed')
    return int(failed > 0 or not sessions)


if __name__ == '__main__':
    sys.exit(main(*sys.argv[1:]))
