// node firefox.js PAGE: see firefox.sh.
"use strict";
const fs = require("fs"), assert = require("assert"), { execFileSync } = require("child_process");
const { value, shows, open, reload, download, enter, run, click, check } = require("./marionette.js");
const page = "file://" + process.argv[2];
const storedScripts = () => value("records().map((record) => atob(record.work.branches[0].script)).join()");

async function storage() {
  await open(page);
  await run("put /kept 1");
  await reload();
  await shows("> put /kept 1");
  await enter("put /before 2; wait 1000000");
  await shows("Still running");
  await reload();
  await open(page);
  assert.match(await storedScripts(), /put \/kept 1\nput \/before 2\nwait \d+ms\n$/);
  await shows("> put /before 2");
}

async function downloads() {
  await run("demo 1", "new", "ask Which revision?", "put /saved 1", "save mine.scope");
  execFileSync(process.env.ETCDSCOPE, ["run", "--verify", await download("mine.scope")]);
  assert.match(fs.readFileSync(await download("mine.scope"), "utf8"), /^put \/saved 1\n\| OK$/m);
  await run("demo mine.scope", "export mine.html --no-answers");
  await open("file://" + await download("mine.html"));
  await shows("Which revision?");
}

async function link() {
  await open(page + "#demo=2");
  await run("put /linked 1");
  await click("link");
  await shows("The link is copied");
  const address = await value("navigator.clipboard.readText()");
  await open(page + "#demo=1");
  await value("localStorage.clear()");
  await open(address);
  await shows("> put /linked 1");
}

check(storage, downloads, link);
