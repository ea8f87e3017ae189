"""A closed terminal leaves a whole recording, no temporary file, and a journal that repeats only what was finished."""
import fcntl
import os
import pathlib
import pty
import re
import signal
import subprocess
import sys
import tempfile
import time
import unittest


class Hangup(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.home = pathlib.Path(directory.name)
        self.work = self.home / 'work'
        self.work.mkdir()
        self.options = {'cwd': self.work, 'env': dict(os.environ, XDG_STATE_HOME=str(self.home), TERM='xterm')}
        self.keyboard, terminal = pty.openpty()
        self.addCleanup(os.close, self.keyboard)
        self.program = subprocess.Popen([os.environ['ETCDSCOPE'], 'repl'], stdin=terminal, stdout=terminal, stderr=terminal, **self.options)
        self.addCleanup(self.program.wait)
        self.addCleanup(self.program.kill)
        os.close(terminal)
        self.read_until_prompt()

    def read_until_prompt(self, after=''):
        shown = b''
        while not re.search(re.escape(after.encode()) + b'.*> ', shown, re.DOTALL):
            shown += os.read(self.keyboard, 4096)

    def type(self, line, response=None):
        os.write(self.keyboard, line.encode() + b'\n')
        if response:
            self.read_until_prompt(after=response)

    def hang_up(self):
        self.program.send_signal(signal.SIGHUP)
        self.assertEqual(self.program.wait(), -signal.SIGHUP)

    def restore(self, line):
        return subprocess.run([os.environ['ETCDSCOPE'], 'repl', '--restore'], input=line + '\n', stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, encoding='utf-8', check=True, **self.options).stdout

    def interrupt(self, line):
        self.type(line)
        [journal] = self.home.glob('etcdscope/journal-*')
        while line not in journal.read_text():
            time.sleep(0.005)
        self.program.send_signal(signal.SIGINT)
        self.read_until_prompt(after='whatif was interrupted')

    def test_restore_leaves_out_an_interrupted_whatif(self):
        self.type('kube on', 'Kubernetes is up')
        self.type('kubectl create deployment web --image=w --replicas=10', 'created')
        self.interrupt('whatif put a 1')
        self.interrupt('whatif put a 1 | head -1')
        self.interrupt('whatif --open=1,1 put a 1')
        self.type('put b 2', 'OK')
        self.hang_up()
        self.assertIn('restored 3 commands', self.restore('save all.scope'))
        commands = [line for line in (self.work / 'all.scope').read_text().splitlines() if line[0] not in '#|']
        self.assertEqual(commands[-2:], ['kubectl create deployment web --image=w --replicas=10', 'put b 2'])

    def test_restore_opens_the_run_of_a_finished_whatif(self):
        self.type('whatif --open=2,1 put a 1', 'replays this run')
        self.hang_up()
        self.assertIn('> kill S1', self.restore('next\nnext\nnext'))

    @unittest.skipUnless(sys.platform == 'linux', 'F_NOTIFY needs Linux')
    def test_a_second_sighup_leaves_no_temporary_file(self):
        self.type('record r.scope')
        self.type('put a 1', 'OK')
        # The kernel sends the second SIGHUP as soon as the program creates a file in its directory.
        directory = os.open(self.work, os.O_RDONLY)
        self.addCleanup(os.close, directory)
        fcntl.fcntl(directory, fcntl.F_SETSIG, signal.SIGHUP)
        fcntl.fcntl(directory, fcntl.F_NOTIFY, fcntl.DN_CREATE)
        fcntl.fcntl(directory, fcntl.F_SETOWN, self.program.pid)
        self.hang_up()
        self.assertEqual(os.listdir(self.work), ['r.scope'])
        self.assertIn('put a 1\n| OK\n', (self.work / 'r.scope').read_text())
        self.assertIn('\n1\n', self.restore('get a'))


if __name__ == '__main__':
    unittest.main()
