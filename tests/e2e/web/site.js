// node site.js DIRECTORY: see site.sh.
"use strict";
const assert = require("assert");
const fs = require("fs");
const { ask, value, until, shows, open, key, run, click, check } = require("./chromium.js");
const index = `file://${process.argv[2]}/index.html`;
const lessons = fs.readFileSync(`${__dirname}/../../../src/session/interactive/course.def`, "utf8").match(/"[ei]?\d+"/g);

const done = () => value("[...document.querySelectorAll('ol .done a')].map((link) => link.textContent)");

async function openIndex(count, next) {
  const progress = `${count} of ${lessons.length} lessons are done. Next: ${next}`;
  await ask("Page.navigate", { url: index });
  await until(progress, () => value(`document.getElementById("progress")?.textContent.replace(/(Next: [^:]*).*/, "$1") === "${progress}"`));
}

async function followNext(title) {
  await open(await value("document.querySelector('#progress a').href"));
  await shows(title);
}

async function playToEnd() {
  await key("End");
  await shows("SPACE next lesson");
}

async function progress() {
  await openIndex(0, "Demo 1");
  await followNext("Demo 1");
  await playToEnd();
  await openIndex(1, "Demo 2");
  await followNext("Demo 2");
  await playToEnd();
  await key("D");
  await shows("Exercise 1");
  await run(...[..."33414"].map((answer) => "submit " + answer));
  await openIndex(3, "Demo 3");
  assert.deepStrictEqual(await done(), ["Demo 1: Write path", "Demo 2: Revisions", "Exercise 1"]);
  await followNext("Demo 3");
  await playToEnd();
  await openIndex(4, "Exercise 2");
  await followNext("Exercise 2");
  await run("get /password --rev=2", "compact 4");
  await click("Next lesson");
  await shows("Demo 5");
  await openIndex(5, "Demo 5");
}

check(progress);
