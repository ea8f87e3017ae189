#!/usr/bin/env python3
"""Breaks real clusters, gives etcdscope their own errors, and tries its checks and fixes.  See ../README.md."""

import argparse
import collections
import concurrent.futures
import configparser
import json
import pathlib
import re
import sys

from steps import Steps
from testbed import SERIES, Failure, Testbed, require
from realetcd import Unavailable

DATA = {"data/1": "first", "data/2": "precious", "data/3": "last"}
FINDING = re.compile(r"^(?:FATAL|ERROR|WARNING): (.*) \((?:\d+ lines from )?line \d+\)$", re.M)
# True of a healthy cluster on a busy machine.
SLOW_MACHINE = "request's duration|request took too long|response took too long|heartbeat on time|slow fdatasync|clock difference|Raft loop is blocked"
# Other programs in a check inspect the machine, or connect to addresses from the log.
CHECK_COMMAND = re.compile(r"^(?:  Check +| {11})((?:etcdctl|etcdutl|etcdscope open|etcd --version|openssl (?:x509|verify|pkey)|curl -s A|ls|df)\b.*)", re.M)


def load():
    """All scenarios by name."""
    scenarios = {}
    for path in sorted(pathlib.Path(__file__).parent.glob("scenarios/*.ini")):
        table = configparser.ConfigParser(interpolation=None)
        table.read(path)
        scenarios.update({"%s/%s" % (path.stem, name): table[name] for name in table.sections()})
    return scenarios


def start_cluster(steps, scenario):
    bed = steps.bed
    steps(scenario.get("prepare", ""))
    steps.start("".join(member.letter for member in bed.cluster) + " " + scenario.get("flags", ""))
    bed.wait_ready(bed.cluster)
    bed.learn_ids(bed.cluster[0])
    for item in DATA.items():
        steps("etcdctl put %s %s" % item)


def ask_why(bed, evidence):
    (bed.directory / "evidence.log").write_text(evidence)
    return bed.run("etcdscope why evidence.log")[1]


def ask_for_fix(bed, answer):
    """Does what the answer to a fragment says, as a user whose check has confirmed the cause."""
    found = re.search(r"^  Next +etcdscope why '(.*)'", answer, re.M) or re.search(r'^  Matched: "(.*?)"\n  Not explained', answer, re.M | re.S)
    if not found or "  Fix " in answer or "  If so " in answer:
        return answer
    (bed.directory / "matched.txt").write_text(" ".join(found[1].split()))
    return bed.run("etcdscope why matched.txt")[1]


def first_finding(report):
    """The title and the text of the first finding in the output of `why`."""
    parts = FINDING.split(report)
    return (parts[1], parts[2]) if len(parts) > 1 else (report.partition("\n")[0], report)


def check_diagnosis(steps, scenario):
    bed = steps.bed
    if "verify" in scenario:
        steps.advice = bed.run("etcdscope open %s verify" % scenario["verify"])[1]
    elif "compare" in scenario:
        steps.advice = bed.run("etcdscope open %s compare" % scenario["compare"])[1]
    elif "finding" in scenario:
        title, steps.advice = first_finding(ask_why(bed, steps.evidence))
        require(re.search(scenario["finding"], title), "the first finding is: " + title)
        steps.advice = ask_for_fix(bed, steps.advice)
    else:
        titles = {title for member in bed.cluster for title in FINDING.findall(ask_why(bed, member.read_log()))}
        tolerated = "|".join(filter(None, [SLOW_MACHINE, scenario.get("tolerated")]))
        alarms = sorted(title for title in titles if not re.search(tolerated, title))
        require(not alarms, "false alarms: " + "; ".join(alarms))


def run_checks(bed, answer, expected):
    commands = CHECK_COMMAND.findall(re.split("^  (?:Fix|Rule) ", answer, flags=re.M)[0])
    output = "".join(bed.run(command)[1] for command in commands)
    require(re.search(bed.expand(expected), output), "the checks do not show: " + expected)


