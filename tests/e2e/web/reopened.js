// node reopened.js PAGE: see reopened.sh.
"use strict";
const fs = require("fs"), assert = require("assert");
const { screen, words, idle, newTab, open, reload, run, paste, check } = require("./chromium.js");
const { solution } = require("./support.js");
const page = process.argv[2];

// Returns the status in the title of GOALS.
async function reloadAfter(...lines) {
  await paste(lines.join("\n") + "\n");
  await reload();
  await idle();
  const status = (await screen()).match(/─ GOALS (.*?) ─/)[1], heard = await words(), context = `${status}, after ${lines}:\n${heard}`;
  assert.strictEqual(heard.match(/Question (\d+) of/)?.[1], status.match(/^question (\d+)/)?.[1], context);
  for (const [note, shown] of [["Solved", "solved"], ["Not solved", "not solved"], ["Failed", "failed"]])
    assert.strictEqual(heard.includes("note: " + note), status.startsWith(shown), context);
  if (/^\d+ of/.test(status)) assert.strictEqual(heard.split(" is met: ").length - 1, parseInt(status, 10), context);
  if (status === "not submitted") assert.match(heard, /note: {2}1 {2}\S/, context);
  return status;
}

async function everyExercise() {
  for (const file of fs.readdirSync("demos/exercises/solutions")) {
    const lines = solution(file.replace(".scope", ""));
    await newTab();
    await open(page);
    if (lines.length > 2) await reloadAfter(...lines.splice(0, lines.length - 1));
    assert.match(await reloadAfter(...lines), /^(solved|not submitted)$/, file);
  }
}

async function mistakes() {
  await open(page);
  assert.match(await reloadAfter("exercise 17", "put /x new"), /^failed/);
  assert.strictEqual(await reloadAfter("exercise 1", ...Array(5).fill("submit 0")), "not solved");
}

async function submittedPrograms() {
  await open(page);
  await run("exercise 4", "get /n", "put /n $((VALUE+1))", "submit");
  assert.match(await words(), /note: Your program fails in/);
  await run("remove all", ...solution("04-counter").slice(1), "submit");
  assert.match(await words(), /note: Solved/);
  assert.strictEqual(await reloadAfter("submit"), "solved");
}

check(everyExercise, mistakes, submittedPrograms);
