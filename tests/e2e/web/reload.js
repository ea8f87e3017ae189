// node reload.js PAGE: see reload.sh.
"use strict";
const fs = require("fs"), path = require("path"), assert = require("assert"), { execFileSync } = require("child_process");
const { value, shows, lacks, download, newTab, open, reload, key, run, click, check } = require("./chromium.js");
const { storedWork, fragmentOf, branch, write, handIn } = require("./support.js");
const page = process.argv[2], homework = path.join(process.env.TMPDIR, "hw.html");

// Types the lines at a terminal, and then exports the page `homework`.
function exportPage(args, lines, flags = "") {
  execFileSync(process.env.ETCDSCOPE, args, { input: [...lines, `export ${homework} --force ${flags}\n`].join("\n"), stdio: "pipe" });
}

const exerciseAllowing = (allowed) => `# No leader\n#! exercise hw make\nset etcd 3.6\n#? Start a second term.\n#! allow ${allowed}\n` +
  "#! goal Another member leads.\n#!   probe endpoint status --endpoints=S2 -w fields -> * \"RaftTerm\" : >=2 *\n";
const exportExercise = (allowed) => exportPage(["demo", write("hw.scope", exerciseAllowing(allowed))], [], "--no-answers");

// The script that `save` downloads.
async function saved() {
  await run("save w.scope --force");
  return fs.readFileSync(await download("w.scope"), "utf8");
}
const commandsIn = (script) => script.split("\n").filter((line) => /^\w/.test(line));

async function press(...names) {
  await key("Escape");
  for (const name of names) await key(name);
}

// ---- a corrected page

const assertPasses = async () => assert.deepStrictEqual(await handIn("--exercises=" + process.env.TMPDIR), ["hw"]);

async function openOldest() {
  await click("My work");
  await value("[...$('dialog-content').querySelectorAll('p > button:first-child')].at(-1).click()");
}

async function correctedExercise() {
  exportExercise("put, move-leader, faults");
  await open(homework);
  await run("kill S1", "wait 5");
  await shows("GOALS solved");
  await reload();
  await shows("GOALS solved");
  exportExercise("put, move-leader");
  await reload();
  await shows("GOALS 0 of 1");
  await run("kill S1");
  await shows("is not allowed");
  await click("Hand in");
  await download("solutions.scope");
  await shows("hw does not pass");
  await run("move-leader S2");
  await download("hw.replaced.scope");
  await assertPasses();
  await openOldest();
  await shows("The exercise has been corrected");
  assert.deepStrictEqual(commandsIn(await saved()), ["exercise hw --etcd=3.6", "kill S1", "wait 5"]);
  await run("kill S1");
  await shows("is not allowed");
  await assertPasses();
}

const exerciseWith = (lines, name = "hw") => `# Homework\n#! exercise ${name} make\nset etcd 3.6\n#? Reach the goals.\n${lines}`;
const noQuorum = (allowed, error = "context deadline exceeded") =>
  exerciseWith(`#! allow ${allowed}\n#! goal A put fails.\n#!   response put * -> Error: ${error}\n`);
const keyGoal = (name) => `#! goal ${name} is good.\n#!   probe get ${name} --print-value-only -> good\n`;
const goodKeys = (...names) => exerciseWith("#! allow put\n" + names.map(keyGoal).join(""));

// Exports the exercise, which the grader then uses too, and opens its page.
async function publish(exercise) {
  exportPage(["demo", write("hw.scope", exercise)], [], "--no-answers");
  await open(homework);
}

async function passingAttemptIsStored() {
  for (const start of [[], ["put a 1", "back"]]) {
    await newTab();
    await publish(noQuorum("put, kill", "deadline exceeded"));
    await run(...start, "kill S2", "kill S3", "put a 1");
    await shows("GOALS 0 of 1");
    await publish(noQuorum("put, kill"));
    await openOldest();
    await shows("GOALS solved");
    await shows("Solution saved");
    await assertPasses();
  }
}

async function passingAttemptReplacesFailingSolution() {
  await publish(goodKeys("/a"));
  await run("put /b good", "exercise hw", "put /a good");
  await publish(goodKeys("/b"));
  await openOldest();
  assert.match(fs.readFileSync(await download("hw.replaced.scope"), "utf8"), /put \/a good/);
  await assertPasses();
}

