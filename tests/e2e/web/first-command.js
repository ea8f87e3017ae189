// node first-command.js PAGE: see first-command.sh.
"use strict";
const assert = require("assert");
const { words, idle, newTab, open, reload, run, check } = require("./chromium.js");
const page = process.argv[2];

const anywhere = [
  ["put other 1", /^OK$/m],
  ["get a --rev=99", /^Error: etcdserver: mvcc: required revision is a future revision$/m],
];

async function assertSpoken(command, reply) {
  await run(command);
  assert.match(await words(), /^free play$/m);
  assert.match(await words(), reply);
}

// Types each command in a new tab, directly after the set-up.
async function afterSetUp(lines, read) {
  for (const [command, reply] of [read, ...anywhere]) {
    await newTab();
    await open(page);
    await run(...lines);
    await assertSpoken(command, reply);
  }
}

const demo = () => afterSetUp(["demo 2", "goto 1"], ["get /registry --prefix", /^\/registry\/\S+$/m]);
const counterexample = () => afterSetUp(["exercise 4", "get /n", "put /n $((VALUE+1))", "submit"], ["get /n", /^\/n\n\d+$/m]);
const whatifRun = () => afterSetUp(["new --etcd=3.6", "put a old", "whatif --open=1,1 put k v"], ["get a", /^a\nold$/m]);

async function returnToTheLesson() {
  await open(page);
  await run("demo 2");
  for (const [command, reply] of anywhere) {
    await assertSpoken(command, reply);
    await run("lesson");
    assert.match(await words(), /^Demo 2[^]*^Question: /m);
  }
}

// In one of the rounds, both branches are at the same position.
async function returnToTheBranch() {
  const state = /^Command: get a$[^]*^S3: down/m;
  await open(page);
  await run("demo 2", "kill S3", "lesson", "goto 1", "branch b");
  for (let round = 0; round < 6; round++) {
    await run("get a", "lesson", "branch b");
    assert.match(await words(), state);
  }
  await reload();
  await idle();
  assert.match(await words(), state);
}

check(demo, counterexample, whatifRun, returnToTheLesson, returnToTheBranch);
