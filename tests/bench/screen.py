#!/usr/bin/env python3
"""Measures what the screen costs on a pseudo-terminal.  Prints `metric value unit` lines.

usage: screen.py PROGRAM

CPU time comes from /proc/PID/schedstat.  A frame is a burst of output, so frames in which nothing
changes add to the time but not to the count.
"""
import fcntl
import os
import pty
import select
import struct
import sys
import tempfile
import termios
import time

STEPS = 10  # of Demo 8
CLOCK_S = 10
ENTRIES = 100_000
LEFT = b'\x1b[D'


class Screen:
    def __init__(self, program, home, columns, rows, arguments):
        self.pid, self.fd = pty.fork()
        if not self.pid:
            fcntl.ioctl(0, termios.TIOCSWINSZ, struct.pack('4H', rows, columns, 0, 0))
            os.execve(program, [program] + arguments,
                      {'HOME': home, 'TERM': 'xterm-256color', 'LC_ALL': 'C.UTF-8'})
        select.select([self.fd], [], [], 30)
        self.read(1)

    def cpu_ms(self):
        with open(f'/proc/{self.pid}/schedstat') as f:
            return int(f.read().split()[0]) / 1e6

    def read(self, quiet_s):
        """Returns the frames and bytes that arrive until the screen has been quiet that long."""
        frames = size = 0
        while select.select([self.fd], [], [], quiet_s)[0]:
            frames += 1
            while select.select([self.fd], [], [], 0.005)[0]:
                size += len(os.read(self.fd, 1 << 16))
        return frames, size

    def press(self, key, quiet_s):
        os.write(self.fd, key)
        return self.read(quiet_s)

    def close(self):
        os.close(self.fd)
        os.waitpid(self.pid, 0)


def measure_animation(screen):
    before = screen.cpu_ms()
    steps = [screen.press(b' ', 1) for _ in range(STEPS)]
    frames = sum(n for n, _ in steps)
    print(f'screen.frames {frames} frames')
    print(f'screen.frame.cpu {(screen.cpu_ms() - before) / frames:.2f} ms')
    print(f'screen.frame.bytes {sum(size for _, size in steps) / frames:.0f} B')
    before = screen.cpu_ms()
    screen.read(3)
    print(f'screen.idle.cpu {screen.cpu_ms() - before:.2f} ms')


def measure_keys(screen):
    keys = ([b' '] * STEPS + [LEFT] * STEPS) * 5
    before = screen.cpu_ms()
    for key in keys:
        screen.press(key, 0.05)
    print(f'screen.key.cpu {(screen.cpu_ms() - before) / len(keys):.2f} ms')


def type_lines(screen, lines):
    screen.press(b':', 0.1)
    for line in lines:
        screen.press(line + b'\r', 0.2)
    screen.press(b'\x1b', 0.5)


def measure_clock(screen):
    type_lines(screen, (b'watch a', b'lease grant 60', b'put a 1 --lease=1', b'lock m &', b'lock m &'))
    before, end = screen.cpu_ms(), time.monotonic() + CLOCK_S
    os.write(screen.fd, b'a')
    while time.monotonic() < end:
        screen.read(0.01)
    print(f'screen.clock.cpu {(screen.cpu_ms() - before) / CLOCK_S / 10:.2f} %')
    screen.press(b' ', 0.5)
    before = screen.cpu_ms()
    screen.read(3)
    print(f'screen.clock.stopped.cpu {screen.cpu_ms() - before:.2f} ms')


def measure_selection(screen):
    """Reports the slowest kind of selection.  The script's oldest things are the hardest to trace."""
    screen.press(b':goto end\r', 1)
    while True:  # until the script has run
        before = screen.cpu_ms()
        screen.read(1)
        if screen.cpu_ms() == before:
            break
    slowest = 0
    for thing in (b'watcher w1', b'lease 1', b'key first', b'key k7', b'entry %d' % (ENTRIES - 9), b'member S2'):
        screen.press(b':select ' + thing, 0.2)
        before = screen.cpu_ms()
        screen.press(b'\r', 0.2)
        slowest = max(slowest, screen.cpu_ms() - before)
    print(f'screen.selection.cpu {slowest:.2f} ms')


def write_long_script(path):
    with open(path, 'w') as f:
        f.write('watch first\nlease grant 600\nput first 1 --lease=1\n')
        f.writelines(f'put k{i % 1000} {i}\n' for i in range(ENTRIES))
    return path


def main():
    for columns, rows, arguments, measure in (
            (200, 55, ['--motion=on', 'demo', '8'], measure_animation),
            (120, 40, ['--motion=off', 'demo', '8'], measure_keys),
            (200, 55, ['--motion=off'], measure_clock),
            (200, 55, ['--motion=off'], measure_selection)):
        with tempfile.TemporaryDirectory() as home:
            if measure is measure_selection:
                arguments.append(write_long_script(home + '/long.scope'))
            screen = Screen(sys.argv[1], home, columns, rows, arguments)
            measure(screen)
            screen.close()


if __name__ == '__main__':
    main()
