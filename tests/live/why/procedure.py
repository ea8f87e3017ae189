"""Follows a numbered procedure of `why`: runs its commands as printed, and acts on its prose only where it says so."""

import re

from testbed import Failure, require

BUMP = re.compile(r"--bump-revision=(\d+)")
REPLAY = re.compile(r"replay (\d+)")


def follow(steps, name, advice, faulty="C"):
    """`faulty` is the member to replace."""
    require(re.search(r"etcdscope why %s\b" % name, advice), "the advice does not name the procedure " + name)
    text = steps.bed.succeed("etcdscope why " + name)
    reader = Reconciler(steps) if name == "reconcile-members" else Reader(steps, faulty)
    for step in re.split(r"^\d+\. ", text.replace("\\\n", ""), flags=re.M)[1:]:
        reader.do_step(" ".join(step.split()), re.findall(r"^ {5}(\S.*)", step, re.M))


def quoted(prose, start):
    return re.search("`(%s[^`]*)`" % start, prose)[1]


class Reader:
    def __init__(self, steps, faulty="C"):
        self.steps, self.bed, self.faulty = steps, steps.bed, steps.bed.members[faulty]
        self.source = "DATA_DIR"  # the arguments of `open` that wrote rescued.db
        self.saved = ""  # the output of that command
        self.must_restart_watchers = False

    def do_step(self, prose, commands):
        if self.begin_step(prose):
            start = len(self.bed.transcript)
            for command in commands:
                for variant in self.adapt(prose, command):
                    self.run_command(prose, variant)
            self.finish_step(prose)
            if any("Error: etcdserver: unhealthy cluster" in entry for entry in self.bed.transcript[start:]):
                require(re.search('"unhealthy cluster", retry|`etcdscope why|do step', prose), "a step does not say to retry: " + prose)

    def highest_index(self, path):
        status = self.bed.run("etcdscope open %s status" % path)[1]
        return max(map(int, re.findall(r"(?:^applied +entry|, commit) (\d+)", status, re.M)))

    def begin_step(self, prose):
        """Returns whether the step applies."""
        steps, values = self.steps, self.bed.values
        if "Stop the faulty member" in prose:
            steps.stop(self.faulty.letter)
        if "Stop all members" in prose:
            steps.stop("ABCDE")
        if "the highest commit or applied index" in prose and "CANDIDATES" in values:
            steps.let("DATA_DIR=" + max(values["CANDIDATES"].split(","), key=self.highest_index))
        if "pass that flag to every `etcdscope open`" in prose and (wal := self.faulty.settings.get("--wal-dir")):
            values["open"] = "open --wal-dir=" + wal
        if "Move its remaining data" in prose:
            return self.bed.run("test -e DATA_DIR/member")[0] == 0
        if "Write the chosen directory's data to a snapshot" in prose:
            steps.let("SNAPSHOT=rescued.db")
        if "If a warning says that keys may be missing and you have a backup" in prose:
            return "BACKUP" in values and "keys that were last written before the WAL begins may be missing" in steps.output
        if "If you have a backup, choose it if" in prose:
            return "BACKUP" in values
        if "lists the differences" in prose:
            self.bed.run(quoted(prose, "etcdscope open"))  # fails if the old directory is lost
        if "If etcd has raised a CORRUPT alarm" in prose:
            steps.ready(self.faulty.letter)
            return "CORRUPT" in self.bed.succeed("etcdctl --endpoints=A alarm list")
        if "Only if no good version is left" in prose:
            return False
        if "Start a new cluster with new data directories" in prose:
            steps.roll("C --data-dir=NEW_DIR")
            steps.let("NEW_URL=" + self.bed.members["C"].url)
        if "If a warning has named `replay INDEX`" in prose:
            if not (replay := REPLAY.search(self.saved)):
                return False
            steps.let("INDEX=" + replay[1])
        return True

    def is_before(self, releases):
        """Is etcd older than the release of its own series among these?"""
        series, patch = re.search(r"(\d\.\d)\.(\d+)", self.bed.succeed("etcdctl version")).groups()
        return any(release.startswith(series) and int(patch) < int(release.split(".")[2]) for release in releases)

    def adapt(self, prose, command):
        """The commands that the prose makes of a printed one."""
        if "repeat this step for B, then C" in prose and "--endpoints=A " in command:
            return [command.replace("=A ", "=%s " % letter) for letter in "ABC"]
        if "member remove" in command and "if it is listed" in prose:
            listed = re.search(self.bed.expand(r"^(\w+), .* PEER_URL,"), self.steps.output, re.M)
            return [command.replace(" ID", " " + listed[1])] if listed else []
        if "with the same arguments of `open` as before" in prose:
            return [command.replace("DATA_DIR", self.source)]
        if command == "etcdscope open BACKUP verify" and "BACKUP" not in self.bed.values:
            return []
        if (old := re.search(r"The last two flags .* Before (\S+) and (\S+), omit both flags", prose)) and self.is_before(old.groups()):
            self.must_restart_watchers = "once the new member runs, restart each client that watches" in prose
            return [command.rsplit(maxsplit=2)[0]]
        if "if the cluster has been restored before, double the number that was used last" in prose:
            if used := BUMP.findall("".join(entry.partition("\n")[0] for entry in self.bed.transcript)):
                return [BUMP.sub("--bump-revision=%d" % (2 * int(used[-1])), command)]
        return [command]

    def run_command(self, prose, command):
        try:
            self.steps(command)
        except Failure as failure:
            if "or repeat step 3" in prose and "does not continue" in str(failure):
                self.run_command(prose, "etcdscope open DATA_DIR snapshot save rescued.db")
                return
            if command.endswith("BACKUP verify") and "use only the latest that is not damaged" in prose:
                self.steps.let("BACKUP=" + self.bed.values["OLDER_BACKUP"])
            allowed = re.search('If the error says "(.*?)", go to the next step', prose)
            is_verdict = command.endswith(("DATA_DIR verify", "BACKUP verify", "DATA_DIR status"))
            if not is_verdict and not (allowed and allowed[1] in str(failure)):
                raise
            return
        if saved := re.fullmatch("etcdscope open (.*) snapshot save rescued.db", command):
            self.source, self.saved = saved[1], self.steps.output

    def choose_with_diff(self):
        """The user knows the application's data, which the scenario's CHOSEN stands for."""
        self.steps("etcdscope open rescued.db BACKUP diff")
        return self.bed.values.get("CHOSEN", "rescued.db")

    def choose_snapshot(self, prose):
        """Reads the output of `compare`."""
        rows = re.findall(r"(\d+) \| +(\d+) \|$", self.steps.output, re.M)
        rescued, backup = ((int(revision), int(applied) if "equal with a higher APPLIED" in prose else 0) for applied, revision in rows)
        doubts = {'do not "agree"': " agree " not in self.steps.output,
                  'warned of "new revisions"': "new revisions" in self.saved,
                  "the backup is from before a restore": self.bed.values["BACKUP"] == self.bed.values.get("BEFORE_RESTORE")}
        if any(holds and words in prose for words, holds in doubts.items()):
            return self.choose_with_diff()
        return self.bed.values["BACKUP"] if backup > rescued else "rescued.db"

    def finish_step(self, prose):
        steps = self.steps
        if "note the current revision" in prose:
            steps.let("REVISION=" + re.search(r'"revision":(\d+)', steps.output)[1])
        if "Find the key that cannot be decoded" in prose:
            steps.let("KEY=" + re.search(r"cannot decode: 1: (\S+);", steps.output)[1])
        if "note the revision of the last good one" in prose:
            steps.let("REVISION=" + re.findall(r"^ *(\d+) +put", steps.output, re.M)[-2])
        if "If you have a backup, choose it if" in prose:
            steps.let("SNAPSHOT=" + self.choose_snapshot(prose))
        if "keep it unless `diff` now shows writes that you need" in prose and "CHOSEN" in self.bed.values:
            steps.let("SNAPSHOT=" + self.choose_with_diff())
        if "and any --wal-dir" in prose and (wal := self.faulty.settings.get("--wal-dir")):
            steps("mv %s OLD_DIR" % wal)
        if "Start the member with the settings" in prose:
            steps.join(self.faulty.letter)
        if "start one member on it" in prose:
            steps.roll("C --data-dir=NEW_DIR" + (" --wal-dir=" if "without the old --wal-dir" in prose else ""))
            if self.must_restart_watchers and self.bed.watcher and self.bed.watcher.is_running():
                self.bed.watcher.stop()
                self.bed.watcher.start()
        if "Add the other members" in prose:
            steps("regrow")


