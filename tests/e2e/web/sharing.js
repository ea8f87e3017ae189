// node sharing.js PAGE: see sharing.sh.
"use strict";
const fs = require("fs"), path = require("path"), zlib = require("zlib"), assert = require("assert"), { spawnSync } = require("child_process");
const { ask, value, screen, shows, idle, lacks, download, newTab, open, reload, key, type, run, find, click, drop, check } = require("./chromium.js");
const { solution, write, handIn } = require("./support.js");
const page = process.argv[2], handout = path.join(process.env.TMPDIR, "handout.html");

const LESSON = "# Colours\nput /color red\n#? First question?\n#= SECRET\nput /color green # SECRET\n# SECRET\n" +
  "#? Second question?\n#= SECRET\nget /color\nput /size 1\n#? Third question?\n#= SECRET\ndel /color\n";

const scriptsOf = (work) => work.branches.map(({ script }) => Buffer.from(script, "base64").toString()).join("");
const lessonIn = (file) => JSON.parse(fs.readFileSync(file, "utf8").match(/ id="lesson">([^<]*)/)[1]);
const repl = (args, ...lines) => spawnSync(process.env.ETCDSCOPE, args, { input: lines.join("\n") + "\n", encoding: "utf8" });

async function copiedLink() {
  await click("Copy link");
  await shows("The link is copied");
  return value("navigator.clipboard.readText()");
}
const workIn = (link) => JSON.parse(zlib.gunzipSync(Buffer.from(link.split("#session=")[1], "base64url")));

async function openLesson() {
  await open(page);
  await drop(write("colours.scope", LESSON));
  await shows("First question?");
}

// ---- what others get

async function everyStudentStartsAtTheFirstQuestion() {
  const places = [[], ["goto 1", "say Hint: SECRET"], ["goto 2"], ["goto 2.3"], ["goto 3"], ["goto 2", "put x SECRET", "undo"], ["goto 3", "undo"]];
  const screens = [];
  for (const lines of places) {
    await newTab();
    await openLesson();
    await run(...lines);
    await handOut();
    assert.doesNotMatch(JSON.stringify(lessonIn(handout)) + scriptsOf(lessonIn(handout)), /SECRET|annotations/);
    screens.push(await screen());
  }
  assert.match(screens[0], /step 0 of 3[^]*\/color +red[^]*First question\?/);
  const undone = screens.pop();
  for (const each of screens) assert.strictEqual(each, screens[0]);
  assert.match(undone, /step 0 of 2/);
  assert.deepStrictEqual(undone.split("\n").slice(1), screens[0].split("\n").slice(1));
}

// Exports the open lesson, and opens it as a student.
async function handOut() {
  await run("export handout.html --no-answers");
  fs.copyFileSync(await download("handout.html"), handout);
  await newTab();
  await open(handout);
}

async function aTypedSetUpIsTheFirstStep() {
  for (const setUp of [["put /cfg base"], ["# Settings", "new --members=5", "put /cfg base", "as A lock m &"], ["demo 1", "new", "put /cfg base"]]) {
    await newTab();
    await open(page);
    await run(...setUp, "#? First?", "#= SECRET", "put a 1");
    await handOut();
    assert.doesNotMatch(scriptsOf(lessonIn(handout)), /SECRET/);
    await shows("step 0 of 2");
    await click("Next");
    assert.match(await screen(), /\/cfg +base[^]*First\?/);
    await lacks("put a 1");
    await click("Next");
    await shows("> put a 1");
  }
}

async function aNarratedSetUpIsPlayedAndKeepsItsText() {
  await open(page);
  await run("# Locks", "say A holds the lock.", "put /cfg base", "lock m &", "say Look at it.", "#? First?", "interrupt r2");
  await handOut();
  assert.match(await screen(), /Locks[^]*A holds the lock\./);
  await click("Next");
  assert.match(await screen(), /Locks[^]*\/cfg +base[^]*Look at it\.[^]*First\?/);
  await click("Next");
  await shows("> interrupt r2");
  await lacks("Error");
}

