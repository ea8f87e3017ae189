// node mistakes.js PAGE: see mistakes.sh.
"use strict";
const { shows, lacks, open, reload, key, type, run, click, value, check } = require("./chromium.js");
const page = process.argv[2];

async function commandAfterTheLastGoal() {
  await open(page + "#demo=e3");
  await run("txn then 'put /primary db2' 'put /standby db1'");
  await shows("GOALS solved");
  await type("get /primary\n");
  await shows("> get /primary");
  await shows("GOALS solved");
}

async function editAfterLeavingTheCounterexample() {
  await open(page + "#demo=e4");
  await run("get /n", "put /n $((VALUE+1))", "submit");
  await shows("`edit N`");
  await run("get /n");
  await shows("You are outside your program");
  await run(`edit 2 txn if 'mod("/n") = "$MOD"' then 'put /n $((VALUE+1))'`, "retry if $TXN = FAILURE", "submit");
  await shows("GOALS solved");
}

async function hintsAfterAWrongLine() {
  const sittings = [
    ["e4", "put /n 6", "remove all; get /n; put /n $((VALUE+1)); submit", `edit 2 txn if 'mod("/n") = "$MOD"' then 'put /n $((VALUE+1))'`, "submit",
      "insert 3 retry if $TXN = FAILURE"],
    ["e8", "watch /jobs/", "remove all; get /jobs/ --prefix; watch /jobs/ --prefix; submit", "edit 2 watch /jobs/ --prefix --rev=$((REV+1))"],
  ];
  for (const [exercise, wrong, firstHint, ...otherHints] of sittings) {
    await open(`${page}#demo=${exercise}`);
    await run(wrong);
    await click("Hint");
    await shows("Start with `remove all;");
    await run(firstHint, ...otherHints, "submit");
    await shows("GOALS solved");
  }
}

async function lostAttempt() {
  await open(page + "#demo=e14");
  await run("put /color blue");
  await shows("Every member has blue");
  await type("==");
  await shows("The hints assume a fresh start");
  await run("rewind", "partition S3", "put /color blue", "get /color --endpoints=S3 --consistency=s");
  await shows("GOALS solved");
}

async function startPageStays() {
  await open(page);
  await key("ArrowLeft");
  await click("Back");
  await run("hello");
  await shows("unknown command");
  await click("Next");
  await shows("Demo 1");
}

async function steppingStaysOutsideTheDemoAfterAReload() {
  await open(page + "#demo=3&step=3");
  await run("stepping on", "set view S2");
  await reload();
  await shows("You left the demo");
  await run("lesson");
  await shows("step 3 of");
  await lacks("stepping");
}

async function correctedSettingKeepsTheDemo() {
  await open(page + "#demo=3&step=3");
  await run("set endpoint S3", "undo", "set endpoint S2");
  await reload();
  await run("goto 5");
  await shows("step 5 of");
}

async function undoSurvivesAReload() {
  await open(page);
  await run("put a good", "put a oops", "undo");
  await reload();
  await shows("(branch b)");
  await lacks("oops");
  await run("next step");
  await shows("> put a oops");
}

async function fileInAnotherEncoding() {
  const script = "put /k wärme\r\n", utf16 = Buffer.from("\ufeff" + script, "utf16le");
  const openBytes = (bytes) => value(`openFile(new File([new Uint8Array([${[...bytes]}])], "w.scope"))`);
  for (const bytes of [utf16, Buffer.from(utf16).swap16(), Buffer.from("\ufeff" + script)]) {
    await open(page);
    await openBytes(bytes);
    await run("goto end");
    await shows("wärme");
    await lacks("encoding");
  }
  for (const bytes of [Buffer.from(script, "latin1"), utf16.subarray(2), utf16.subarray(0, -1)]) {
    await open(page);
    await openBytes(bytes);
    await shows("its encoding is invalid");
  }
}

check(fileInAnotherEncoding, correctedSettingKeepsTheDemo, undoSurvivesAReload, commandAfterTheLastGoal, editAfterLeavingTheCounterexample, hintsAfterAWrongLine, lostAttempt,
  startPageStays, steppingStaysOutsideTheDemoAfterAReload);