def check_advice(steps, scenario):
    answer = re.sub(r"^  (Matched|Not explained): .*", "", steps.advice, flags=re.M)
    if "check" in scenario:
        run_checks(steps.bed, answer, scenario["check"])
    if "topic" in scenario:
        command = "etcdscope why " + scenario["topic"]
        require(command in answer, "the advice does not name " + scenario["topic"])
        topic = steps.bed.succeed(command)
        answer += topic
        steps.advice += topic
        if "facts" in scenario:
            run_checks(steps.bed, topic, scenario["facts"])
    require(re.search(scenario.get("advice", ""), " ".join(answer.split())), "the advice lacks: %s" % scenario.get("advice"))


def check_goal(bed):
    """The members form one cluster without alarms, and each accepts writes and has the data.  A watcher gets an event or an error."""
    bed.wait_ready(bed.cluster)
    if bed.watcher:
        bed.succeed("etcdctl put watched after")
        bed.watcher.expect("after|has been compacted")
    for member in bed.cluster:
        etcdctl = "etcdctl --endpoints=%s " % member.url
        bed.succeed(etcdctl + "put goal reached")
        stored = dict(re.findall(r"^(data/.*)\n(.*)", bed.succeed(etcdctl + "get data/ --prefix"), re.M))
        require(stored == DATA, "%s has %s" % (member.name, stored))
        listed = json.loads(bed.succeed(etcdctl + "member list -w json").splitlines()[-1])["members"]
        require(len(listed) == len(bed.cluster), "%s lists %d members" % (member.name, len(listed)))
    require("alarm:" not in bed.succeed("etcdctl alarm list"), "an alarm is active")


def keep_logs(steps, directory):
    directory.mkdir(parents=True, exist_ok=True)
    (directory / "transcript").write_text("\n".join(steps.bed.transcript))
    for log in steps.bed.directory.glob("*.log"):
        (directory / log.name).write_bytes(log.read_bytes())


def run(scenario, series, logs=None):
    """Raises Failure, which names the stage, or Unavailable."""
    with Testbed(series, scenario.getint("members", 1), scenario.get("scheme", "http")) as bed:
        steps = Steps(bed)
        stages = {"start": lambda: start_cluster(steps, scenario),
                  "fault": lambda: steps(scenario.get("fault", "")),
                  "diagnosis": lambda: check_diagnosis(steps, scenario),
                  "advice": lambda: check_advice(steps, scenario),
                  "remedy": lambda: steps(scenario.get("remedy", "")),
                  "goal": lambda: check_goal(bed)}
        if "topic" in scenario and "remedy" not in scenario:
            del stages["goal"]  # a topic repairs nothing
        try:
            for name, stage in stages.items():
                stage()
        except Failure as failure:
            raise Failure("%s: %s" % (name, failure)) from None
        finally:
            if logs:
                keep_logs(steps, logs)


def report(name, scenario, series, logs):
    result, reason = "ok", ""
    try:
        run(scenario, series, logs / name / series)
    except Failure as failure:
        result, reason = "FAIL", failure
    except Unavailable as lack:
        result, reason = "skip", lack
    print("%-4s %s %s %s\n" % (result, series, name, reason), end="", flush=True)
    return result


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("pattern", nargs="?", default="", help="run the scenarios whose name matches")
    parser.add_argument("--series", action="append", help="use build/etcd-SERIES (default: %s)" % ", ".join(SERIES))
    parser.add_argument("--jobs", type=int, default=4)
    parser.add_argument("--logs", type=pathlib.Path, default="build/advice", help="where transcripts and logs go")
    options = parser.parse_args()
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        runs = [pool.submit(report, name, scenario, series, options.logs)
                for name, scenario in load().items() if re.search(options.pattern, name)
                for series in options.series or SERIES if series.startswith(scenario.get("series", ""))]
    counts = collections.Counter(done.result() for done in runs)
    print("%(ok)d passed, %(FAIL)d failed, %(skip)d skipped" % counts)
    return 0 if counts["ok"] and not counts["FAIL"] else 1


if __name__ == "__main__":
    sys.exit(main())
