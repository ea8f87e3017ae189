// Drives a headless Firefox by Marionette, its protocol on a loopback port: each message is a length, a colon and JSON.
// $FIREFOX names the program, and $TMPDIR takes its profile and downloads.
"use strict";
const { spawn } = require("child_process"), fs = require("fs"), net = require("net"), path = require("path");
const profile = fs.mkdtempSync(path.join(process.env.TMPDIR, "firefox")), downloads = path.join(profile, "downloads");

const preferences = {
  "marionette.port": 0, // Firefox chooses one, and writes it to the profile
  "network.dns.disabled": true, "network.proxy.type": 0, // no request leaves the machine
  "browser.download.folderList": 2, "browser.download.dir": downloads, "browser.download.alwaysOpenPanel": false,
  "dom.events.testing.asyncClipboard": true, // the test may read the clipboard
  "ui.prefersReducedMotion": 1,
};
const waiting = new Map();
let socket, number = 0, received = Buffer.alloc(0);

function receive(data) {
  received = Buffer.concat([received, data]);
  for (let colon; (colon = received.indexOf(":")) > 0;) {
    const end = colon + 1 + Number(received.subarray(0, colon));
    if (received.length < end) return;
    const message = JSON.parse(received.subarray(colon + 1, end));
    received = received.subarray(end);
    if (Array.isArray(message)) waiting.get(message[1])(message[2], message[3]); // the greeting is an object
  }
}

function ask(command, parameters = {}) {
  const message = JSON.stringify([0, ++number, "WebDriver:" + command, parameters]);
  socket.write(Buffer.byteLength(message) + ":" + message);
  return new Promise((resolve, reject) => waiting.set(number, (error, result) => (error ? reject(new Error(command + ": " + error.message)) : resolve(result?.value))));
}

// Polls until `test` returns something, and returns that.
async function until(what, test) {
  for (let i = 0; i < 2000; i++) {
    const result = await test();
    if (result) return result;
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  throw new Error(`expected ${what}:\n${socket ? await screen() : ""}`);
}

// The expression sees the page's functions, but not its variables.
const value = (expression) => ask("ExecuteScript", { script: "return " + expression, args: [] });
const screen = () => value("[...document.querySelectorAll('#screen > div')].map((row) => row.textContent).join('\\n')");
const shows = (text) => until(text, async () => (await screen()).replace(/\s+/g, " ").includes(text));
const started = () => until("the page to start", () => value("document.documentElement.dataset.ms"));
const reload = async () => (await ask("Refresh"), started());
const readIfThere = (file) => fs.existsSync(file) && fs.readFileSync(file, "utf8");

async function open(address) {
  for (const url of ["about:blank", address]) await ask("Navigate", { url });
  await started();
}

// Returns the file's path.  Firefox writes to NAME.part, while the file itself is empty.
async function download(name) {
  await until("the download of " + name, () => readIfThere(path.join(downloads, name)));
  return path.join(downloads, name);
}

// Types a line at the prompt, and does not wait for its command.
async function enter(line) {
  const ENTER = "\uE006", keys = [...((await value("document.getElementById('line').hidden")) ? ":" : "") + line + ENTER];
  const actions = keys.flatMap((key) => [{ type: "keyDown", value: key }, { type: "keyUp", value: key }]);
  await ask("PerformActions", { actions: [{ type: "key", id: "keyboard", actions }] });
}

async function run(...lines) {
  for (const line of lines) {
    await enter(line);
    await until("an idle program", () => value("document.getElementById('stop').hidden"));
  }
}

async function click(id) {
  const element = await ask("FindElement", { using: "css selector", value: "#" + id });
  await ask("ElementClick", { id: Object.values(element)[0] });
}

// The checks share one browser, and run in order.
async function check(...checks) {
  fs.mkdirSync(downloads);
  fs.writeFileSync(path.join(profile, "user.js"), Object.entries(preferences).map((pair) => `user_pref(${JSON.stringify(pair).slice(1, -1)});\n`).join(""));
  const browser = spawn(process.env.FIREFOX, ["--headless", "--marionette", "--no-remote", "--profile", profile], { stdio: "ignore", env: { ...process.env, HOME: profile } });
  let status = 1;
  browser.on("exit", () => process.exit(status));
  try {
    const port = await until("Marionette's port", () => readIfThere(path.join(profile, "MarionetteActivePort")));
    socket = net.connect(Number(port), "127.0.0.1").on("data", receive).on("error", (error) => status && console.log(error.message));
    await ask("NewSession");
    for (const each of checks) await each();
    status = 0;
  } catch (error) {
    console.log(error.stack);
  }
  browser.kill();
}

module.exports = { value, shows, open, reload, download, enter, run, click, check };
