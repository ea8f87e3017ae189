// node work.js PAGE TEACHERS_PAGE: see work.sh.  The teacher's page opens step 2 of Demo 8.
"use strict";
const fs = require("fs"), http = require("http"), assert = require("assert");
const { ask, value, until, shows, idle, lacks, download, wish, newTab, useTab, crash, open, reload, key, run, paste, click, drop, check, CTRL } = require("./chromium.js");
const { solution, storedWork, fragmentOf, branch, write, handIn, withoutOldVersion } = require("./support.js");
const [page, teachers] = process.argv.slice(2);
const linkTo = (lesson) => page + fragmentOf(lesson);

// Plays the course's first unit with keys, from the start page.
async function firstUnit() {
  async function playDemo(title, steps) {
    await shows(`${title} step 0 of ${steps}`);
    for (let step = 1; step <= steps; step++) await key(" "), await shows(`step ${step} of ${steps}`);
    await key("D");
  }
  await key(" ");
  await playDemo("Writes: Demo 1 Write path", 10);
  await playDemo("Demo 2 Revisions", 9);
  await shows("question 1 of 5");
  await run(..."33414");
  await key("D");
  await playDemo("Demo 3 Compaction", 12);
  await run(...solution("02-old-value").slice(1));
  assert.deepStrictEqual(await handIn(), ["old-value", "revisions"]);
}

async function firstSpaceOnAStillPage() {
  await open(page);
  await shows("resume the course");
  await firstUnit();
}

// The page gets no timer while it shows this sentence, so the animation waits there for the key.
async function firstSpaceDuringTheOpening() {
  const sentence = "A write is committed once";
  await ask("Page.addScriptToEvaluateOnNewDocument", { source: `{
    const later = setTimeout;
    setTimeout = (...args) => (document.getElementById("screen")?.textContent.includes("${sentence}") ? 0 : later(...args));
  }` });
  await wish({ "prefers-reduced-motion": "no-preference" });
  await open(page);
  await wish({ "prefers-reduced-motion": "reduce" }); // for later pages
  await shows(sentence);
  assert.ok(await value("calls.web_is_moving()"), "the opening plays");
  await firstUnit();
}

async function fiveExercises() {
  await open(page);
  for (const name of ["01-revisions", "02-old-value", "03-swap", "04-counter", "14-stale-read"]) {
    const [opening, first, ...rest] = [...solution(name), ...(name === "04-counter" ? ["submit"] : [])];
    await run(opening, first, "demo 5");
    await key(" ");
    await reload();
    await shows("step 1 of");
    await run(opening);
    await shows("Your earlier work is back");
    await reload();
    await run(...rest);
    await shows("GOALS solved");
  }
  await click("Next lesson");
  await open(page);
  assert.deepStrictEqual(await handIn(), ["counter", "old-value", "revisions", "stale-read", "swap"]);
}

async function startingAgainKeepsWork() {
  await open(page);
  await reload();
  await shows("resume the course");
  await run("put /free 1", "demo 1", "put /in-demo 1", "exercise counter", "get /other", "exercise counter");
  await lacks("get /other");
  await run("get /n --consistency=s", "demo 1");
  await shows("`branches` lists them");
  await paste(solution("04-counter").join("\n") + "\nsubmit\n");
  await shows("3 lines, par 3");
  await click("My work");
  await click("free play");
  await shows("> put /free 1");
  await click("My work");
  await click("Start a new cluster");
  await shows("resume the course");
  const work = await storedWork();
  for (const line of ["put /free 1", "put /in-demo 1", "get /other", "--consistency=s", "retry if"]) assert.strictEqual(work.filter((text) => text.includes(line)).length, 1, line);
}

async function twoTabs() {
  const first = await newTab();
  await open(page);
  await run("exercise counter", "get /n");
  await reload();
  const second = await newTab({ shares: true });
  await open(page);
  await run("put /n second");
  await reload();
  await useTab(first);
  await run("put /n first");
  await reload();
  await shows("put /n first");
  await run(...solution("03-swap"));
  await useTab(second);
  await reload();
  await shows("put /n second");
  await run(...solution("02-old-value"));
  await useTab(first);
  assert.deepStrictEqual(await handIn(), ["old-value", "swap"]);
  for (const line of ["put /n first", "put /n second"]) assert.ok((await storedWork()).some((text) => text.includes(line)), line);
}