async function attemptWithUndoHasTodaysRules() {
  await publish(noQuorum("put, faults"));
  await run("put a 1", "back", "partition S1", "put a 1");
  await shows("Solution saved");
  await publish(noQuorum("put, kill"));
  await openOldest();
  await shows("GOALS 0 of 1");
  await press("r");
  await run("kill S2", "kill S3", "put a 1");
  await download("hw.replaced.scope");
  await assertPasses();
}

// The correction forbids `partition`, and removes S5.
async function rejectedCommandsStayInEveryBranch() {
  const attempt = () => value("({ ...openWork(), exercise: null })");
  await publish(noQuorum("put, faults").replace("set etcd 3.6", "new --etcd=3.6 --members=5"));
  await run("partition S2", "back", "kill S5", "say a note", "put a 1", "back", "partition S3", "put b 1", "back", "partition S4", "back");
  const before = await attempt();
  assert.strictEqual(before.branches.length, 4);
  await publish(noQuorum("put, kill"));
  for (const again of [openOldest, reload]) {
    await again();
    await shows("is not allowed");
    assert.deepStrictEqual(await attempt(), before);
  }
  await run("back", "back", "kill S2", "kill S3", "put a 1");
  await assertPasses();
}

async function solvedAttemptWithForbiddenCommandIsNotStored() {
  await publish(noQuorum("put, del, kill", "deadline exceeded"));
  await run("put a 1", "back", "del a", "kill S2", "kill S3", "put a 1");
  await publish(noQuorum("put, kill"));
  await openOldest();
  await shows("the solution was not kept");
  await shows("`exercise hw`");
  await click("Hand in");
  await shows("no exercise is solved yet");
  await run("exercise hw", "kill S2", "kill S3", "put a 1");
  await assertPasses();
}

async function solveCorrection() {
  await publish(goodKeys("/a", "/b"));
  await run("exercise hw", "put /b good", "put /a good");
  await shows("Solution saved");
}

async function oldFileReplacesNoSolution() {
  await solveCorrection();
  await value(`openFile(new File([${JSON.stringify(goodKeys("/a"))}], "old.scope"))`);
  await run("put /a good");
  await shows("the solution was not kept");
  await assertPasses();
}

async function anotherPageReplacesNoSolution() {
  await publish(goodKeys("/a"));
  await run("put /c 1");
  await solveCorrection();
  exportPage(["demo", write("other.scope", exerciseWith("#! allow put\n" + keyGoal("/z"), "other"))], [], "--no-answers");
  await open(homework);
  await openOldest();
  await shows("the rules of another or an older page");
  for (const start of [[], ["exercise hw"]]) {
    await run(...start, "put /a good");
    await shows("the solution was not kept");
  }
  await assertPasses();
}

async function olderPageReplacesNoSolution() {
  await publish(goodKeys("/a"));
  const older = write("older.html", fs.readFileSync(homework));
  for (const start of [[], ["put /c 1", "back"]]) {
    await newTab();
    await publish(goodKeys("/a", "/b"));
    await run(...start, "put /a good");
    await solveCorrection();
    await open(older);
    for (const again of [openOldest, reload]) {
      await again();
      await shows("GOALS solved");
      await run("goals");
      await assertPasses();
    }
  }
}

// The older page reopens its solved attempt by itself, and there the new solution fails.
async function visitOfOlderPageReplacesNoSolution() {
  await publish(goodKeys("/a"));
  const older = write("older.html", fs.readFileSync(homework));
  await run("put /c 1", "back", "put /a good");
  await publish(goodKeys("/b"));
  await run("put /b good");
  await download("hw.replaced.scope");
  await openOldest();
  await open(older);
  await shows("GOALS solved");
  await run("goals");
  await assertPasses();
}

// The page of 1.0.2 stored a restarted attempt like one at a dropped file.
async function anotherVersionReplacesNoSolution() {
  exportExercise("put, move-leader");
  await open(homework);
  await value(`openFile(new File([${JSON.stringify(exerciseAllowing("put, faults"))}], "old.scope"))`);
  await run("put a 1", "kill S3");
  await click("My work");
  await value("$('dialog-content').querySelector('button').click()");
  await run("put a 1", "put b 1", "put c 1", "move-leader S2");
  await shows("Solution saved");
  await openOldest();
  await shows("Choose this page's lesson");
  await run("back", "kill S1", "wait 5");
  await shows("the solution was not kept");
  await value(`openFile(new File([${JSON.stringify(await saved())}], "mine.scope"))`);
  await lacks("Restored 1");
  await assertPasses();
}

