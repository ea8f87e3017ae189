"""A throw-away cluster of real etcds on loopback, and a script for several members run on it.

S1 leads when the script begins.  Members have the ids that sort as those of etcdscope do: S1, S2, S3.
What happened is kept with its time: an answer's lines, what a command left running said, what a watch saw.
"""

import base64
import glob
import hashlib
import json
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time

import scope
from member import Run, Watch
from realetcd import free_port, member_flags, start_etcd, urlopen
from relay import Relay

PEER = {"S1": 12380, "S2": 22380, "S3": 32380, "S4": 42380, "S5": 52380}  # as etcdscope has them
CLIENT = {"S1": 2379, "S2": 22379, "S3": 32379, "S4": 42379, "S5": 52379}
FAULTS = ("kill", "restart", "start", "pause-member", "resume-member", "disk", "partition", "heal", "net")
SIGNALS = {"pause": signal.SIGSTOP, "resume": signal.SIGCONT, "interrupt": signal.SIGINT}  # for a client, such as r1 or w1
# Other settings have etcd's own names.  3.4.23 crashes at its start if it has checkpoints and its default logger.
FLAGS = {"--lease-checkpoint=on": "--experimental-enable-lease-checkpoint --logger=zap", "--pre-vote=off": "--pre-vote=false"}
FLAGS_3_7 = {**FLAGS, "--lease-checkpoint=on": "--feature-gates=LeaseCheckpoint=true"}  # it has no --experimental- flags


CLUSTERS = []  # that run
LOCK = threading.Lock()  # for taking a port, and for starting a process


def stop_all(*_):
    """Whoever ends this program, or its time limit, leaves no member behind.

    A signal handler interrupts the main thread, which may hold LOCK or wait for a process, so another thread does the work."""
    def stop_and_exit():
        LOCK.acquire()
        for c in list(CLUSTERS):
            c.stop()
        os._exit(143)
    sys.excepthook = lambda *_: None  # the main thread sees its members fail
    threading.Thread(target=stop_and_exit).start()


def seconds(word):
    return float(word[:-2]) / 1000 if word.endswith("ms") else float(word.rstrip("s"))


def end_of_records(path):
    """Where the zeros of a WAL's file begin.  A frame starts with 7 bytes of length and one that counts its padding."""
    with open(path, "rb") as f:
        while any(head := f.read(8)):
            f.seek(int.from_bytes(head[:7], "little") + (head[7] & 7), os.SEEK_CUR)
        return f.tell() - len(head)


def real_flags(setting):
    """Returns etcd's flags for a flag of `new`."""
    is_3_7 = subprocess.check_output(["etcd", "--version"]).startswith(b"etcd Version: 3.7.")
    return (FLAGS_3_7 if is_3_7 else FLAGS).get(setting, setting).split()