async function teachersPage() {
  await open(teachers);
  await run("put /mine 1", "demo 3");
  await reload();
  await shows("Demo 3");
  await click("My work");
  await click("This page's lesson");
  await shows("> put /mine 1");
  await run("demo 3");
  await open(teachers);
  await shows("> put /mine 1");
  await click("To demo");
  await shows("Demo 8 Leader crash step 2");
  await open(teachers + "#course");
  await reload();
  for (const name of ["End", "D"]) await key(name);
  await shows("Exercise 17");
}

// One line does the work and leaves the lesson, so that no timer stores anything in between.
async function teachersLessonLeftAtOnce() {
  for (const leaving of ["demo 3", "exercise swap", "demo 1; demo 2"]) {
    await newTab();
    await open(teachers);
    await reload();
    await run("put /mine 1; " + leaving);
    await open(teachers);
    await shows("> put /mine 1");
  }
}

async function fullStorage() {
  const first = await newTab();
  await open(page);
  await value("for (let size = 1 << 23, i = 0; size; i++) try { localStorage.setItem(i, 'x'.repeat(size)); } catch { size >>= 1; }");
  await run("exercise counter", "get /other", ...solution("03-swap"));
  await until("a warning", () => value("$('refused').offsetHeight"));
  assert.deepStrictEqual(await handIn(), ["swap"]);
  await run("exercise counter");
  await shows("get /other");
  await newTab({ shares: true });
  await open(page);
  await value("localStorage.clear()");
  await run(...solution("02-old-value"));
  await useTab(first);
  await run(...solution("14-stale-read"));
  assert.deepStrictEqual(await value("Object.keys(JSON.parse(localStorage[SOLUTIONS])).sort()"), ["old-value", "stale-read", "swap"]);
  const history = await value("JSON.parse(localStorage[HISTORY])");
  for (const line of ["get /other", "exercise old-value", "exercise stale-read"]) assert.ok(history.includes(line), line);
}

