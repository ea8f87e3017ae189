// Drives a browser without a window as a user would: with keys, clicks, taps and the clipboard.  It needs no port and no further package.
// $CHROMIUM names the program, and $TMPDIR takes its profile and downloads.
"use strict";
const { spawn } = require("child_process"), fs = require("fs"), path = require("path"), assert = require("assert");
const folder = fs.mkdtempSync(path.join(process.env.TMPDIR, "browser")), downloads = path.join(folder, "downloads");

const flags = ["--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update",
  "--disable-sync", "--user-data-dir=" + folder, "--remote-debugging-pipe", "--window-size=1366,780"];
if (process.getuid() === 0) flags.push("--no-sandbox");
const browser = spawn(process.env.CHROMIUM, [...flags, "about:blank"], { stdio: ["ignore", "ignore", "ignore", "pipe", "pipe"] });
const waiting = new Map(), downloaded = [], completed = new Set(), problems = [];
let number = 0, received = "", session, loads = 0;

const events = {
  "Page.loadEventFired": () => loads++,
  "Page.javascriptDialogOpening": () => ask("Page.handleJavaScriptDialog", { accept: true }),
  "Browser.downloadWillBegin": ({ suggestedFilename, guid }) => downloaded.push({ name: suggestedFilename, file: path.join(downloads, guid) }),
  "Browser.downloadProgress": ({ guid, state }) => state === "completed" && completed.add(path.join(downloads, guid)),
  "Runtime.exceptionThrown": ({ exceptionDetails }) => problems.push(exceptionDetails.exception.description),
};

browser.stdio[4].setEncoding("utf8").on("data", (data) => {
  const parts = (received + data).split("\0");
  received = parts.pop();
  for (const message of parts.map((part) => JSON.parse(part))) {
    (waiting.get(message.id) ?? events[message.method])?.(message.id ? message : message.params);
    waiting.delete(message.id);
  }
});

function ask(method, params = {}) {
  const id = ++number;
  browser.stdio[3].write(JSON.stringify({ id, method, params, sessionId: /^(Browser|Target)/.test(method) ? undefined : session }) + "\0");
  return new Promise((resolve, reject) => waiting.set(id, (m) => (m.error ? reject(new Error(method + ": " + m.error.message)) : resolve(m.result))));
}

async function value(expression) {
  const { result, exceptionDetails } = await ask("Runtime.evaluate", { expression, awaitPromise: true, returnByValue: true });
  if (exceptionDetails) throw new Error(expression + ": " + JSON.stringify(exceptionDetails));
  return result.value;
}

// ---- looking

const screen = () => value("[...document.querySelectorAll('#screen > div')].map((row) => row.textContent).join('\\n')");
const words = () => value("document.getElementById('words').textContent");

