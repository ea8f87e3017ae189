"""Follows a numbered procedure of `why`: runs its commands as printed, and acts on its prose only where it says so."""

import re

from testbed import Failure, require

REPLAY = re.compile(r"replay (\d+)")


def follow(steps, name):
    require(re.search(r"etcdscope why %s\b" % name, steps.advice), "the advice does not name the procedure " + name)
    text = steps.bed.succeed("etcdscope why " + name)
    for step in re.split(r"^\d\. ", text.replace("\\\n", ""), flags=re.M)[1:]:
        prose = " ".join(step.split())
        if begin_step(steps, prose):
            for command in re.findall(r"^ {5}(\S.*)", step, re.M):
                run_command(steps, prose, command)
                if "repeat this step for B, then C" in prose and "--endpoints=A " in command:
                    for letter in "BC":
                        run_command(steps, prose, command.replace("=A ", "=%s " % letter))
            finish_step(steps, prose)


def wal_directory(steps):
    return steps.bed.members["C"].settings.get("--wal-dir")


def highest_index(steps, path):
    status = steps.bed.run("etcdscope open %s status" % path)[1]
    return max(map(int, re.findall(r"(?:^applied +entry|, commit) (\d+)", status, re.M)))


def begin_step(steps, prose):
    """Returns whether the step applies."""
    if "Stop the faulty member" in prose:
        steps.stop("C")
    if "Stop all members" in prose:
        steps.stop("ABCD")
    if "the highest commit or applied index" in prose and "CANDIDATES" in steps.bed.values:
        steps.let("DATA_DIR=" + max(steps.bed.values["CANDIDATES"].split(","), key=lambda path: highest_index(steps, path)))
    if "pass that flag to every `etcdscope open`" in prose and (wal := wal_directory(steps)):
        steps.bed.values["open"] = "open --wal-dir=" + wal
    if "Move its remaining data" in prose:
        return steps.bed.run("test -e DATA_DIR/member")[0] == 0
    if "Write the chosen directory's data to a snapshot" in prose:
        steps.let("SNAPSHOT=rescued.db")
    if "If a warning says that keys may be missing and you have a backup" in prose:
        return "BACKUP" in steps.bed.values and "keys that were last written before the WAL begins may be missing" in steps.output
    if "If etcd has raised a CORRUPT alarm" in prose:
        steps.ready("C")
        return "CORRUPT" in steps.bed.succeed("etcdctl --endpoints=A alarm list")
    if "Copy the added keys" in prose:
        listed = re.findall(r"^(?:changed|deleted) +\w+ (\S+)", steps.output, re.M)
        has_added = re.search("^added ", steps.output, re.M)
        for key in sorted(set(listed) & set(steps.bed.values.get("RIGHT_ON_C", "").split(","))):
            script = re.search("`(.*?)`", prose)[1].replace("KEY", key)
            unwanted = re.search("Skip a script that says that its key (.*?):", prose)
            if not (unwanted and unwanted[1] in steps.bed.succeed(script)):
                steps(script + " | sh -s -- --endpoints=A")
        return bool(has_added)
    if "Only if no good version is left" in prose:
        return False
    if "Start a new cluster with new data directories" in prose:
        steps.roll("C --data-dir=NEW_DIR")
        steps.let("NEW_URL=" + steps.bed.members["C"].url)
    if "If a warning names `replay INDEX`" in prose:
        if not (replay := REPLAY.search(steps.output)):
            return False
        steps.let("INDEX=" + replay[1])
    return True


def run_command(steps, prose, command):
    if "If C is down, use its data directory" in prose and "=C " in command and not steps.bed.members["C"].is_running():
        command = "ln -s DATA_DIR c.db"
    if "member remove" in command and "if it is listed" in prose:
        if not (listed := re.search(steps.bed.expand(r"^(\w+), .* PEER_URL,"), steps.output, re.M)):
            return
        steps.let("ID=" + listed[1])
    try:
        steps(command)
    except Failure as failure:
        allowed = re.search('If the error says "(.*?)", go to the next step', prose)
        is_verdict = command.endswith((" verify", "DATA_DIR status"))
        if not is_verdict and not (allowed and allowed[1] in str(failure)):
            raise


def finish_step(steps, prose):
    if "note the current revision" in prose:
        steps.let("REVISION=" + re.search(r'"revision":(\d+)', steps.output)[1])
    if "Find the key that cannot be decoded" in prose:
        steps.let("KEY=" + re.search(r"cannot decode: 1: (\S+);", steps.output)[1])
    if "note the revision of the last good one" in prose:
        steps.let("REVISION=" + re.findall(r"^ *(\d+) +put", steps.output, re.M)[-2])
    if "and any --wal-dir" in prose and (wal := wal_directory(steps)):
        steps("mv %s OLD_DIR" % wal)
    if "Start the member with the settings" in prose:
        steps.join("C")
    if "start one member on it" in prose:
        steps.roll("C --data-dir=NEW_DIR" + (" --wal-dir=" if "without the old --wal-dir" in prose else ""))
    if "Add the other members" in prose:
        steps("regrow")