// Each tab has an empty storage.
async function anotherComputer() {
  const [swap, txn] = solution("03-swap"), kept = () => value("stored(SOLUTIONS)");
  await open(page);
  await run(swap, "get /primary", txn, ...solution("02-old-value"), ...solution("14-stale-read"));
  await click("Hand in");
  const text = fs.readFileSync(await download("solutions.scope"), "utf8");
  await newTab();
  await open(page);
  await run(swap, txn, "exercise stale-read", "get /color", ...solution("14-stale-read").slice(1), "exercise counter", "get /other");
  const before = await kept();
  await drop(write("in.scope", `${text}exercise teachers-own\nput a 1\nexercise counter\nget /n\nput /n $((VALUE+1))\n`.replaceAll("\n", "\r\n")));
  await shows("Restored 2 solutions. Already solved here: 1. Not passing, and left out: counter.");
  await reload();
  await shows("get /other");
  const after = await kept();
  assert.deepStrictEqual(Object.keys(after).sort(), ["old-value", "stale-read", "swap"]);
  assert.strictEqual(after.swap, before.swap);
  assert.notStrictEqual(after["stale-read"], before["stale-read"]);
  for (const text of Object.values(after)) assert.match(text, /^# recorded by etcdscope /m); // or it would be migrated
  await newTab();
  await open(page);
  await drop(write("in.scope", text));
  await shows("Restored 3 solutions.");
  await drop(write("saved.scope", solution("04-counter").join("\n")));
  await shows("Restored 1 solution.");
  assert.deepStrictEqual(await handIn(), ["counter", "old-value", "stale-read", "swap"]);
}

const HEADING = "# Solutions of exercises, for `etcdscope run --grade`\n";
const swapNamed = (name) => write("own.scope", fs.readFileSync("demos/exercises/03-swap.scope", "utf8").replace("exercise swap", "exercise " + name));

async function restore(text, message) {
  await drop(write("in.scope", HEADING + text));
  await shows(message);
}

async function uncheckedSolutionsAreLeftOut() {
  const txn = solution("03-swap")[1];
  await open(page);
  await restore("exercise own-swap\n", "left out: own-swap.");
  await restore("exercise stale-r\nexercise 99\nexercise __proto__\n", "left out: stale-r, 99, __proto__.");
  await restore("exercise zz\n" + `put a ${"x".repeat(993)}\n`.repeat(262), "left out: zz.");
  await restore(`exercise swap\n${txn}\n` + "# x\n".repeat(70000), "in.scope: the file is too large");
  assert.strictEqual(await value("stored(SOLUTIONS)"), null);
  await drop(swapNamed("own-swap"));
  await shows("GOALS 0 of 1");
  await restore(`exercise own-swap\n${txn}\n`, "Restored 1 solution.");
}

async function whatPassesIsRestored() {
  const commands = (name) => solution(name).slice(1).join("\n");
  await open(page);
  await restore(`exercise 14\n${commands("14-stale-read")}\nexercise swap; ${commands("03-swap")}; exercise e1\n${commands("01-revisions")}\n`, "Restored 3 solutions.");
  await restore("S1> exercise old-value\nS1> get /password --rev=2 && compact 4\n/password\n", "Restored 1 solution.");
  await restore(`exercise swap\n${commands("03-swap")}\n|x\n`, "Already solved here: 1. in.scope:4");
  await reload();
  assert.deepStrictEqual(await handIn(), ["old-value", "revisions", "stale-read", "swap"]);
}

async function solutionThatNoLongerPasses() {
  const counter = fs.readFileSync("tests/golden/exercises/attempts/04-counter-e.scope", "utf8");
  await open(page);
  await value(`store(SOLUTIONS, ${JSON.stringify({ counter })})`);
  await click("Hand in");
  await download("solutions.scope");
  await shows("counter does not pass");
  await restore(solution("04-counter").join("\n"), "Restored 1 solution.");
  assert.strictEqual(fs.readFileSync(await download("counter.replaced.scope"), "utf8"), counter.replace("exercise counter", "$& --etcd=3.4"));
  assert.deepStrictEqual(await handIn(), ["counter"]);
}

async function namesOfObjectProperties() {
  const names = ["constructor", "toString", "toJSON"];
  await open(page);
  await run(...solution("03-swap"));
  for (const name of names) {
    await drop(swapNamed(name));
    await shows("GOALS 0 of 1");
    await run(solution("03-swap")[1]);
    await reload();
  }
  await click("Hand in");
  assert.deepStrictEqual(fs.readFileSync(await download("solutions.scope"), "utf8").match(/(?<=^exercise )\S+/gm), ["swap", ...names]);
}

async function damagedStorage() {
  await open(page);
  for (const text of ["{}", "[1,null]", '"{"', '{"work":{}}']) {
    await value(`calls = null; for (const key of [HISTORY, SOLUTIONS, SETTINGS, IMPORTED, LAST, WORK + 1, "etcdscope /old"]) localStorage[key] = '${text}'`);
    await open(page);
    await run("theme dark", "exercise swap", "get /primary");
    assert.strictEqual(await value("settingsIn(stored(SETTINGS)).theme"), "dark");
    await shows("> get /primary");
  }
  await run(solution("03-swap")[1]);
  assert.deepStrictEqual(await handIn(), ["swap"]);
}

// The page must read the copy that it has saved, not the one that was opened.
async function savedFileIsOpened() {
  await open(page);
  await drop(write("two.scope", "#? The old question?\n#= The old answer.\nput /old 1\n"));
  await shows("The old question?");
  await run("new", "ask The new question?", "put /new 1", "save ./two.scope");
  await download("two.scope");
  await run("demo two.scope", "export s.html --no-answers");
  await open(write("s.html", fs.readFileSync(await download("s.html"))));
  await shows("The new question?");
  assert.doesNotMatch(await value("atob(JSON.parse(ownLesson).branches[0].script)"), /old/);
  await run("new", "put /first 1", "save fresh.scope", "new", "source fresh.scope");
  await download("fresh.scope");
  await shows("> put /first 1");
}

async function longCommand() {
  const leaving = { reload, "Open": () => drop(write("other.scope", "#? Another lesson?\nput /other 1\n")), "an address": () => value("location.hash = 'demo=2'") };
  for (const [name, leave] of Object.entries(leaving)) {
    await newTab();
    await open(page);
    await value(`navigator.clipboard.writeText(${JSON.stringify("put a 1\nput b 2\nwait 1000000\nput c 3\n")})`);
    await key("v", CTRL, ["paste"]);
    await shows("Still running");
    await leave();
    await shows({ reload: "> put b 2", "Open": "Another lesson?", "an address": "Demo 2" }[name]);
    await idle();
    await reload();
    const work = await storedWork();
    assert.strictEqual(work.length, 1, name);
    assert.match(work[0], /put a 1\nput b 2\nwait \d+ms\n$/, name);
  }
}

// A crash sends no event to the page.  The long command is typed in free play, in a lesson, and before a script's later steps.
async function crashDuringALongCommand() {
  const starts = { "": () => {}, "#demo=2": () => key(" "), "#script": () => drop(write("three.scope", "put x 1\nput y 1\nput z 1\n")).then(() => shows("three")) };
  for (const [name, start] of Object.entries(starts)) {
    await newTab();
    await wish({ "prefers-reduced-motion": "no-preference" });
    await open(page + name.replace("#script", ""));
    await start();
    await value(`navigator.clipboard.writeText(${JSON.stringify("put a 1\n# Mine.\nput b 2\nwait 1000000\n")})`);
    await key("v", CTRL, ["paste"]);
    await shows("Still running");
    await until("the stored puts", async () => (await storedWork()).join().includes("put b 2"));
    await crash();
    await wish({ "prefers-reduced-motion": "reduce" });
    await open(page);
    await shows("> put b 2");
    await run("save kept.scope");
    const saved = fs.readFileSync(await download("kept.scope"), "utf8");
    assert.match(saved, /put a 1\n[^]*# Mine\.\nput b 2\n/, name);
    assert.doesNotMatch(saved, /wait 1000000/, name);
    assert.strictEqual(saved.includes("put z 1"), name === "#script", name);
  }
}

// The page stores nothing while only the clock runs, but the end of a long command is new work.
async function longCommandUnderTheClock()
{
	await open(page);
	await run("put a 1");
	await key("Escape");
	await key("a");
	await until("the running clock", () => value("calls.web_is_moving()"));
	await value(
	    `act(() => { callWith("wait 2000\\n", calls.web_paste); if (!calls.web_is_busy()) throw Error("too short"); keepWork(); })`);
	await until("the stored wait",
		    async () => (await storedWork()).join().includes("wait 2000\n"));
}

async function commandsInACounterexample() {
  await open(page);
  await run("exercise counter", "put /n 5", "submit");
  await shows("ounterexample");
  await key("End");
  await run("put /mine 1", "kill S3");
  for (let i = 0; i < 2; i++) {
    await reload();
    await shows("GOALS");
    assert.deepStrictEqual(await value("openWork().branches.map((branch) => atob(branch.script))").then((all) => [all.length, all[0]]), [2, "exercise counter\nput /n 5\n"]);
  }
  await run("branch b", "goto end", "get /other --print-value-only");
  await shows("> put /mine 1");
  assert.match((await storedWork())[0], /put \/other x\n[^]*put \/mine 1\nkill S3\n/);
}

async function files() {
  await open(page);
  await drop(write("my.scope", "# My lesson\r\n#? Which revision?\r\nput /lesson 1\r\n#? And now?\r\nput /lesson 2\r\n"));
  await shows("Which revision?");
  await run("new", "source my.scope");
  await shows("> put /lesson 2");
  await drop(write("wrong.scope", "put a 1\nfrobnicate\n"));
  await shows("wrong.scope:2");
  await drop(write("huge.scope", Buffer.alloc(5 << 20)));
  await shows("at most 4 MiB");
  await drop(write("long.scope", `put /a ${"x".repeat(900)}\n`.repeat(200)));
  await shows("step 1 of 200");
  assert.ok(await value("keepWork(), JSON.stringify(localStorage).length < 100000"), "a large lesson without work is not stored");
  const own = swapNamed("own-swap");
  const { result } = await ask("Runtime.evaluate", { expression: "$('file')" });
  await ask("DOM.setFileInputFiles", { objectId: result.objectId, files: [own] });
  await shows("GOALS 0 of 1");
  await reload();
  await run(solution("03-swap")[1]);
  await click("Hand in");
  assert.match(fs.readFileSync(await download("solutions.scope"), "utf8"), /^exercise own-swap --etcd=3\.6\ntxn/m);
  await drop(own);
  await shows("Your earlier one is under My work");
}

async function links() {
  await open(page + "#demo=8&step=5");
  await shows("Demo 8 Leader crash step 5");
  await run("put /linked 'é <b>'");
  await click("Copy link");
  await shows("The link is copied");
  const link = await value("navigator.clipboard.readText()");
  await run("demo 2");
  await open(page + "#demo=8&step=5");
  await shows("Demo 8 Leader crash step 5");
  await newTab();
  await open(link);
  await shows("> put /linked 'é <b>'");
  await lacks("My work");
  await run("put /more 1");
  await open(link);
  await shows("Your earlier one is under My work");
  await value("location.hash = '#demo=e14'");
  await shows("Exercise 14");
  const errors = [[link.slice(0, -9), "damaged"], [link + "A".repeat(32000), "too large"], [linkTo({ title: "x".repeat(2 << 20) }), "too large"],
    [linkTo([]), "invalid session data"], [page + "#demo=999", "999"], [page + "#demo=8&step=x", "#demo=8&step=5"]];
  for (const [address, error] of errors) {
    await open(address);
    await shows("The link cannot be opened");
    await shows(error);
  }
}

// A download would fail the check at its end.
async function linkNamesItsAttempt() {
  const sessions = [["e14", [], false], ["e14", ["partition S3", "rewind"], true], ["e4", ["put /n 6", "submit"], true], ["3", ["put a 1"], false],
    ["e15", ["set view S2"], false]];
  for (const [lesson, lines, hasAttempt] of sessions) {
    await open(`${page}#demo=${lesson}`);
    await run(...lines);
    await click("Copy link");
    await shows("The link is copied.");
    await (hasAttempt ? shows : lacks)("It contains your attempt.");
  }
}

async function linksChangeNothing() {
  await open(page);
  await run("exercise swap", "get /primary", solution("03-swap")[1]);
  await reload();
  const kept = () => value("JSON.stringify([stored(SOLUTIONS), records()])"), before = await kept();
  for (const line of ["save a.scope", "export a.txt", "record a.scope", "snapshot save a.db --to-host"]) {
    await open(linkTo({ title: "a", branches: [branch(`put a 1\n${line}\n`)], left: 2 }));
    await key("End");
    await open(linkTo({ title: "a", branches: [branch("put a 1\n"), branch(line + "\n")], here: 1 }));
  }
  await open(linkTo({ title: "a", branches: [branch(solution("03-swap").join("\n") + "\n")], left: 1 }));
  for (const name of ["Escape", "End"]) await key(name);
  await shows("does not replace your own");
  await reload();
  assert.strictEqual(await kept(), before);
}

// That release's page wrote page-storage.json in Chromium, at these three paths.
async function releasedStorage() {
  const storage = JSON.parse(fs.readFileSync("tests/golden/released/b18db529/page-storage.json", "utf8"));
  const lessonOf = (name) => JSON.parse(storage["etcdscope " + name] ?? "null");
  const server = http.createServer((request, response) => response.setHeader("Content-Type", "text/html").end(
    lessonOf(request.url) ? fs.readFileSync(page, "utf8").replace('id="lesson">null', () => 'id="lesson">' + lessonOf(request.url).lesson) : "<!doctype html>"));
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  const origin = "http://127.0.0.1:" + server.address().port;
  await ask("Page.navigate", { url: origin + "/empty" });
  await until("an empty page", () => value("location.pathname === '/empty'"));
  await value(`Object.assign(localStorage, ${JSON.stringify(storage)}), 0`);
  for (const [name, text] of [["/class.html", "> put /other é"], ["/free.html", "> kill S3"], ["/etcdscope.html", "> get /a"]]) {
    await open(origin + name);
    await shows(text);
    const { exercise, ...was } = JSON.parse(lessonOf(name).work), { exercise: today, format, ...is } = await value("openWork()");
    assert.deepStrictEqual(withoutOldVersion(is), withoutOldVersion(was));
  }
  await run("demo 1", "exercise swap");
  await shows("> get /a");
  assert.deepStrictEqual(await handIn(), ["counter", "stale-read"]);
  assert.strictEqual((await storedWork()).length, 3);
  await key("Escape");
  for (const name of [":", "ArrowUp", "ArrowUp", "ArrowUp"]) await key(name);
  assert.strictEqual(await value("$('line').value"), "kill S3");
  server.close();
}

check(firstSpaceOnAStillPage, firstSpaceDuringTheOpening, fiveExercises, startingAgainKeepsWork,
      twoTabs, teachersPage, teachersLessonLeftAtOnce, fullStorage, anotherComputer,
      uncheckedSolutionsAreLeftOut, whatPassesIsRestored, solutionThatNoLongerPasses,
      namesOfObjectProperties, damagedStorage, files, savedFileIsOpened, longCommand,
      crashDuringALongCommand, longCommandUnderTheClock, commandsInACounterexample, links,
      linkNamesItsAttempt, linksChangeNothing, releasedStorage);