async function until(what, test) {
  for (let i = 0; i < 2000 && !problems.length; i++) {
    if (await test(await screen())) return;
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
  throw new Error(`expected ${what}:\n${await screen()}\n${await words()}\n${problems.join("\n")}`);
}

// A message may be wrapped.
const shows = (text) => until(text, (all) => all.replace(/\s+/g, " ").includes(text));
const idle = () => until("an idle program", () => value("typeof calls !== 'undefined' && calls && !calls.web_is_busy()"));
const lacks = async (text) => (await idle(), assert.ok(!(await screen()).includes(text), `the screen has ${text}:\n${await screen()}`));
const picture = async (file) => fs.writeFileSync(file, Buffer.from((await ask("Page.captureScreenshot")).data, "base64"));

// The path of the next download, which must have this name.
async function download(name) {
  await until("a download", () => downloaded.length && completed.has(downloaded[0].file));
  assert.strictEqual(downloaded[0].name, name);
  return downloaded.shift().file;
}

// ---- tabs

const wishes = { "prefers-reduced-motion": "reduce", "prefers-color-scheme": "light" };
const wish = (more) => ask("Emulation.setEmulatedMedia", { features: Object.entries(Object.assign(wishes, more)).map(([name, value]) => ({ name, value })) });
const useTab = (tab) => ((session = tab), ask("Page.bringToFront"));

// Unless it shares the storage of the previous tab, it has an empty one.
let context;
async function newTab({ shares = false } = {}) {
  if (!shares) {
    if (context) await ask("Target.disposeBrowserContext", context);
    context = await ask("Target.createBrowserContext");
    await ask("Browser.setDownloadBehavior", { behavior: "allowAndName", downloadPath: downloads, eventsEnabled: true, ...context });
    await ask("Browser.grantPermissions", { permissions: ["clipboardReadWrite", "clipboardSanitizedWrite"], ...context });
  }
  const { targetId } = await ask("Target.createTarget", { url: "about:blank", ...context });
  await useTab((await ask("Target.attachToTarget", { targetId, flatten: true })).sessionId);
  for (const domain of ["Page", "Runtime"]) await ask(domain + ".enable");
  await ask("Emulation.setFocusEmulationEnabled", { enabled: true });
  await wish();
  await resize(1366, 680);
  return session;
}

// Kills the tab's process, and continues in a new tab with the same storage.
async function crash() {
  const crashed = new Promise((resolve) => (events["Inspector.targetCrashed"] = resolve));
  await ask("Inspector.enable");
  ask("Page.crash").catch(() => {}); // it never responds
  await crashed;
  await newTab({ shares: true });
}

async function load(method, params) {
  const before = loads;
  await ask(method, params);
  while (loads === before) await new Promise((resolve) => setTimeout(resolve, 10));
}
const started = () => until("the page to start", () => value("document.documentElement.dataset.ms"));

// A file, or an address.
async function open(page) {
  await load("Page.navigate", { url: "about:blank" });
  await load("Page.navigate", { url: page.startsWith("/") ? "file://" + page : page });
  await started();
}
const reload = async () => (await load("Page.reload"), started());

// The screen follows a new size of the window, or a new row of buttons, only in the next frame.
const refitted = () => value("new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))");

async function resize(width, height, deviceScaleFactor = 1) {
  await ask("Emulation.setDeviceMetricsOverride", { width, height, deviceScaleFactor, mobile: width < 800 });
  await ask("Emulation.setTouchEmulationEnabled", { enabled: width < 800 });
  await refitted();
}

// ---- keys

const CODES = { Backspace: 8, Tab: 9, Enter: 13, Escape: 27, ArrowLeft: 37 }, CTRL = 2, SHIFT = 8;

async function key(name, modifiers = 0, commands = []) {
  const text = modifiers & CTRL ? undefined : { Enter: "\r" }[name] ?? ([...name].length === 1 ? name : undefined);
  await ask("Input.dispatchKeyEvent", { type: "keyDown", key: name, text, modifiers, commands, windowsVirtualKeyCode: CODES[name] });
  await ask("Input.dispatchKeyEvent", { type: "keyUp", key: name, modifiers });
}

async function type(text) {
  for (const character of text) await key(character === "\n" ? "Enter" : character);
}

// Types each line at the prompt.
async function run(...lines) {
  for (const line of lines) {
    await type(((await value("document.getElementById('line').hidden")) ? ":" : "") + line + "\n");
    await idle();
  }
}

async function paste(text) {
  await value(`navigator.clipboard.writeText(${JSON.stringify(text)})`);
  await key("v", CTRL, ["paste"]);
  await idle();
}

// ---- the pointer: a finger on a phone, else the mouse

// The middle of a visible button with this label, or else of this text on the screen.
async function find(text) {
  await refitted();
  const point = await value(`((text) => {
    const button = [...document.querySelectorAll("dialog[open] button"), ...document.querySelectorAll("button")].find((b) => b.offsetWidth && b.textContent.startsWith(text));
    const row = [...$("screen").children].find((row) => row.textContent.includes(text)), r = (button ?? row)?.getBoundingClientRect();
    return r && { x: r.x + (button ? r.width / 2 : (row.textContent.indexOf(text) + text.length / 2) * cell.w), y: r.y + r.height / 2 };
  })(${JSON.stringify(text)})`);
  assert.ok(point, `there is no ${text}:\n${await screen()}`);
  return point;
}

const touch = (type, ...touchPoints) => ask("Input.dispatchTouchEvent", { type, touchPoints });
const mouse = (type, point) => ask("Input.dispatchMouseEvent", { type, ...point, button: "left", clickCount: 1 });

async function click(text) {
  const point = await find(text);
  await value("window.clicked = false, addEventListener('click', () => (window.clicked = true), { once: true })");
  if (await value("navigator.maxTouchPoints")) await touch("touchStart", point), await touch("touchEnd");
  else await mouse("mousePressed", point), await mouse("mouseReleased", point);
  await until("a click", () => value("window.clicked !== false"));
  await idle();
}

async function swipe(from, right, down) {
  await touch("touchStart", from);
  for (let i = 1; i <= 10; i++) await touch("touchMove", { x: from.x + (right * i) / 10, y: from.y + (down * i) / 10 });
  await touch("touchEnd");
}

async function drop(file) {
  for (const type of ["dragEnter", "dragOver", "drop"]) await ask("Input.dispatchDragEvent", { type, x: 200, y: 200, data: { items: [], files: [file], dragOperationsMask: 1 } });
}

// ---- running

// Each check gets a new tab with an empty storage.  $ONLY selects those with that text in their names.
async function check(...checks) {
  let status = 0;
  for (const each of checks.filter(({ name }) => name.includes(process.env.ONLY ?? ""))) {
    try {
      await newTab();
      await each();
      assert.deepStrictEqual([...problems, ...downloaded], []);
    } catch (error) {
      console.log(`${each.name}: ${error.stack}`);
      problems.length = downloaded.length = 0;
      status = 1;
    }
  }
  browser.on("exit", () => process.exit(status)).kill();
}

module.exports = { ask, value, screen, words, until, shows, idle, lacks, picture, download, wish, newTab, useTab, crash, open, reload, resize,
  key, type, run, paste, find, mouse, click, swipe, drop, check, CTRL, SHIFT };