async function workStaysWithALessonThatIsExportedAgain() {
  const exportLesson = (text) => repl(["demo", write("again.scope", text)], `export ${handout} --force --no-answers`);
  const lesson = "# Again\n#?\nput /cfg base\n# A tpyo.\n#? First?\nput a 1\n";
  exportLesson(lesson);
  // Release 1.0.24 opened this lesson after its first step.
  fs.writeFileSync(handout, fs.readFileSync(handout, "utf8").replace(/("here": 0, "left": )\d+/, (_, before) => before + 2));
  await open(handout);
  await shows("step 1 of");
  await run("put /mine 1");
  for (const text of [lesson, lesson.replace("tpyo", "typo")]) {
    exportLesson(text);
    await open(handout);
    await shows("> put /mine 1");
    await reload();
    await shows("> put /mine 1");
  }
  await run("branch main", "goto 1");
  await shows("A typo.");
  assert.strictEqual(await value("records().length"), 1);
  for (const [from, to] of [["First?", "Second?"], ["put a 1", "put a 2"], ["Again", "Other"]]) {
    exportLesson(lesson.replace(from, to));
    await open(handout);
    assert.strictEqual(await value("openWork().branches.length"), 1, to);
  }
}

async function workNeitherShowsNorHidesTheAnswersOfAPage() {
  const solved = path.join(process.env.TMPDIR, "solved.html");
  const openScripts = async (file) => (await open(file), scriptsOf(await value("openWork()")));
  // With a line that the handout lacks, work cannot get the other page's text.
  for (const [introduction, isShared] of [["# Look.\n", false], ["", true]]) {
    const lesson = (text) => write("both.scope", `# Both\n${text}#?\nput /cfg base\n#? First?\n#= SECRET\nput a 1\n`);
    repl(["demo", lesson(introduction)], `export ${solved} --force`);
    repl(["demo", lesson("")], `export ${handout} --force --no-answers`);
    for (const [first, second] of [[solved, handout], [handout, solved]]) {
      await newTab();
      await open(first);
      await run("goto 2", "put /mine 1");
      const scripts = await openScripts(second);
      assert.deepStrictEqual([/SECRET/.test(scripts), /mine/.test(scripts)], [second === solved, isShared]);
      assert.match(await openScripts(first), /mine/);
    }
  }
}

async function exportedFreePlayHasItsOwnWork() {
  repl(["repl"], "put a 1", `export ${handout} --force`);
  await open(handout);
  await run("put b 1", "export mine.html");
  const mine = path.join(process.env.TMPDIR, "mine.html");
  fs.copyFileSync(await download("mine.html"), mine);
  await open(mine);
  await run("put c 1");
  await reload();
  await shows("> put c 1");
  await open(handout);
  await shows("> put b 1");
  await lacks("put c 1");
}

async function aTypedLessonKeepsItsTitleAndWarnsOfALostQuestion() {
  await open(page);
  await run("# My title", "#? One?", "put a 1", "#? Two?", "leader", "#? Three?", "put c 1");
  const link = await copiedLink();
  await run("back 2", "put b 2");
  await copiedLink();
  await shows("It lacks `#? Three?`");
  await click("My work");
  assert.match(await value("$('dialog-content').textContent"), /My title, /);
  await newTab();
  await open(page + link.slice(link.indexOf("#")));
  assert.match(await screen(), /My title[^]*step 0 of 3[^]*One\?/);
}

async function studentHasNoDemosAndNoTypedAnswers() {
  await openLesson();
  await shows("d demos");
  await run("goto 1", "get /mine", "say SECRET", "#= SECRET", "branch main", "export handout.html --no-answers");
  fs.copyFileSync(await download("handout.html"), handout);
  await open(handout);
  await lacks("d demos");
  assert.strictEqual(await value("$('about-demos').hidden"), true);
  await key(":");
  for (let i = 0; i < 3; i++) await key("ArrowUp");
  assert.strictEqual(await value("$('line').value"), "get /mine");
}

async function onlyALessonIsHandedOut() {
  const lesson = write("colours.scope", LESSON), command = `export ${handout} --force `;
  for (const leave of ["put x 1", "whatif --open=1,1"]) {
    await newTab();
    await openLesson();
    await run("goto 1", leave, "export handout.html --no-answers");
    await shows("needs a demo, and this branch has left it");
  }
  assert.strictEqual(repl(["repl", lesson], command + "--worksheet").status, 0);
  for (const flag of ["--worksheet", "--answer-key"]) assert.match(repl(["repl"], "demo e1", command + flag).stderr, new RegExp(flag + " is not for exercises"));
}