class Cluster:
    def __init__(self, settings=(), relayed=False):
        """settings: the flags of `new`; relayed: there will be partitions or slow links."""
        size = next((int(s[10:]) for s in settings if s.startswith("--members=")), 3)
        args = [flag for s in settings if not s.startswith("--members=") for flag in real_flags(s)]
        self.env = dict(os.environ, ETCDCTL_API="3", GOMAXPROCS="1", GOGC="400")  # many clusters share few processors
        self.reserved, self.tracers, self.spawned = [], [], []
        shm = "/dev/shm" if os.access("/dev/shm", os.W_OK) else None
        self.dir, self.args = tempfile.mkdtemp(prefix="etcdscope-real-", dir=shm), list(args)
        self.names = ["S%d" % (i + 1) for i in range(size)]
        self.peer, self.port = ({n: self.reserve() for n in PEER} for _ in range(2))
        self.listens = {n: self.reserve() if relayed and n in self.names else self.peer[n] for n in PEER}
        self.process, self.state, self.initial = {}, {}, ",".join("%s=%s" % (n, self.peer_url(n)) for n in self.names)
        self.ids, self.token = self.draw_ids()
        self.known = [(number, name) for name, number in self.ids.items()]  # those of removed members too
        self.id, self.endpoint = int(self.ids["S1"], 16), "127.0.0.1:%d" % self.port["S1"]  # as Run knows a member
        self.relay = Relay({n: (self.peer[n], self.listens[n]) for n in self.names}, self.ids) if relayed else None
        CLUSTERS.append(self)
        for n in self.names:
            self.start(n)

    def spawn(self, argv, **options):
        """In a session of its own.  Linux shares processors among sessions first: in one, all clusters would queue behind each other."""
        with LOCK:
            self.spawned.append(subprocess.Popen(argv, start_new_session=True, **options))
            return self.spawned[-1]

    def reserve(self):
        """A port that stays bound, without listening: no other cluster takes it while its member is down."""
        holder = socket.socket()
        holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        with LOCK:
            holder.bind(("127.0.0.1", free_port(12400, 22000)))
        self.reserved.append(holder)
        return holder.getsockname()[1]

    def peer_url(self, name):
        return "http://127.0.0.1:%d" % self.peer[name]

    def draw_ids(self):
        """A token with which the ids are in the order of the names, each of sixteen digits."""
        for n in range(1 << 20):
            token = "t%d" % n
            ids = [hashlib.sha1((self.peer_url(name) + token).encode()).digest()[:8].hex() for name in self.names]
            if ids == sorted(ids) and ids[0][0] != "0":
                return dict(zip(self.names, ids)), token

    def start(self, name, extra=()):
        client = "http://127.0.0.1:%d" % self.port[name]
        args = member_flags(name, os.path.join(self.dir, name), client, self.peer_url(name))
        args += ["--listen-peer-urls=http://127.0.0.1:%d" % self.listens[name], "--pre-vote=true", "--initial-cluster=" + self.initial,
                 "--initial-cluster-token=" + self.token, "--log-level=error", "--bcrypt-cost=4", *self.args, *extra]
        self.process[name] = start_etcd(args, log=os.path.join(self.dir, name + ".log"), spawn=self.spawn, env=self.env)

    def ask(self, name, path, body=None):
        url = "http://127.0.0.1:%d%s" % (self.port[name], path)
        with urlopen(url, None if body is None else json.dumps(body).encode(), timeout=2) as answer:
            return answer.read().decode()

    def status(self, name):
        return json.loads(self.ask(name, "/v3/maintenance/status", {}))

    def has_booted(self):
        """The cluster's version is its last entry, and may come seconds after the others."""
        version = json.loads(self.ask("S1", "/version"))
        return version["etcdcluster"][:3] == version["etcdserver"][:3]

    def wait(self):
        """Until all have been started, have told their names, and S1 leads."""
        until = time.time() + 30
        while time.time() < until:
            try:
                told = [self.status(n) for n in self.names]
                leader = "%016x" % int(told[0].get("leader", 0))
                if min(int(t["raftIndex"]) for t in told) >= 2 * len(self.names) + 2 and leader in self.ids.values():
                    if leader == self.ids["S1"] and self.has_booted():
                        self.index = int(self.status("S1")["raftIndex"])
                        self.cluster = "%x" % int(told[0]["header"]["cluster_id"])
                        return self
                    self.ask(dict(self.known)[leader], "/v3/maintenance/transfer-leadership", {"targetID": str(self.id)})
            except OSError:
                pass
            time.sleep(0.2)
        raise RuntimeError("the real cluster does not start")

    def watchers(self, names):
        """How many these members have, as far as they answer."""
        n = 0
        for name in names:
            try:
                n += int(re.search(r"^etcd_debugging_mvcc_watcher_total (-?\d+)", self.ask(name, "/metrics"), re.M).group(1))
            except OSError:
                pass
        return n

    def fill(self, n):
        """n times `put x x` at S1.  The first go one by one, to use up the 512 messages that a follower may have in flight."""
        body = json.dumps({field: base64.b64encode(b"x").decode() for field in ("key", "value")})
        request = ("POST /v3/kv/put HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body)).encode()
        lines, done = [socket.create_connection(("127.0.0.1", self.port["S1"]), 10) for _ in range(50)], 0
        while done < n:
            batch = lines[: 1 if done < 520 else n - done]
            for line in batch:
                line.sendall(request)
            if not all(line.recv(4096).startswith(b"HTTP/1.1 200") for line in batch):
                raise RuntimeError("the real cluster refuses a put")
            done += len(batch)
        for line in lines:
            line.close()

    def disk(self, name, flag):
        what, _, value = flag.partition("=")
        logs = sorted(glob.glob("%s/%s/member/wal/*.wal" % (self.dir, name)))
        if what == "--wipe":
            self.process[name].kill()  # one that has found itself removed may take seconds to end
            self.process[name].wait()
            shutil.rmtree(os.path.join(self.dir, name), ignore_errors=True)
        elif what == "--cut-tail":
            os.truncate(logs[-1], end_of_records(logs[-1]) - int(value))
        elif what == "--delay":
            delay = "inject=fdatasync:delay_enter=%d" % (seconds(value) * 1e6)
            self.tracers.append(self.spawn(["strace", "-f", "-o", os.devnull, "-P", logs[-1], "-e", "trace=fdatasync", "-e", delay,
                                            "-p", str(self.process[name].pid)], stderr=subprocess.PIPE))
            if b"attached" not in self.tracers[-1].stderr.readline():
                raise RuntimeError("strace may not slow a member's disk")
        elif what == "--reset":
            for tracer in self.tracers:
                tracer.terminate()
        else:
            raise RuntimeError("disk %s cannot be done to a real member" % flag)

    def signal(self, name, what):
        if self.process[name].poll() is None:
            self.process[name].send_signal(what)

    def fault(self, words):
        """A command of etcdscope that is no request: what it means for processes."""
        members = [m for w in words[1:] for m in w.split(",") if m in PEER]
        if words[0] in ("partition", "heal"):
            self.relay.partitions = self.relay.partitions + [set(members)] if words[0] == "partition" else []
            return
        if words == ["net", "--reset"]:
            self.relay.delays.clear()
        for name in members:
            if words[0] == "kill":
                self.signal(name, signal.SIGTERM if "--term" in words else signal.SIGKILL)
                try:
                    self.process[name].wait(10)
                except subprocess.TimeoutExpired:
                    self.process[name].kill()
            elif words[0] == "pause-member":
                self.signal(name, signal.SIGSTOP)
            elif words[0] == "resume-member":
                self.signal(name, signal.SIGCONT)
            elif words[0] == "disk":
                self.disk(name, words[-1])
            elif words[0] == "net":
                self.relay.delays[name] = seconds(words[-1].removeprefix("--delay="))
            elif name not in self.process or self.process[name].poll() is not None:
                self.start(name, [w for w in words if w.startswith("--")] + self.state.get(name, []))

    def added(self, name, text):
        """A member was added: with what it starts."""
        initial = re.search(r'ETCD_INITIAL_CLUSTER="([^"]*)"', text)
        if initial:
            self.ids[name] = re.search(r"Member +([0-9a-f]+) added", text).group(1)
            self.known.append((self.ids[name], name))
            self.state[name] = ["--initial-cluster=" + initial.group(1), "--initial-cluster-state=existing"]

    def stop(self):
        for p in self.spawned:
            if p.poll() is None:
                p.kill()
            p.wait()
        if self.relay:
            self.relay.stopped = True
        for holder in self.reserved:
            holder.close()
        shutil.rmtree(self.dir, ignore_errors=True)
        if self in CLUSTERS:
            CLUSTERS.remove(self)


def until_it_waits(process):
    """Returns when an etcdctl has sent its request: for some looks in a row none of its threads wants a processor."""
    quiet = 0
    while quiet < 3 and process.poll() is None:
        time.sleep(0.025)
        try:
            states = [pathlib.Path(p).read_text().split()[2] for p in glob.glob("/proc/%d/task/*/stat" % process.pid)]
        except OSError:
            continue
        quiet = quiet + 1 if set(states) <= {"S"} else 0


class Said:
    """Lines with the time at which they came."""

    def __init__(self):
        self.lines = []

    def read(self, stream):
        for line in stream:
            self.lines.append((time.time(), line))


class ClusterRun(Run):
    """One script on one cluster."""

    def __init__(self, cluster, asks_progress):
        super().__init__(cluster)
        self.cluster, self.running, self.times, self.asks_progress = cluster, [], [], asks_progress
        self.requests = []  # the processes of r1, r2 and so on

    # --- words of a script, as the real cluster has them

    def real_words(self, words):
        out, cluster = [], self.cluster
        member = words[0] in (b"member", b"move-leader")
        if not any(w.startswith(b"--endpoints=") for w in words):  # etcdctl's default is none of this cluster's ports
            words = words + [b"--endpoints=S1"]
        for w in super().real_words(words):
            if w.startswith(b"--endpoints="):
                names = w[12:].decode().split(",")
                w = ("--endpoints=" + ",".join("127.0.0.1:%d" % cluster.port[n] if n in CLIENT else n for n in names)).encode()
            elif member and words[:2] != [b"member", b"add"] and w.decode("latin-1") in PEER:
                w = cluster.ids.get(w.decode(), "1234").encode()
            for name, port in PEER.items():
                w = w.replace(b"127.0.0.1:%d" % port, b"127.0.0.1:%d" % cluster.peer[name])
            out.append(w)
        return out

    def learn(self, line, text):
        words = line.split()
        for m in re.finditer(r'^lease ([0-9a-f]{16}) granted|"ID" : (\d+)|"ID":(\d+)', text if words[:2] == ["lease", "grant"] else "", re.M):
            self.leases.setdefault(int(m.group(1), 16) if m.group(1) else int(m.group(2) or m.group(3)), len(self.leases) + 1)
        if words[:2] == ["member", "add"]:
            self.cluster.added(words[2], text)

    # --- running

    def start(self, command):
        line = command.line.rstrip("& ")
        words, stdin = self.real_words(scope.words(line)), b""
        if command.block is not None:
            stdin = ("".join(self.real_line(l) + "\n" for l in command.block) + "\n").encode("utf-8", "surrogateescape")
        process = self.cluster.spawn([b"etcdctl"] + words, env=self.cluster.env, cwd=self.cluster.dir, stdin=subprocess.PIPE,
                                   stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        try:
            process.stdin.write(stdin)
            process.stdin.close()
        except OSError:
            pass  # it has refused its flags
        self.requests.append(process)
        said = Said()
        thread = threading.Thread(target=said.read, args=(process.stdout,), daemon=True)
        thread.start()
        return line, process, said, thread

    def finish(self, started, limit):
        line, process, said, thread = started
        thread.join(limit)
        if thread.is_alive() and limit:
            said.lines.append((time.time(), b"(still running)\n"))
        if thread.is_alive():
            process.kill()
        process.wait()
        thread.join(5)
        self.learn(line, b"".join(l for _, l in said.lines).decode("utf-8", "replace"))

    def client(self, name):
        index = int(name[1:]) - 1
        return self.watches[index].process if name[0] == "w" else self.requests[index]

    def one(self, command):
        """Runs a command.  `fill N` stands for N puts."""
        words = command.line.split()
        began = time.time()
        if words[0] == "wait":
            time.sleep(seconds(words[1]))
        elif words[0] == "fill":
            self.cluster.fill(int(words[1]))
        elif words[0] == "progress":
            for watch in self.watches:
                watch.type(b"progress")
        elif words[0] == "unwatch":
            self.watches[int(words[1][1:]) - 1].process.kill()
        elif words[0] in SIGNALS:
            self.client(words[1]).send_signal(SIGNALS[words[0]])
        elif words[0] in FAULTS:
            self.cluster.fault(words)
        elif words[0] == "watch" and len(words) > 1:
            self.open_watch(scope.words(command.line))
        elif words[-1] == "&":
            self.running.append(self.start(command.real or command))
            until_it_waits(self.running[-1][1])
        else:
            started = self.start(command.real or command)
            self.finish(started, 70)
            self.times.append((began, time.time(), started[2], started[1].returncode))
            return
        self.times.append((began, time.time(), None, None))

    def open_watch(self, words):
        """Returns when some member has the watcher, or its client has ended, or nobody can have it."""
        asked = re.findall(r"S\d", b" ".join(words).decode()) or ["S1"]
        before, until, argv = self.cluster.watchers(asked), time.time() + 1.5, self.real_words(words)
        endpoints = [w for w in argv if w.startswith(b"--endpoints=")]
        watch = Watch(self.cluster, [b"watch", b"-i"] + endpoints if self.asks_progress else argv, 1 + len(self.watches))
        if self.asks_progress:
            watch.type(b" ".join(w for w in argv if w not in endpoints))
        self.watches.append(watch)
        until_it_waits(watch.process)
        while time.time() < until and not watch.ended() and self.cluster.watchers(asked) <= before:
            time.sleep(0.1)
        time.sleep(0.15)  # one that begins in the past catches up

    def close(self):
        for started in self.running:
            self.finish(started, 0)
        super().close()

    # --- what came of it

    def lines(self, said):
        """Its lines with their times, made the same as those of etcdscope; log lines of the client are left out."""
        raw = b"".join(l for _, l in said.lines)
        out = [l.decode("utf-8", "surrogateescape") for l in self.normal(raw)]
        if out and out[-1] == "":
            out.pop()
        return out

    def normal(self, text):
        cluster, text = self.cluster, text.decode("utf-8", "surrogateescape")
        for real, n in self.leases.items():
            text = text.replace("%016x" % real, "%016x" % n).replace("%d" % real, "%d" % n).replace("/%x" % real, "/%x" % n)
        for number, name in cluster.known:
            text = text.replace(number, "ID-" + name).replace("%d" % int(number, 16), "ID-" + name)
        text = text.replace(cluster.cluster, "CLUSTER").replace("%d" % int(cluster.cluster, 16), "CLUSTER")
        for name in PEER:
            text = text.replace("127.0.0.1:%d" % cluster.peer[name], "127.0.0.1:%d" % PEER[name])
            text = text.replace("http://127.0.0.1:%d" % cluster.port[name], "http://127.0.0.1:%d" % CLIENT[name])
            text = text.replace("127.0.0.1:%d" % cluster.port[name], name)
        lines = [l for l in text.split("\n") if not l.startswith('{"level":')]
        errors = [l for l in lines if l.startswith("Error: ")]
        if errors and any(l in ("USAGE:", "Usage:") for l in lines):
            lines = errors[-1:]
        return [l.encode("utf-8", "surrogateescape") for l in lines]

    def timed(self, lines):
        return [(line.decode("utf-8", "surrogateescape"), round(at - self.begin, 3))
                for at, raw in lines for line in self.normal(raw.rstrip(b"\n"))]

    def seen(self, watch):
        lines = list(zip(watch.times, watch.lines)) + ([(watch.failed_at, watch.canceled())] if watch.canceled() else [])
        return self.timed((at, line.encode("utf-8", "surrogateescape")) for at, line in lines)


def check_addresses(commands):
    """A real member dials every well-formed peer URL that it is given, so a script may name only the cluster's own members."""
    own = set(PEER) | {"http://127.0.0.1:%d" % port for port in PEER.values()}
    for command in commands:
        for flag, value in re.findall(r"--(endpoints|peer-urls)[= ](\S+)", command.line):
            dialled = [url for url in value.strip("'\"").split(",") if flag == "endpoints" or re.fullmatch(r"(?i)https?://[^/]*:\d+", url)]
            if not own.issuperset(dialled):
                raise RuntimeError("%s is not a member of the test cluster" % value)


def record(settings, commands):
    """Runs a script on a new cluster.  The result is plain data: each command's lines, exit status and times in seconds, and the
    lines of requests left running ("r") and of watches ("w"), each with its time."""
    check_addresses(commands)
    words = {c.line.split()[0] for c in commands}
    cluster = Cluster(settings, relayed=bool(words & {"partition", "net"}))
    try:
        run = ClusterRun(cluster.wait(), "progress" in words)
        try:
            for c in commands:
                run.one(c)
        finally:
            run.close()
    finally:
        cluster.stop()
    return {"index": cluster.index,
            "commands": [{"lines": run.lines(said) if said else [], "status": status, "begin": began - run.begin, "end": ended - run.begin}
                         for began, ended, said, status in run.times],
            "r": [run.timed(said.lines) for _, _, said, _ in run.running], "w": [run.seen(w) for w in run.watches]}
