"""A script run by etcdscope, and compared with its recording on a real cluster (cluster.record).

../README.md lists what etcd leaves to chance; nothing else is made the same here.
"""

import random
import re
import subprocess

import scope
from cluster import FAULTS, SIGNALS, seconds
from real import looks, sorted_keys

IDS = {"8211f1d0f64f3269": "S1", "91bc3c398fb3c146": "S2", "fd422379fda50e48": "S3"}
NO_REQUESTS = FAULTS + ("wait", "fill", "progress", "unwatch")
OWN_REQUESTS = 2  # with which text_of begins a script
AS_REAL = ["--boot=etcd", "--backend-batch-interval=100ms"]  # settings that undo simplifications
LATE = 2.0  # seconds by which two clusters may differ
MARK = re.compile(r"t ([0-9.]+) term \d+ leader .*")
STILL_WAITING = re.compile(r"interrupted: .* was still waiting after .*|\(still running\)")
OWN_KEY = re.compile(r"^(\S+/)([0-9a-f]+)$")  # of a lock or an election: its name, and the ID of a lease
LEFT = re.compile(r"remaining\((-?\d+)s\)")
# The member gets the client's deadline with the request: etcdctl names the limit that it hears of first.
TIMEOUTS = re.compile(r"etcdserver: request timed out(, possibly due to [a-z ]+)?|"
                      r"rpc error: code = Unknown desc = (context deadline exceeded|etcdserver: request timed out, leader transfer took too long)")


class OursFailed(Exception):
    """etcdscope has crashed or broken a rule: no later run makes up for that."""


def rotate_endpoints(line, draw):
    """A real client sends a request to any of its endpoints; the simulated one starts with the first."""
    def rotated(flag):
        names = flag.group(1).split(",")
        first = draw % len(names)
        return "--endpoints=" + ",".join(names[first:] + names[:first])
    return re.sub(r"--endpoints=(\S+)", rotated, line) if line.split()[0] in ("put", "get", "del", "txn") else line


def lines_of(command, draw):
    words = command.line.split()
    if words[0] == "fill":
        return ["put x x --endpoints=S1"] * int(words[1])
    if words[0] in SIGNALS:
        return [re.sub(r" r(\d+)$", lambda name: " r%d" % (int(name.group(1)) + OWN_REQUESTS), command.line)]
    if words[0] in NO_REQUESTS or "--endpoints=" in command.line:
        return [rotate_endpoints(command.lines()[0], draw)] + command.lines()[1:]
    return ["--endpoints=S1 " + command.line] + command.lines()[1:]


def text_of(version, settings, commands, draw, pauses):
    """Draw 0 has elections in their fixed order.  pauses: the seconds of each command; the draw says when in them it acts."""
    election = "--election=random --seed=%d" % draw if draw else "--election=fixed"
    every = "S1" if "--members=1" in settings else "S1,S2,S3"
    lines = ["new --check=step --etcd=%s %s %s" % (version, election, " ".join(settings))]
    if draw and any("--term" in c.line for c in commands):  # a leader hands over to the peer that connected first
        for member in random.Random(draw).sample(["S1", "S2", "S3"], 3):
            lines += ["kill " + member, "restart " + member, "wait 4000ms"]
    lines += ["move-leader S1 --endpoints=" + every, "wait %dms" % (100 + draw * 370 % 1000),
              "endpoint status --endpoints=S1 -w json", "show counters"]
    early = draw % 2 * 0.8
    for command, pause in zip(commands, pauses):
        lines += ["wait %dms" % (pause * early * 1000), *lines_of(command, draw), "show exit", "wait %dms" % (pause * (1 - early) * 1000),
                  "show counters"]
    return "\n".join(lines) + "\n"


def in_slices(text):
    """Long waits in steps of half a second, each with the time: so it is known when a line came."""
    def slices(wait):
        n, rest = divmod(round(float(wait.group(1)) * 1000), 500)
        return "wait 500ms\nshow counters\n" * n + "wait %dms" % rest
    return re.sub(r"^wait (\d\d?(\.\d+)?)$", slices, text, flags=re.M)


