#!/usr/bin/env python3
"""Measures the CPU time of whatif's tables: a put, also with many keys, two commands, and the slowest searches.

Prints `metric value unit` lines.

usage: whatif.py PROGRAM
"""
import statistics
import subprocess
import sys

from exercises import children_cpu

KEYS = (50_000, 100_000)  # etcd 3.4 keeps a WAL of up to 100,000 entries, which a restart replays
TABLES = 20
RUNS = 5
OLD = 'put k old\n'
SWAP = '''txn if 'value("k") = "old"' then 'put k new' '''
SMALL = {'put': 'put k new', 'put.get': 'put k new; get k --consistency=s --endpoints=S3', 'put.put': 'put k new; put k new',
         'txn.txn': f'{SWAP}; {SWAP}'}
LARGE = {'lock': ('', 'lock m put k v'), 'wait.lease': ('lease grant 60\n', 'wait 61'), 'wait.locks': ('lock m &\nlock m &\n', 'wait 15'),
         'wait.kube': ('kube on\n', 'wait 10'), 'wait.members9': ('new --members=9\nlease grant 60\n', 'wait 61'),
         'refused': ('', 'wait 100h || true')}


def script_cpu(program: str, script: str) -> float:
    before = children_cpu()
    subprocess.run([program, 'run', '--check=step', '-'], input=script, text=True, stdout=subprocess.DEVNULL, check=True)
    return children_cpu() - before


def table_ms(program: str, set_up: str, commands: str, tables: int = TABLES) -> float:
    """The difference that the tables make to a script, for each of them."""
    return statistics.median(script_cpu(program, set_up + f'whatif {commands}\n' * tables) - script_cpu(program, set_up)
                             for _ in range(RUNS)) / tables * 1000


def main(program: str) -> None:
    for name, commands in SMALL.items():
        print(f'whatif.{name} {table_ms(program, OLD, commands):.1f} ms', flush=True)
    for keys in KEYS:
        set_up = ''.join(f'put key{i * 7919 % keys:06} {i}\n' for i in range(keys)) + OLD
        print(f'whatif.put.keys{keys} {table_ms(program, set_up, SMALL["put"]):.1f} ms', flush=True)
    for name, (set_up, commands) in LARGE.items():
        print(f'whatif.{name} {table_ms(program, set_up, commands, tables=1):.0f} ms', flush=True)


if __name__ == '__main__':
    main(sys.argv[1])
