"""Real members on loopback, and `etcdscope open` beside them."""

import argparse
import base64
import contextlib
import http.client
import json
import os
import subprocess
import sys
import tempfile

sys.path.append(os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from realetcd import free_port, member_flags, start_etcd, until

options = argparse.Namespace()
cleanup = contextlib.ExitStack()
tests = os.path.abspath(os.path.dirname(__file__) + "/../..")
ALL = ["get", "", "--prefix", "-w", "json"]


def b64(data):
    return base64.b64encode(data).decode()


def run(*args, text=b"", check=True):
    done = subprocess.run(args, input=text, capture_output=True, timeout=120)
    assert not check or done.returncode == 0, (args, text, done.stdout[-2000:], done.stderr)
    return done.stdout


def ours(paths, line):
    return run(options.etcdscope, "open", *paths.split(), text=line.encode() + b"\n")


def same(what, got, wanted):
    assert got == wanted, "%s:\n%.600r\ninstead of\n%.600r" % (what, got, wanted)


class Etcd:
    """Its data directory has its name."""

    def __init__(self, name):
        self.name, self.port = name, free_port(10000, 20000)
        self.url, self.peer = "http://127.0.0.1:%d" % self.port, "http://127.0.0.1:%d" % free_port(20001, 30000)

    def identity(self, cluster=None):
        peers = ",".join(m.name + "=" + m.peer for m in cluster or [self])
        return ["--name", self.name, "--data-dir", self.name, "--initial-cluster", peers,
                "--initial-advertise-peer-urls", self.peer]

    def start(self, cluster=None, flags=()):
        self.process = start_etcd([*member_flags(self.name, self.name, self.url, self.peer), "--backend-batch-interval=5ms",
                                   "--unsafe-no-fsync", *flags, *self.identity(cluster)])
        cleanup.callback(self.kill)
        return self

    def ready(self):
        until(lambda: self.ctl("get", "x", "-w", "json", check=False), self.name)
        return self

    def responds(self):
        """Unlike ready(), it accepts an authentication error."""
        with contextlib.suppress(OSError):
            return bool(self.post("kv/range", key=b64(b"x")))

    def flush(self):
        """Commits the backend, so that the database file has all applied entries."""
        self.ctl("snapshot", "save", "flushed.db")
        return self

    def kill(self):
        self.process.kill()
        self.process.wait()

    def ctl(self, *args, **how):
        return run("etcdctl", "--endpoints", self.url, "--dial-timeout=30s", "--command-timeout=30s", *args, **how)

    def post(self, path, timeout=30, token=None, **body):
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout)) as connection:
            connection.request("POST", "/v3/" + path, json.dumps(body), {"Authorization": token} if token else {})
            return json.load(connection.getresponse())

    def put(self, key, value, **more):
        return self.post("kv/put", key=b64(key), value=b64(value), **more)

    def values(self, *flags):
        return {kv["key"]: kv.get("value") for kv in json.loads(self.ctl(*ALL, *flags)).get("kvs", [])}


def restored(name, snapshot, *flags, wait=True):
    member = Etcd(name)
    run(offline_tool(), "snapshot", "restore", snapshot, *flags, *member.identity())
    return member.start().ready() if wait else member.start()


def history_flags(encrypted="secrets"):
    """Writes encryption.json, and returns the flags with which an API server encrypts these resources and never compacts."""
    provider = {"aesgcm": {"keys": [{"name": "k", "secret": b64(os.urandom(32))}]}}
    with open("encryption.json", "w") as file:
        json.dump({"apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration",
                   "resources": [{"resources": encrypted.split(","), "providers": [provider]}]}, file)
    return "--encryption-provider-config=encryption.json", "--etcd-compaction-interval=0"


def zero_pages(path, marker):
    size = os.sysconf("SC_PAGE_SIZE")
    with open(path, "r+b") as file:
        pages = list(iter(lambda: file.read(size), b""))
        file.seek(0)
        file.writelines(bytes(size) if marker in page else page for page in pages)


def offline_tool():
    return "etcdutl" if os.path.exists(options.etcd + "/etcdutl") else "etcdctl"


@contextlib.contextmanager
def workspace(parser):
    """Fills `options`, and enters a temporary directory or that of --keep."""
    for flag in "--etcdscope", "--etcd", "--keep":
        parser.add_argument(flag, type=os.path.abspath, required=flag != "--keep")
    parser.parse_args(namespace=options)
    os.environ.update(ETCDCTL_API="3", PATH=options.etcd + os.pathsep + os.environ["PATH"])
    with tempfile.TemporaryDirectory(prefix="etcdscope-open-") as work, cleanup:
        os.chdir(options.keep or work)
        yield