def ours(program, text):
    """What etcdscope prints, in the form of a recording."""
    done = subprocess.run([program, "run", "--transcript", "-"], input=in_slices(text), stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          encoding="utf-8", errors="surrogateescape", timeout=300)
    if not scope.ran_to_end(done.returncode, done.stdout):
        raise OursFailed("etcdscope ends with %d: %s" % (done.returncode, done.stdout[-300:]))
    said, ids = scope.read(scope.without_version_hints(done.stdout)), dict(IDS)
    for c in said:
        for m in re.finditer(r"Member +([0-9a-f]+) added", "\n".join(c.output)):
            ids[m.group(1)] = c.line.split("add ")[1].split()[0]
    said = said[next(i for i, c in enumerate(said) if c.line.startswith("endpoint status")):]
    out = {"index": int(re.search(r'"raftIndex":(\d+)', said[0].output[0]).group(1)), "commands": []}
    zero = float(MARK.match(said[1].output[0]).group(1))
    own, undated, others, status, begin = [], [], {}, None, 0
    for line in (named(l, ids) for c in said[2:] for l in c.output):
        if m := re.fullmatch(r"([rw])(\d+): (.*)", line):
            undated.append(m)
        elif line.startswith("exit status "):
            status = int(line[12:])
        elif m := MARK.match(line):
            now = float(m.group(1)) - zero
            for u in undated:
                others.setdefault((u.group(1), int(u.group(2))), []).append((u.group(3), now))
            undated = []
            if status is not None:
                out["commands"].append({"lines": own, "status": status, "begin": begin, "end": now})
                own, status, begin = [], None, now
        elif not re.fullmatch(r"watch w\d+ created", line):
            own.append(line)
    return dict(out, r=[others[who] for who in sorted(others) if who[0] == "r"], w={n: lines for (kind, n), lines in others.items() if kind == "w"})


def named(line, ids):
    for number, name in ids.items():
        line = line.replace(number, "ID-" + name).replace("%d" % int(number, 16), "ID-" + name)
    return line.replace("ef37ad9dc622a7c4", "CLUSTER").replace("17237436991929493444", "CLUSTER")


def plain(line, index):
    line = looks(line, index)
    if line.startswith("ETCD_INITIAL_CLUSTER="):  # in the order of ids, of which the new one is drawn
        line = 'ETCD_INITIAL_CLUSTER="%s"' % ",".join(sorted(line[22:-1].split(",")))
    line = re.sub(r'("raft_term":|"RaftTerm" : |"raftTerm":)\d+', r"\1T", line)
    return sorted_keys(re.sub(r" +(CLUSTER|ID-)", r" \1", line))  # an id that begins with a zero is padded


def limits_of(typed):
    """The client's limits in seconds: of its request, and of its login."""
    given = {kind: seconds(limit) for kind, limit in re.findall(r"--(\w+)-timeout=(\d+m?s)", typed)}
    return [given.get("command", 5)] + [given.get("dial", 2)] * ("--user" in typed)


def took(command):
    return command["end"] - command["begin"]