async function versionsOfAFileStayApart() {
  await open(page);
  for (const allowed of ["put, del", "put, get"]) {
    await value(`openFile(new File([${JSON.stringify(exerciseAllowing(allowed))}], "hw.scope"))`);
    await shows("Allowed: " + allowed);
    await run("put a 1");
  }
  await openOldest();
  await shows("Allowed: put, del");
  await run("put b 1");
  await openOldest();
  await shows("Allowed: put, get");
}

async function correctedDemo() {
  const exportDemo = (question) => exportPage(["demo", write("talk.scope", `# Talk\n#? ${question}\nput a 1\n`)], []);
  exportDemo("Which term?");
  await open(homework + "#course");
  await run("put /mine 1", "demo 3");
  exportDemo("Which revision?");
  await reload();
  await shows("Which revision?");
  assert.ok((await storedWork()).some((text) => text.includes("put /mine 1")));
}

// ---- free play

async function backUndoesOneCommand() {
  await open(page);
  await run("put a 1", "put b 1");
  await reload();
  await run("put c 1", "put d 1", "put e 1");
  await click("Back");
  await run("put f 1");
  assert.deepStrictEqual(commandsIn(await saved()), ["set etcd 3.6", "put a 1", "put b 1", "put c 1", "put d 1", "put f 1"]);
}

async function versionStays() {
  for (const [choice, setUp] of [[[], ["set etcd 3.6"]], [["set etcd 3.5"], ["set etcd 3.5"]], [["set etcd 3.4"], ["set etcd 3.4"]]]) {
    await newTab();
    await open(page);
    await run(...choice, "set snapshot-count 50", "put a 1");
    await reload();
    await press("Home");
    await reload();
    await run("put b 1");
    assert.deepStrictEqual(commandsIn(await saved()), [...setUp, "put b 1"]);
  }
}

async function exportedFreePlay() {
  exportPage(["repl", "--members=5"], ["set etcd 3.5", "put a 1", "put b 1"]);
  await open(homework);
  await press("Home");
  await run("put c 1");
  assert.deepStrictEqual(commandsIn(await saved()), ["new --etcd=3.6 --members=5", "set etcd 3.5", "put c 1"]);
}

// A script without questions is no lesson, so only the storage keeps it after `new`.
async function scriptStaysAScript() {
  await open(page);
  await value(`openFile(new File([${JSON.stringify("put a 1\nput b 1\n")}], "plain.scope"))`);
  await run("new", "put c 1");
  assert.doesNotMatch(await value("linkedWork().branches.map(({ script }) => atob(script)).join('')"), /put [ab]/);
  await reload();
  await run("branch main");
  await shows("of 2");
}

async function recordingContinuesAfterAQuestion() {
  exportPage(["demo", write("lecture.scope", "set etcd 3.6\nput a 1\nput b 1\nput c 1\n")], ["goto 3"]);
  await open(homework);
  await key("ArrowLeft");
  await run("get a");
  await shows("You left the demo");
  await reload();
  await shows("You left the demo");
  await saved();
  await shows("lacks 2 later steps");
  await click("To demo");
  await lacks("You left the demo");
  await click("Next");
  await shows("step 3 of 4");
}

// Its commands would pass the link's limit of 10 seconds.
async function linkRunsOnlyToItsPosition() {
  await open(page + fragmentOf({ title: "free play", branches: [branch("set etcd 3.6\nkube on\nwait 1000h\n")], left: 3 }));
  await lacks("cannot be opened");
  await run("put a 1");
  assert.deepStrictEqual(commandsIn(await saved()), ["set etcd 3.6", "put a 1"]);
}

// ---- ask and say

async function textSurvives() {
  const sessions = [
    ["put a 1", "ask why", "put y 1", "say because é <b>", "#= an answer"],
    ["say only this"],
    ["set etcd 3.4", "say only this"],
    ["say A title", "ask first?", "put a 1", "say one", "put b 1", "say lost with b", "back", "put c 1", "say two"],
    ["demo 1", "say before", "goto 2", "say in the demo", "put a 1", "ask and now?"],
    ["exercise swap", "say my plan", "get /primary", "say so far"],
  ];
  for (const lines of sessions) {
    await newTab();
    await open(page);
    await run(...lines);
    const before = await saved();
    assert.ok(before.includes(lines.at(-1).replace(/^\S+ /, "")), before);
    for (const again of [reload, () => open(page)]) {
      await again();
      assert.strictEqual((await saved()).replace("set etcd 3.6\n", ""), before.replace("set etcd 3.6\n", ""));
    }
  }
}

