"""The steps that scenarios are written in.  A line that begins with a public method's name calls it; any other is a shell command."""

import concurrent.futures
import os
import re
import shlex
import signal
import time

from testbed import TRANSIENT, Member, Watcher, require, until
from realetcd import Unavailable

HEAD_BYTES = 1 << 20  # covers the used part of the scenarios' WAL and database files
PAGE_BYTES = 4096


class Steps:
    def __init__(self, bed):
        self.bed = bed
        self.evidence = ""  # the log or error for `why`
        self.advice = ""  # what etcdscope printed about it
        self.output = ""  # of the last shell command

    def __call__(self, lines):
        for line in lines.strip().splitlines():
            verb, _, rest = line.partition(" ")
            if hasattr(Steps, verb):
                self.bed.transcript.append("# " + line)
                getattr(self, verb)(rest)
            else:
                self.output = self.bed.succeed(line)

    def _members(self, text):
        """Parses `AB SETTING...`.  The settings stay for later starts."""
        letters, _, settings = text.partition(" ")
        members = [self.bed.members[letter] for letter in letters]
        for member in members:
            member.configure(shlex.split(self.bed.expand(settings)))
        return members

    # --- members

    def configure(self, text):
        """configure MEMBERS SETTING...: for their next start."""
        self._members(text)

    def start(self, text):
        """start MEMBERS SETTING...: starts them, or restarts them."""
        for member in self._members(text):
            member.stop()
            member.start()

    def ready(self, text):
        """ready MEMBERS: waits until they serve."""
        self.bed.wait_ready(self._members(text))

    def roll(self, text):
        """roll MEMBERS SETTING...: restarts one at a time, and waits for each."""
        for member in self._members(text):
            member.stop()
            member.start()
            self.bed.wait_ready([member])

    def stop(self, text):
        """stop MEMBERS: sends SIGTERM to all at once, and waits."""
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(Member.stop, self._members(text)))

    def kill(self, text):
        """kill MEMBERS: sends SIGKILL, in this order."""
        for member in self._members(text):
            member.stop(signal.SIGKILL)

    def add(self, text):
        """add MEMBER FLAG...: runs `member add`."""
        letter, _, flags = text.partition(" ")
        self("etcdctl --endpoints=A member add %s --peer-urls=PEER_%s %s" % (letter.lower(), letter, flags))
        self.bed.values["ID_" + letter] = re.search(r"Member +(\w+)", self.output)[1]
        time.sleep(1)  # the ID is a hash of the URL and the second, and cannot be used twice

    def join(self, text):
        """join MEMBER SETTING...: starts it with the values that the last `member add` printed."""
        printed = next(entry for entry in reversed(self.bed.transcript) if re.search("^ETCD_NAME=", entry, re.M))
        member = self.bed.members[text[0]]
        member.configure("--%s=%s" % (name.lower().replace("_", "-"), value) for name, value in re.findall('ETCD_(.*?)="(.*)"', printed))
        if member not in self.bed.cluster:
            self.bed.cluster.append(member)
        self.start(text)

    def restore(self, arguments):
        """restore FILE FLAG...: makes C a new cluster of one member."""
        self("etcdutl snapshot restore %s --data-dir=NEW_DIR --name=c --initial-cluster=c=PEER_C --initial-advertise-peer-urls=PEER_C" % arguments)
        self.roll("C --data-dir=NEW_DIR")

    def diverge(self, files):
        """diverge FILE...: restarts the cluster with one snapshot for each member."""
        letters = "".join(member.letter for member in self.bed.cluster)
        assert len(files.split()) == len(letters), "diverge expects one snapshot for each member"
        self.kill(letters)
        for member, file in zip(self.bed.cluster, files.split()):
            self("rm -r lib/{0} && etcdutl snapshot restore {1} --data-dir=lib/{0} --name={0} --initial-cluster=CLUSTER "
                 "--initial-advertise-peer-urls={2}".format(member.name, file, member.peer_url))
        self.start(letters)
        self.ready(letters)

    def lead(self, letter):
        """lead MEMBER: makes it the leader."""
        self.bed.learn_ids(self.bed.members[letter])
        self.eventually("etcdctl --endpoints=%s move-leader ID_%s" % (",".join(member.url for member in self.bed.cluster), letter))

    def logs(self, text):
        """logs MEMBER PATTERN: waits for a line since its last start.  The whole log is the evidence."""
        letter, pattern = text.split(" ", 1)
        member = self.bed.members[letter]
        until(lambda: re.search(pattern, member.read_log(member.run_offset)), "%s to log %s" % (letter, pattern))
        self.evidence = member.read_log()

    def exits(self, text):
        """exits MEMBER: waits for that.  The whole log is the evidence."""
        member, = self._members(text)
        until(lambda: not member.is_running(), member.name + " to exit")
        self.evidence = member.read_log()

    def crash(self, text):
        """crash MEMBER SETTING...: a start that must fail."""
        self.start(text)
        self.exits(text)

    # --- clients

    def fails(self, command):
        """fails COMMAND: its output is the evidence."""
        status, self.evidence = self.bed.run(command)
        require(status != 0, command + " succeeded")

    def hangs(self, text):
        """hangs SECONDS PROGRAM ARGUMENT...: it is still running after that time, and is killed.  Its output is the evidence."""
        status, self.evidence = self._run_limited(text)
        require(status is None, "%s ended: %s" % (text, self.evidence))

    def within(self, text):
        """within SECONDS PROGRAM ARGUMENT...: it must succeed in that time."""
        def succeeds():
            status, self.output = self._run_limited(text, patient=True)
            require(status == 0 or (status and TRANSIENT.search(self.output)), "%s did not succeed: %s" % (text, self.output))
            return status == 0

        until(succeeds, text)

    def _run_limited(self, text, patient=False):
        seconds, command = text.split(" ", 1)
        return self.bed.run("exec " + command, patient, int(seconds))

    def rejected(self, command):
        """rejected COMMAND: as `fails`, but retries transient errors."""
        def is_rejected():
            self.fails(command)
            return not TRANSIENT.search(self.evidence)

        until(is_rejected, "the rejection of " + command)

    def eventually(self, command):
        """eventually COMMAND: repeats it until it succeeds."""
        until(lambda: self.bed.run(command)[0] == 0, command)

    def abandon(self, count):
        """abandon COUNT: sends puts to C, a leader without a majority, until its WAL has that many, and kills it."""
        self.eventually("for i in $(seq {0}); do etcdctl --command-timeout=0.3s put data/abandoned-$i 1 & done; wait; "
                        "test $(head -c {1} DATA_DIR/member/wal/*.wal | grep -ao data/abandoned | wc -l) -ge {0}".format(count, HEAD_BYTES))
        self.kill("C")

    def watch(self, _):
        """watch: starts a client that keeps watching, and waits until it has seen the current revision."""
        self.bed.watcher = Watcher(self.bed)
        self.bed.watcher.start()
        self("etcdctl put watched before")
        self.bed.watcher.expect("before")

    def export(self, text):
        """export VARIABLE=VALUE...: for all later commands.  An empty value unsets."""
        self.bed.environment.update(word.split("=", 1) for word in text.split())
        self.bed.environment = {name: value for name, value in self.bed.environment.items() if value}

    def let(self, text):
        """let PLACEHOLDER=VALUE..."""
        self.bed.values.update(word.split("=", 1) for word in text.split())

    # --- files

    def corrupt(self, text):
        """corrupt GLOB [OLD NEW]: replaces a text in place, or else zeroes all pages after a database's meta pages."""
        pattern, *change = text.split()
        with max(self.bed.directory.glob(self.bed.expand(pattern))).open("r+b") as file:
            head = file.read(HEAD_BYTES)
            changed = head.replace(*map(str.encode, change)) if change else head[:2 * PAGE_BYTES].ljust(len(head), b"\0")
            require(changed != head, pattern + " is unchanged")
            file.seek(0)
            file.write(changed)

    def cut_off(self, text):
        """cut_off GLOB BYTES: truncates the files to that size."""
        pattern, size = text.split()
        files = list(self.bed.directory.glob(self.bed.expand(pattern)))
        require(files, "no file matches " + pattern)
        for file in files:
            os.truncate(file, int(size))

    def volume(self, text):
        """volume PATH SIZE: mounts a new file system."""
        path, size = text.split()
        if self.bed.run("mkdir -p {0} && mount -t tmpfs -o size={1},mode=700 tmpfs {0}".format(path, size))[0]:
            raise Unavailable("mounting is not permitted")
        self.bed.mounts.append(path)

    def unprivileged(self, text):
        """unprivileged MEMBER: as a package installs it.  Its user owns the data directory, but not the parent."""
        if os.geteuid() != 0:
            raise Unavailable("changing the user needs root")
        member, = self._members(text + " user=nobody")
        self("install -d -m 700 -o nobody " + member.settings["--data-dir"])
        self.let("USER=nobody")

    def certificate(self, text):
        """certificate NAME [ca=NAME] [san=...] [usage=...] [days=N]: writes NAME.pem and NAME.key, and the CA if it is new."""
        name, *changes = text.split()
        fields = {"name": name, "ca": "ca", "san": "IP:127.0.0.1", "usage": "serverAuth,clientAuth", "days": "2",
                  "request": "openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"}
        fields.update(word.split("=") for word in changes)
        self("test -e {ca}.pem || {request} -x509 -subj /CN={ca} -keyout {ca}.key -out {ca}.pem\n"
             "printf '%s\\n' subjectAltName={san} extendedKeyUsage={usage} >extensions\n"
             "{request} -subj /CN={name} -keyout {name}.key -out request\n"
             "openssl x509 -req -in request -CA {ca}.pem -CAkey {ca}.key -CAcreateserial -days {days} -extfile extensions -out {name}.pem"
             .format(**fields))

    # --- advice

    def printed(self, start):
        """printed START: runs the quoted command of the advice that begins so."""
        found = re.search("`(%s[^`]*)`" % re.escape(start), " ".join(self.advice.split()))
        require(found, "the advice has no command " + start)
        self(found[1])

    def rescue(self, path):
        """rescue PATH: writes NEW.db, and does what the warning about entries that may be committed says."""
        self("etcdscope open %s snapshot save NEW.db" % path)
        if replay := re.search(r"replay \d+", self.output):
            self("rm NEW.db; printf '%s\\nsnapshot save NEW.db\\n' | etcdscope open %s" % (replay[0], path))

    def recover(self, path):
        """recover PATH: replaces the cluster by C alone, with the data that `snapshot save` rescues."""
        self.kill("ABCDE")
        self.rescue(path)
        self.bed.cluster = self._members("C --wal-dir=")
        self.restore("NEW.db --initial-cluster-token=recovered")