class Reconciler(Reader):
    """Chooses the data of the file CHOSEN, by default a.db.  `diff` tells which members have it."""

    def __init__(self, steps):
        super().__init__(steps)
        self.chosen = self.bed.values.get("CHOSEN", "a.db")
        self.keepers, self.others = [], []
        self.read = []  # the prose of the steps so far

    def has_healthy_majority(self):
        return sum(member.is_running() for member in self.keepers) > len(self.bed.cluster) // 2

    def begin_step(self, prose):
        self.read.append(prose)
        if "Stop the clients, also those that only watch" in prose and self.bed.watcher:
            self.bed.watcher.stop()
        if "Only if a healthy majority (here A and B) has the chosen data" in prose:
            return self.has_healthy_majority()
        if "Otherwise, restore" in prose:
            return not self.has_healthy_majority()
        return True

    def save_command(self, prose, command, member):
        if member.is_running():
            return command.replace("=A ", "=%s " % member.letter).replace("a.db", member.name + ".db")
        return quoted(prose, "etcdscope open").replace("DATA_DIR", "lib/" + member.name).replace("c.db", member.name + ".db")

    def adapt(self, prose, command):
        cluster = self.bed.cluster
        if "Save every member to its own file" in prose:
            return [self.save_command(prose, command, member) for member in cluster]
        if "remove all other members" in prose and "member remove" in command:
            return [command.replace(" ID", " " + re.search(r"^(\w+), .* %s," % member.peer_url, self.steps.output, re.M)[1])
                    for member in self.others]
        for printed, members in ("=A,B,C ", cluster), ("=A,B ", self.keepers):
            command = command.replace(printed, "=%s " % ",".join(member.url for member in members if member.is_running()))
        return [command.replace("a.db b.db c.db", " ".join(member.name + ".db" for member in cluster))]

    def run_command(self, prose, command):
        if command.endswith("endpoint hashkv") and not self.are_hashes_equal(command):
            require(fallback := re.search(r"if they stay different, do step (\d)", prose), "the hashes differ")
            self.finish_step(self.read[int(fallback[1]) - 1])
            require(self.are_hashes_equal(command), "the hashes differ after a restore")
        self.steps(command)

    def are_hashes_equal(self, command):
        self.bed.wait_ready(self.bed.cluster)  # a linearizable read waits for all committed entries
        hashes = re.findall(r"^http\S+, (\d+)", self.bed.succeed(command), re.M)
        return len(hashes) == len(self.bed.cluster) and len(set(hashes)) == 1

    def select(self, member):
        self.steps.let("DATA_DIR=lib/{0} OLD_DIR=lib/old-{0} NAME={0} PEER_URL={1}".format(member.name, member.peer_url))

    def finish_step(self, prose):
        if "Choose one member's data" in prose:
            for member in self.bed.cluster:
                file = member.name + ".db"
                is_same = file == self.chosen or "no difference" in self.bed.succeed("etcdscope open %s %s diff" % (self.chosen, file))
                (self.keepers if is_same else self.others).append(member)
        if "replace them one at a time" in prose:
            for member in self.others:
                self.select(member)
                follow(self.steps, "replace-member", prose, member.letter)
        if "restore the chosen file" in prose:
            self.select(self.bed.members["C"])
            self.steps.let("SNAPSHOT=" + self.chosen)
            follow(self.steps, "restore-snapshot", prose)
        if "start the clients" in prose and self.bed.watcher:
            self.bed.watcher.start()
