"""Finds and starts real etcd servers."""

import functools
import os
import pathlib
import subprocess

ROOT = pathlib.Path(__file__).resolve().parents[3]


class Unavailable(Exception):
    """This machine lacks something that the test needs."""


@functools.cache
def programs(series):
    """Returns the directory with the binaries of a series such as "3.5".  3.4, 3.4.16, 3.5 and Debian's "unstable" are fetched; others must be there."""
    directory = str(ROOT / "build" / ("etcd-" + series))
    if series in ("3.4", "3.4.16", "3.5", "unstable"):
        subprocess.run([ROOT / "tests/live/real-etcd.sh", series, directory])
    if not os.path.exists(directory + "/etcd"):
        raise Unavailable("build/etcd-%s has no etcd" % series)
    return directory


def member_flags(name, data_dir, url, peer_url):
    """The flags of a member that listens where it advertises.  A later flag of the same name overrides one of these."""
    return ["--name=" + name, "--data-dir=%s" % data_dir, "--listen-client-urls=" + url, "--advertise-client-urls=" + url,
            "--listen-peer-urls=" + peer_url, "--initial-advertise-peer-urls=" + peer_url]


def start_etcd(arguments, directory="", log=os.devnull, spawn=subprocess.Popen, **options):
    """Starts the etcd in `directory`, or else the one on PATH, and returns its process at once.  The caller ends it.

    Its output is appended to the file `log`.  The options are those of Popen."""
    with open(log, "ab") as output:
        return spawn([os.path.join(directory, "etcd"), *arguments], stdout=output, stderr=output, **options)
