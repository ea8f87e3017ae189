// node buttons.js PAGE: see buttons.sh.
"use strict";
const fs = require("fs"), assert = require("assert");
const { value, screen, words, shows, lacks, download, newTab, open, reload, resize, key, type, run, click, check } = require("./chromium.js");
const page = process.argv[2];

const scriptOf = (demo) => fs.readFileSync("demos/" + fs.readdirSync("demos").find((name) => parseInt(name, 10) === demo), "utf8");
const countSteps = (script) => script.match(/^#\?/gm).length;
const stepOfTable = (script) => countSteps(script.split(/^whatif /m)[0]);

async function openOnPhone(address) {
  await newTab();
  await resize(390, 664);
  await open(address);
}

async function pressNextThrough(script) {
  const steps = countSteps(script);
  for (let step = 1; step <= steps; step++) {
    await shows(` ${step - 1}/${steps} `);
    await click("Next");
  }
  await shows(` ${steps}/${steps} `);
}

async function nextReachesTheEnd() {
  for (let demo = 1; demo <= 8; demo++) {
    await openOnPhone(`${page}#demo=${demo}`);
    await pressNextThrough(scriptOf(demo));
    await click("kill");
    await run("save detour.scope");
    await click("Close");
    const saved = fs.readFileSync(await download("detour.scope"), "utf8");
    assert.strictEqual(countSteps(saved), countSteps(scriptOf(demo)) + 1);
    await value(`openFile(new File([${JSON.stringify(saved)}], "detour.scope"))`);
    await pressNextThrough(saved);
  }
}

async function returnToTable() {
  await lacks("WHAT IF");
  await click("Leave run");
  await shows("WHAT IF");
}

async function aButtonLeavesARun() {
  for (const [demo, cell] of [[6, "ends after 12 s"], [7, "v2 (stale)"], [8, "error, lost"]]) {
    await openOnPhone(`${page}#demo=${demo}&step=${stepOfTable(scriptOf(demo))}`);
    await click(cell);
    await returnToTable();
    await click(cell);
    await click("Next");
    await returnToTable();
    await click(cell);
    await reload();
    await returnToTable();
  }
}

// The table selects another cell, whose put is stored.
async function aRunIsReloadedAndShared() {
  await openOnPhone(page + "#demo=8&step=11");
  await click("error, lost");
  await click("Copy link");
  await shows("The link is copied");
  const link = await value("navigator.clipboard.readText()");
  for (const restore of [reload, () => openOnPhone(link)]) {
    await restore();
    await lacks("WHAT IF");
    for (let presses = 0; !(await screen()).includes("> kill S2"); presses++) {
      assert.ok(presses < 8, await screen());
      await click("Next");
    }
    await returnToTable();
  }
}

async function aButtonLeavesARunInFreePlay() {
  await openOnPhone(page);
  await run("whatif put a 1");
  await click("error, lost");
  await returnToTable();
}

async function aButtonLeavesAZoomedRun() {
  await open(page);
  await run("whatif put a 1");
  await click("error, lost");
  await key("z");
  await returnToTable();
}

async function aButtonReturnsToARun() {
  await open(page);
  await run("whatif put a 1");
  await click("error, lost");
  await run("get mine");
  await reload();
  await click("To run");
  await lacks("get mine");
  await click("Next");
  await shows("> put a 1");
  await returnToTable();
}

async function aFirstRunSurvivesAReload() {
  await open(page);
  await run("whatif put k v");
  await click("error, lost");
  await click("Next");
  for (const restore of [reload, reload, () => open(page)]) {
    await restore();
    await shows("> put k v");
    await shows("What happens?");
  }
  await returnToTable();
  await lacks("What happens?");
  await reload();
  await shows("start or resume the course");
}

// The table of the last request, of two commands, of a named client, and one that was typed in a lesson.
async function aTypedTableSurvivesAReload() {
  for (const [fragment, lines, cell] of [["", ["put a 1", "whatif"], "error, lost"], ["", ["put a 1", "whatif put a 2; get a"], "error; 1"],
    ["", ["as A whatif put 'a b' 1"], "error, lost"], ["#demo=2&step=1", ["whatif del a"], "error"]]) {
    await newTab();
    await open(page + fragment);
    await run(...lines);
    await shows("WHAT IF");
    const heading = (await screen()).match(/WHAT IF.*/)[0];
    await click(cell);
    await reload();
    await returnToTable();
    assert.ok((await screen()).includes(heading), await screen());
  }
}

async function aTableHasAnAnswerAndOutlastsASideQuestion() {
  await newTab();
  await open(page + "#demo=8&step=11");
  await lacks("= Yes. It gets FAILURE");
  await click("Answer");
  await shows("= Yes. It gets FAILURE");
  await key("=");
  await lacks("= Yes. It gets FAILURE");
  await run("why S1");
  await shows("S1 is a follower");
  await click("Close");
  await lacks("S1 is a follower");
  await shows("WHAT IF");
  await click("Close");
  await lacks("WHAT IF");
}

async function backLeavesALessonsTableExceptOnAPhone() {
  await newTab();
  await open(page + "#demo=7&step=10");
  await click("Back");
  await shows("step 9 of 10");
  await openOnPhone(page + "#demo=7&step=10");
  await click("Back");
  await shows("WHAT IF");
}

async function aMistypedWordIsNoAnswer() {
  await newTab();
  await open(page + "#demo=e1");
  await type("hlep");
  await click("Submit");
  await shows('invalid answer "hlep": expected a number');
  await run("three");
  await shows("question 2 of 5");
}

async function answerIsEnabledOnlyWhereItShowsOne() {
  const answers = scriptOf(2).match(/(?<=^#= ).{20}/gm);
  const assertAnswers = async (step) => (await click("Answer"), shows("= " + answers[step - 1]));
  const assertSilent = async (step) => {
    assert.ok(await value("document.querySelector('[name=answer]').disabled"));
    await key("=");
    assert.ok(!(await words()).includes(answers[step - 1]));
  };
  await openOnPhone(page + "#demo=2");
  await assertAnswers(1);
  await click("Event");
  await assertSilent(2);
  await click("Next");
  await assertAnswers(2);
  await key("Q");
  await assertSilent(2);
  await click("Next");
  await assertAnswers(2);
}

async function aCachedListIsNoEmptyResponse() {
  await openOnPhone(page + "#demo=35&step=2");
  await click("Event");
  await click("Event");
  await shows("For kubectl, the API server gets S1's response");
}

async function aBlockedKeepAliveGetsNoAllClear() {
  await openOnPhone(page);
  await run("lock m --ttl=9 &");
  await run("cut client S1; wait 3.5; why");
  await shows("r1 cannot renew lease 1.");
}

async function coreDemosKeepTheirKeyPhrases() {
  const phrases = [[3, 0, "every five minutes"], [4, 10, "410 Gone"], [5, 2, "resourceVersion"], [5, 7, "409 Conflict"], [8, 8, "Retrying is safe"]];
  for (const [demo, step, phrase] of phrases) {
    await openOnPhone(`${page}#demo=${demo}&step=${Math.max(step - 1, 0)}`);
    if (step) await click("Next");
    await shows(phrase);
  }
}

async function onlyTheApiServerTalksToEtcd() {
  await openOnPhone(page + "#demo=13");
  await shows("Only the API server talks to etcd");
  await click("Event");
  await shows("S1 receives the get for kubectl from the API server.");
  await click("Next");
  await shows("API√");
}

async function aWatchStaysOnACutOffMember() {
  await openOnPhone(page);
  await run("watch k", "partition S1", "wait 10");
  await shows("no leader");
}

async function noButtonErasesAnAnswer() {
  await openOnPhone(page + "#demo=e1");
  await click("Next");
  await click("Exercises"); // nothing has been typed yet
  await shows("ENTER start");
  await click("Close");
  await click("Next");
  await key("3");
  for (const button of ["Next", "Back", "Event", "Play", "Type", "Hint", "Exercises", "Hand in", "Help", "Close"]) {
    await value(`[...document.querySelectorAll("nav button")].find((b) => b.textContent === "${button}")?.click()`);
    assert.strictEqual(await value("engine.get(calls.web_line_text())"), "submit 3", button);
  }
}

async function buttonsLeadOnFromAFailedPrediction() {
  await openOnPhone(page);
  await shows("Press Next to start the course");
  await openOnPhone(page + "#demo=e1");
  for (const [button, result] of [["Start again", "question 1 of 5"], ["Next lesson", "Exercise 2"]]) {
    await run(...Array(5).fill("submit 9"));
    await shows("Press Start again or Next lesson.");
    await click(button);
    await shows(result);
  }
}

async function exportedScripts(name) {
  await run("export " + name);
  const lesson = JSON.parse(fs.readFileSync(await download(name), "utf8").match(/ id="lesson">(\{[^<]*)/)[1]);
  return lesson.branches.map((branch) => atob(branch.script));
}

async function anExportOmitsARestoredAttempt() {
  await openOnPhone(page + "#demo=e14");
  await run("partition S3");
  await reload();
  assert.deepStrictEqual(await exportedScripts("hw.html"), ["exercise stale-read\n"]);
  await shows("omits your attempt");
}

async function anExportKeepsAWorkedSolutionAfterAReload() {
  const worked = "exercise stale-read\npartition S3\nput /color blue\n";
  await openOnPhone(page);
  await value(`openFile(new File([${JSON.stringify(worked)}], "worked.scope"))`);
  await shows("Exercise 14");
  await reload();
  assert.deepStrictEqual(await exportedScripts("worked.html"), [worked]);
  await run("goto end", "kill S2");
  await reload();
  assert.deepStrictEqual(await exportedScripts("typed.html"), [worked]);
  await shows("omits your attempt");
}

check(noButtonErasesAnAnswer, buttonsLeadOnFromAFailedPrediction, anExportOmitsARestoredAttempt, anExportKeepsAWorkedSolutionAfterAReload,
  nextReachesTheEnd, aButtonLeavesARun, aRunIsReloadedAndShared, aButtonLeavesARunInFreePlay, aButtonLeavesAZoomedRun, aFirstRunSurvivesAReload,
  aTypedTableSurvivesAReload, aTableHasAnAnswerAndOutlastsASideQuestion, backLeavesALessonsTableExceptOnAPhone, aMistypedWordIsNoAnswer,
  aButtonReturnsToARun, answerIsEnabledOnlyWhereItShowsOne,
  aCachedListIsNoEmptyResponse, aBlockedKeepAliveGetsNoAllClear, coreDemosKeepTheirKeyPhrases, onlyTheApiServerTalksToEtcd, aWatchStaysOnACutOffMember);
