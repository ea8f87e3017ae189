#!/usr/bin/env python3
"""Measures the schedule search and the grading of a class.  Prints `metric value unit` lines.

usage: exercises.py PROGRAM STUDENTS
"""
import pathlib
import resource
import statistics
import subprocess
import sys
import tempfile
import time

SOLUTIONS = pathlib.Path('demos/exercises/solutions')
SEARCH_RUNS = 5


def children_cpu() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def grade(program: str, path: pathlib.Path) -> tuple[float, float]:
    """Returns the CPU and wall seconds.  Raises an exception unless every file passes."""
    cpu, wall = children_cpu(), time.monotonic()
    subprocess.run([program, 'run', '--grade', path], stdout=subprocess.DEVNULL, check=True)
    return children_cpu() - cpu, time.monotonic() - wall


def write_class(directory: pathlib.Path, students: int) -> None:
    for student in range(students):
        for solution in SOLUTIONS.glob('*.scope'):
            (directory / f'{student}-{solution.name}').write_bytes(solution.read_bytes())


def main(program: str, students: int) -> None:
    searches = [grade(program, SOLUTIONS / '20-exactly-once.scope')[0] for _ in range(SEARCH_RUNS)]
    print(f'search.exactly-once {statistics.median(searches):.2f} s')
    with tempfile.TemporaryDirectory() as directory:
        write_class(pathlib.Path(directory), students)
        cpu, wall = grade(program, pathlib.Path(directory))
    print(f'grade.cpu {cpu:.1f} s\ngrade.wall {wall:.1f} s')


if __name__ == '__main__':
    main(sys.argv[1], int(sys.argv[2]))
