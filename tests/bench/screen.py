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

STEPS = 10  # of Demo 8
LEFT = b'\x1b[D'


class Screen:
    def __init__(self, program, home, columns, rows, motion):
        self.pid, self.fd = pty.fork()
        if not self.pid:
            fcntl.ioctl(0, termios.TIOCSWINSZ, struct.pack('4H', rows, columns, 0, 0))
            os.execve(program, [program, '--motion=' + motion, 'demo', '8'],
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


def main():
    for columns, rows, motion, measure in ((200, 55, 'on', measure_animation), (120, 40, 'off', measure_keys)):
        with tempfile.TemporaryDirectory() as home:
            screen = Screen(sys.argv[1], home, columns, rows, motion)
            measure(screen)
            screen.close()


if __name__ == '__main__':
    main()