async function textInARunOfWhatif() {
  await open(page);
  await run("put a 1", "say first", "whatif --open=1,1", "say second", "goto 2", "say third");
  await reload();
  assert.match(await saved(), /# second\n[^]*# third\n/);
  await run("branch main");
  assert.match(await saved(), /# first\n/);
}

async function textInExportedPages() {
  const lines = ["goto 1", "#= typed answer", "say typed narration"];
  exportPage(["demo", "1"], lines);
  await open(homework);
  assert.match(await saved(), /#= typed answer\n# typed narration\n/);
  exportPage(["demo", "1"], lines, "--no-answers");
  await open(homework);
  assert.doesNotMatch(await saved(), /typed (answer|narration)/);
}

async function annotationsHoldNoCommands() {
  await open(page + fragmentOf({ title: "free play", branches: [branch("put a 1\n", { annotations: [branch("# text\ndel a\n")] })] }));
  await shows("expected annotations that begin with #");
}

// ---- commands that were typed in a lesson

async function detourKeepsItsSteps() {
  const sessions = [
    [["demo 2", "goto 9", "put x 1", "say gone", "del x"], "#?\nput x 1\n#?\n# gone\ndel x\n"],
    [["demo 2", "put x 1", "del x"], "#?\nput x 1\n#?\ndel x\n"],
    [["demo 1", "goto 3", "get x", "del x"], "#?\nstepping off\nget x\n#?\ndel x\n"],
    [["demo 2", "goto 2", "stepping on", "put x 1", "step"], "#?\nstepping on\n#?\nput x 1\n#?\nstep\n"],
  ];
  for (const [lines, detour] of sessions) {
    await newTab();
    await open(page);
    await run(...lines);
    const before = await saved();
    assert.ok(before.replace(/^(\||# recorded by).*\n/gm, "").endsWith(detour), before);
    await reload();
    assert.strictEqual(await saved(), before);
  }
}

async function cellOfALessonOpens() {
  await open(page + "#demo=8&step=11");
  await shows("WHAT IF");
  await key("Enter");
  await shows("replays this run");
  await lacks("WHAT IF");
  await key("r");
  await shows("WHAT IF");
}

// ---- an exercise after `new`

async function exerciseReturnsAfterNew() {
  for (const between of [["demo 1"], []]) {
    await newTab();
    await open(page);
    await run("exercise counter", "get /n --consistency=s", "new", "put a 1");
    await reload();
    await lacks("GOALS");
    await run(...between, "exercise counter");
    await shows("GOALS");
    await run("put /n 7");
    assert.deepStrictEqual(commandsIn(await saved()), ["exercise counter --etcd=3.6", "get /n --consistency=s", "put /n 7"]);
    assert.ok((await storedWork()).some((text) => text.includes("put a 1")));
  }
}

async function fileWithNewOpensOnItsWork() {
  await open(page);
  await run("exercise stale-read", "new", "put /mine 1");
  const script = await saved();
  await newTab();
  await open(page);
  for (const show of [() => value(`openFile(new File([${JSON.stringify(script)}], "mine.scope"))`), reload]) {
    await show();
    await shows("> put /mine 1");
    await lacks("not allowed");
  }
}

async function ownExerciseReturnsAfterNew() {
  exportExercise("put");
  const ways = [() => run("exercise hw"), () => open(homework), async () => (await click("My work"), click("This page's lesson"))];
  for (const reopen of ways) {
    await newTab();
    await open(homework);
    await run("put /mine 1", "new", "put a 1");
    await reopen();
    await shows("GOALS 0 of 1");
    await shows("> put /mine 1");
  }
}

check(correctedExercise, passingAttemptIsStored, passingAttemptReplacesFailingSolution, attemptWithUndoHasTodaysRules,
  rejectedCommandsStayInEveryBranch, solvedAttemptWithForbiddenCommandIsNotStored,
  oldFileReplacesNoSolution, anotherPageReplacesNoSolution, olderPageReplacesNoSolution, visitOfOlderPageReplacesNoSolution,
  anotherVersionReplacesNoSolution, versionsOfAFileStayApart, correctedDemo,
  backUndoesOneCommand, versionStays, exportedFreePlay, scriptStaysAScript, recordingContinuesAfterAQuestion, linkRunsOnlyToItsPosition,
  textSurvives, textInARunOfWhatif, textInExportedPages, annotationsHoldNoCommands, exerciseReturnsAfterNew, fileWithNewOpensOnItsWork,
  ownExerciseReturnsAfterNew, detourKeepsItsSteps, cellOfALessonOpens);