async function undoneCommandsAreNotHandedOut() {
  await open(page);
  await run("put a 1", "user add root:SECRET", "undo", "new --from=missing.db", "put b 2");
  const link = await copiedLink();
  await lacks("password");
  await run("export all.html");
  await lacks("password");
  for (const work of [workIn(link), lessonIn(await download("all.html"))]) assert.strictEqual(scriptsOf(work), "put a 1\nput b 2\n");
  await reload();
  assert.match(scriptsOf(await value("openWork()")), /SECRET/);
  await newTab();
  await open(page);
  await run("demo e14", "kill S3", "undo");
  await copiedLink();
  await lacks("your attempt");
}

async function aLinkOfATypedLessonHasNoOtherLessonsTitle() {
  await open(page);
  await run("demo 1");
  assert.match(workIn(await copiedLink()).title, /^Demo 1/);
  await run("new", "#? One?", "put a 1");
  assert.strictEqual(workIn(await copiedLink()).title, "lesson.scope");
}

// ---- the user's own work

async function variablesSurviveAReload() {
  await open(page);
  await run("export ETCDCTL_ENDPOINTS=S3", "X=SECRET");
  await reload();
  await run("put a 1");
  await shows("--endpoints=S3");
  await reload();
  const stored = await value("JSON.stringify([{ ...localStorage, [HISTORY]: '' }, openWork(), current])");
  assert.doesNotMatch(stored + JSON.stringify(workIn(await copiedLink())), /variables/);
  await run("put b $X");
  await shows("> put --endpoints=S3 b SECRET");
}

async function variablesOfAScriptSurviveAReload() {
  await open(page);
  await drop(write("vars.scope", "K=/from-script\nput $K 1\nput $K 2\n"));
  await shows("vars.scope");
  await reload();
  await run("goto end", "put $K 3");
  await shows("> put /from-script 3");
}

async function exportsOfAScriptEndWithNewAfterAReload() {
  await open(page);
  await drop(write("exports.scope", "put a 1\nexport ETCDCTL_ENDPOINTS=S3\nput a 2\n"));
  await shows("exports.scope");
  await run("goto end", "put b 1");
  await reload();
  await run("new", "X=${ETCDCTL_ENDPOINTS:-none}", "put c $X");
  await shows("> put c none");
}

async function anOwnExportReturnsAfterAReload() {
  await open(page);
  await run("export ETCDCTL_ENDPOINTS=S2");
  await drop(write("exports.scope", "put a 1\nexport ETCDCTL_ENDPOINTS=S3\nput a 2\n"));
  await shows("exports.scope");
  await run("goto end", "put b 1");
  await reload();
  await run("new", "put c $ETCDCTL_ENDPOINTS");
  await shows("put --endpoints=S2 c S2");
}

async function aRunSurvivesAReload() {
  await open(page);
  await run("put a 1", "whatif --open=1,1", "goto 1");
  await reload();
  await shows("What happens?");
  await click("Leave run");
  await lacks("What happens?");
  await shows("WHAT IF");
  await key("Escape");
  await shows("> put a 1");
}

async function typedAnswerSaysWhereItWent() {
  await openLesson();
  await run("goto 1", "#= It is 2.");
  await shows("joins step 1");
  await run("undo");
  await shows("Deleted: #= It is 2.");
  await run("#? Mine?", "#= Yes.");
  await lacks("joins step");
}

async function submitRunsHintAndUndo() {
  await open(page + "#demo=e5");
  const submit = async (text) => (await key("Escape"), await type(":" + text), await click("Submit"));
  const answers = async () => scriptsOf(await value("linkedWork()")).match(/^submit .*/gm) ?? [];
  for (const word of ["hint", "undo"]) await submit(word);
  assert.deepStrictEqual(await answers(), []);
  await submit("99");
  assert.deepStrictEqual(await answers(), ["submit 99"]);
  await submit("undo");
  assert.deepStrictEqual(await answers(), []);
}

async function helpAfterNextIsNoAnswer() {
  for (const send of [() => key("Enter"), () => click("Submit")])
    for (const word of ["hint", "=", "undo", "help", "?", "why"]) {
      await open(page + "#demo=e1");
      await click("Next");
      await type(word);
      assert.strictEqual(await value("$('line').value"), "submit " + word);
      await send();
      await idle();
      assert.strictEqual(scriptsOf(await value("openWork()")), "exercise revisions\n");
    }
}

