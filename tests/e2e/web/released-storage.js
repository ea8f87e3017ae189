// node released-storage.js PAGE: see released-storage.sh.
//
// A release's page wrote each golden session in Chromium, at /page.html and with `lesson` as its own.  `restored` and `linked` are
// the work that it had after a reload and after opening the link, and `command` is the last one that it then showed.  A reload up to 05fb6727
// lost the questions of a run of whatif, so such a session has the work that was stored and linked to instead.
"use strict";
const fs = require("fs"), http = require("http"), assert = require("assert");
const { ask, value, until, shows, newTab, open, reload, key, click, run, check } = require("./chromium.js");
const { handIn, withoutOldVersion } = require("./support.js");
const page = fs.readFileSync(process.argv[2], "utf8");
const sessions = ["c1e30246", "0161b7eb", "1379629d", "e9591c73", "b1c7320e", "fd8511ee", "3de5cebe", "d68e29ba", "744d4d2b", "05fb6727", "55513258", "40329507"]
  .flatMap((release) => JSON.parse(fs.readFileSync(`tests/golden/released/${release}/page-storage.json`, "utf8")));

let html = "";
const server = http.createServer((request, response) => response.setHeader("Content-Type", "text/html").end(html));
const address = () => `http://127.0.0.1:${server.address().port}/page.html`;

// A built-in exercise has today's text.
async function assertOpen(session, { exercise, format: then, ...was }) {
  await shows(session.programLine ?? "> " + session.command);
  const { exercise: today, format, name, ...is } = await value("openWork()");
  assert.deepStrictEqual({ name: session.name, ...withoutOldVersion(is) }, { name: session.name, ...withoutOldVersion(was) });
}

// The tab has the release's storage when a reload brings today's page.
async function reloadWith(session) {
  html = "<!doctype html>";
  await newTab();
  await ask("Page.navigate", { url: address() });
  await until("an empty page", () => value("location.pathname === '/page.html'"));
  for (const storage of ["localStorage", "sessionStorage"]) await value(`Object.assign(${storage}, ${JSON.stringify(session[storage])}), 0`);
  html = page.replace('id="lesson">null', () => 'id="lesson">' + session.lesson);
  await reload();
}

async function storage() {
  for (const session of sessions) {
    await reloadWith(session);
    await assertOpen(session, session.restored);
    if (session.name === "another lesson in a teacher's page") continue; // a new visit opens the page's own lesson
    await open(address());
    await assertOpen(session, session.restored);
  }
}

async function links() {
  html = page;
  for (const session of sessions) {
    await open(address() + session.link);
    await assertOpen(session, session.linked);
  }
}

// The page knows a demo by its text, so the changed demo starts again.
async function workOnAChangedDemo() {
  await reloadWith(sessions.find(({ name }) => name === "a detour in demo 5 of the course"));
  await open(address() + "#demo=5");
  await shows("step 0 of 7");
  await click("My work");
  await click("Demo 5");
  await shows("> put /mine 1");
  await shows("Lesson 6 of 25");
  await click("To demo");
  await key("End");
  await key("D");
  await shows("Exercise 3");
}

async function detoursInChangedDemos() {
  for (const [demo, typed] of [[8, "> put /registry/pods/mine 1"], [13, "configmap/mine created"], [24, "kubectl create cm mine"]]) {
    await reloadWith(sessions.find(({ name }) => name === "a detour in demo " + demo));
    await open(address() + "#demo=" + demo);
    await shows("step 0 of");
    await click("My work");
    await click("Demo " + demo);
    await shows(typed);
  }
}

// This session has words and filters that are now rejected.
async function rejectedLines() {
  const session = { lesson: "null", ...JSON.parse(fs.readFileSync("tests/golden/released/744d4d2b/words/page-storage.json", "utf8")) };
  for (const begin of [() => reloadWith(session), reload, () => open(address() + session.link)]) {
    await begin();
    for (const text of ["> put last 'L&'", "version >=1.2", "shell it's $(x)", "quote —anon"]) await shows(text);
  }
}

// The exercise has a word that is now a redirection, and a tip that cannot match.
async function exerciseWithSlips() {
  const session = { lesson: "null", ...JSON.parse(fs.readFileSync("tests/golden/released/744d4d2b/slips/page-storage.json", "utf8")) };
  for (const begin of [() => reloadWith(session), reload, () => open(address() + session.link)]) {
    await begin();
    for (const text of ["> put /mine 1", "/limit >=10", "GOALS 0 of 1"]) await shows(text);
  }
}

// etcdctl 3.6 lacks the commands of these sessions.
async function workOnEtcd34() {
  const detour = sessions.find(({ name }) => name === "a detour in demo 22");
  for (const begin of [() => reloadWith(detour), reload, () => open(address() + detour.link), reload]) {
    await begin();
    await shows("6278a666, 3, 8, 25 kB");
    await run("version");
    await shows("etcdctl version: 3.4.23");
  }
  await reloadWith(sessions.find(({ name }) => name === "a solved exercise of a teacher"));
  for (let round = 0; round < 2; round++) {
    await shows("GOALS solved");
    assert.deepStrictEqual(await handIn("--exercises=tests/golden/released/40329507/version/exercises"), ["backup"]);
    await reload();
  }
}

server.listen(0, "127.0.0.1", () => check(storage, links, workOnEtcd34, rejectedLines, exerciseWithSlips, workOnAChangedDemo, detoursInChangedDemos));