class Comparison:
    """found: what differs, as (number of the command, ours, theirs)."""

    def __init__(self, commands, here, there):
        self.here, self.there, self.found = here, there, []
        self.leases_in_rows = any("--lease" in c.line for c in commands)
        assert len(commands) == len(here["commands"]) == len(there["commands"]), "expected one result for each command"
        for i, (c, a, b) in enumerate(zip(commands, here["commands"], there["commands"])):
            if b["status"] is not None:
                self.command(i, c.line, a, b)
        self.left_running([(i, c.line) for i, c in enumerate(commands) if c.line.endswith("&")])
        for n, i in enumerate(i for i, c in enumerate(commands) if c.line.startswith("watch ")):
            self.other(i, commands[i].line, here["w"].get(n + 1, []), there["w"][n])

    def texts(self, typed, lines, side, at_limit):
        lines = [plain(l, side["index"]) for l in lines]
        if at_limit:
            lines = [TIMEOUTS.sub("context deadline exceeded", l) for l in lines]
        if at_limit and typed.startswith("member promote"):
            lines = [l.replace("etcdserver: no leader", "context deadline exceeded") for l in lines]
        if typed.startswith(("lock ", "elect ")):
            leases = list(dict.fromkeys(key.group(2) for key in map(OWN_KEY.match, lines) if key))
            lines = [OWN_KEY.sub(lambda key: "%sLEASE%d" % (key.group(1), leases.index(key.group(2))), l) for l in lines]
        if "hashkv" in typed and self.leases_in_rows:  # only which of them are equal
            hashes = re.findall(r"\d{5,}$", "\n".join(lines), re.M)
            lines = [re.sub(r"\d{5,}$", lambda m: "HASH%d" % hashes.index(m.group()), l) for l in lines]
        if typed.startswith(("member list", "lease list", "endpoint health")):
            lines.sort()
        return lines

    def same(self, i, typed, mine, real, elapsed):
        at_limit = any(-0.1 < elapsed - limit < 1.5 for limit in limits_of(typed))
        a, b = self.texts(typed, mine, self.here, at_limit), self.texts(typed, real, self.there, at_limit)
        left = zip(*([int(n) for l in lines for n in LEFT.findall(l)] for lines in (a, b)))
        if [LEFT.sub("", l) for l in a] == [LEFT.sub("", l) for l in b] and all(abs(x - y) <= LATE and (x < 0) == (y < 0) for x, y in left):
            return True
        self.found.append((i, a, b))
        return False

    def command(self, i, typed, a, b):
        if all(len(side["lines"]) == 1 and STILL_WAITING.fullmatch(side["lines"][0]) for side in (a, b)):
            return
        if self.same(i, typed, a["lines"], b["lines"], took(b)) and (a["status"] != b["status"] or abs(took(a) - took(b)) > LATE):
            self.found.append((i, *(["(exit status %d after %.1f s)" % (x["status"], took(x))] for x in (a, b))))

    def left_running(self, started):
        """Here those that have printed nothing are not listed."""
        mine = list(self.here["r"])
        surplus = len(mine) - sum(1 for lines in self.there["r"] if lines)
        for (i, typed), real in zip(started, self.there["r"]):
            if real or surplus > 0:
                surplus -= not real
                self.other(i, typed, once(mine.pop(0) if mine else []), once(real))

    def other(self, i, typed, mine, real):
        x, y = (side["commands"][i]["begin"] for side in (self.here, self.there))
        if not self.same(i, typed, [l for l, _ in mine], [l for l, _ in real], real[-1][1] - y if real else 0):
            return
        for (line, at), (_, real_at) in zip(mine, real):
            if not self.known_time_before(at) - x - LATE <= real_at - y <= at - x + LATE:
                self.found.append((i, ["%s (after %.1f s)" % (line, at - x)], ["(after %.1f s)" % (real_at - y)]))
                return

    def known_time_before(self, at):
        """A line that came under a command has the time of that command's end."""
        return min([at - 0.5] + [c["begin"] for c in self.here["commands"] if c["end"] == at and c["lines"]])


def once(lines):
    """Keep-alives come at about every third of the lease's time: one stands for several."""
    return [l for i, l in enumerate(lines) if not i or l[0] != lines[i - 1][0] or "keepalived" not in l[0]]


def nearest(program, version, settings, commands, there, draws=41, defaults=False):
    """The differences of the draw that has fewest, its script, and its number.  defaults: leave out the settings AS_REAL.

    A real etcdctl takes time to start.  That time passes here too, up to a second a command."""
    pauses = [0 if c.line.startswith("wait") or took(real) > 1 and c.line.split()[0] not in ("fill", "watch", "kill") else took(real)
              for c, real in zip(commands, there["commands"])]
    best = None
    for draw in range(draws):
        text = text_of(version, settings if defaults else AS_REAL + settings, commands, draw, pauses)
        found = Comparison(commands, ours(program, text), there).found
        if best is None or len(found) < len(best[0]):
            best = found, text, draw
        if not found:
            break
    return best