async function submitNeedsAnAcceptedLine() {
  const lines = [["pt /n 1", click], ["del /n", click], ["put /n", click], ["put /n 1; put /n", click], ["hint", click], ["pt /n 1", doubleClick]];
  for (const [line, press] of lines) {
    await newTab();
    await open(page + "#demo=e4");
    await run("get /n");
    await type(line);
    await press("Submit");
    await shows("not submitted");
  }
  await click("Submit");
  await shows("fails in");
}

async function submitWaitsForTheEndOfABlock() {
  await open(page + "#demo=e4");
  await run("get /n");
  for (const line of ["txn", "", "put /n 6", ""]) {
    await type(line);
    await click("Submit");
    await shows("not submitted");
  }
  await click("Submit"); // the third empty line ends the txn
  await shows("fails in");
}

async function doubleClick(label) {
  const point = await find(label);
  for (const clickCount of [1, 2])
    for (const type of ["mousePressed", "mouseReleased"]) await ask("Input.dispatchMouseEvent", { type, ...point, button: "left", clickCount });
  await idle();
}

async function doubleClickRevealsNoAnswer() {
  const screens = [];
  for (const press of [click, doubleClick]) {
    await newTab();
    await open(page + "#demo=2");
    await key("End");
    await press("Next lesson");
    await shows("Demo 3");
    screens.push(await screen());
  }
  assert.strictEqual(screens[1], screens[0]);
}

async function doubleClickKeepsTheLastAnswer() {
  await open(page + "#demo=e1");
  const questions = fs.readFileSync("demos/exercises/01-revisions.scope", "utf8").match(/^#! goal/gm).length;
  await run(...Array(questions - 1).fill("submit 99"));
  await type(((await value("$('line').hidden")) ? ":" : "") + "98");
  await doubleClick("Submit");
  await find("Start again");
  await shows("98");
}

async function solvedProgramIsHandedInAfterAReload() {
  const [, ...program] = solution("04-counter");
  await open(page);
  await ask("Page.addScriptToEvaluateOnNewDocument", { source: "{ const set = Storage.prototype.setItem; Storage.prototype.setItem = function (key, text) { if (this === localStorage) throw new Error('full'); set.call(this, key, text); }; }" });
  await reload();
  await run("demo e4", ...program, "submit");
  await shows("solved");
  const link = await copiedLink();
  await reload();
  assert.deepStrictEqual(await handIn(), ["counter"]);
  await newTab();
  await open(link);
  await shows("solved, not kept"); // it is someone else's
}

async function savedFileIsADemo() {
  await open(page);
  await run("put a 1", "save quiz");
  await download("quiz.txt"); // the browser adds that
  await run("demo quiz");
  await shows("step 0 of 1");
  for (const command of ["demo missing.scope", "source missing.scope"]) {
    await run("get a", command);
    await shows("press Open");
  }
}

check(everyStudentStartsAtTheFirstQuestion, aTypedSetUpIsTheFirstStep, aNarratedSetUpIsPlayedAndKeepsItsText,
  workStaysWithALessonThatIsExportedAgain, workNeitherShowsNorHidesTheAnswersOfAPage, exportedFreePlayHasItsOwnWork, aTypedLessonKeepsItsTitleAndWarnsOfALostQuestion,
  studentHasNoDemosAndNoTypedAnswers, onlyALessonIsHandedOut, undoneCommandsAreNotHandedOut, aLinkOfATypedLessonHasNoOtherLessonsTitle,
  variablesSurviveAReload, variablesOfAScriptSurviveAReload, exportsOfAScriptEndWithNewAfterAReload, anOwnExportReturnsAfterAReload,
  aRunSurvivesAReload, typedAnswerSaysWhereItWent, submitRunsHintAndUndo,
  helpAfterNextIsNoAnswer, submitNeedsAnAcceptedLine, submitWaitsForTheEndOfABlock,
  doubleClickRevealsNoAnswer, doubleClickKeepsTheLastAnswer, solvedProgramIsHandedInAfterAReload, savedFileIsADemo);
