// A page of `export FILE.html`, opened from the disk by a browser without a window: node browser.js CHROMIUM FOLDER PAGE HOMEWORK EXERCISE [PICTURE.png]
//
// It is driven through a pipe, so it needs no port and no further package.  FOLDER is empty and takes what the browser keeps.
"use strict";
const { spawn } = require("child_process"), fs = require("fs"), path = require("path"), assert = require("assert");
const [chromium, folder, page, homework, exercise, picture] = process.argv.slice(2);

const flags = ["--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update",
  "--disable-sync", "--user-data-dir=" + folder, "--remote-debugging-pipe", "--window-size=1200,800"];
if (process.getuid() === 0) flags.push("--no-sandbox");
const browser = spawn(chromium, [...flags, "about:blank"], { stdio: ["ignore", "ignore", "ignore", "pipe", "pipe"] });
const waiting = new Map();
let number = 0, received = "", session;

browser.stdio[4].on("data", (data) => {
  const parts = (received + data).split("\0");
  received = parts.pop();
  for (const message of parts.map((part) => JSON.parse(part))) {
    if (!waiting.has(message.id)) continue;
    waiting.get(message.id)(message);
    waiting.delete(message.id);
  }
});

function ask(method, params = {}) {
  const id = ++number;
  browser.stdio[3].write(JSON.stringify({ id, method, params, sessionId: session }) + "\0");
  return new Promise((resolve, reject) => waiting.set(id, (m) => (m.error ? reject(new Error(method + ": " + m.error.message)) : resolve(m.result))));
}

async function value(expression) {
  const { result, exceptionDetails } = await ask("Runtime.evaluate", { expression, awaitPromise: true, returnByValue: true });
  if (exceptionDetails) throw new Error(expression + ": " + JSON.stringify(exceptionDetails));
  return result.value;
}

const screen = () => value("[...document.querySelectorAll('#screen > div')].map((row) => row.textContent).join('\\n')");

async function key(name, text) {
  await ask("Input.dispatchKeyEvent", { type: "keyDown", key: name, text });
  await ask("Input.dispatchKeyEvent", { type: "keyUp", key: name });
}

async function until(what, test) {
  let text;
  for (let i = 0; i < 1200; i++) {
    if (test((text = await screen()))) return text;
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  throw new Error(what + " is not on the screen:\n" + text + "\n" + (await value("document.getElementById('words').textContent")));
}
const shows = (text) => until(text, (all) => all.includes(text));

const paste = (text) => value(`{
  const clipboardData = new DataTransfer();
  clipboardData.setData("text", ${JSON.stringify(text)});
  document.getElementById("line").dispatchEvent(new ClipboardEvent("paste", { clipboardData, cancelable: true }));
}`);

async function open(file = page) {
  await value("document.getElementById('screen')?.replaceChildren()");
  await ask("Page.navigate", { url: "file://" + path.resolve(file) });
  await shows("LEADER");
}

async function click(selector) {
  await value(`document.querySelector("${selector}").click()`);
  while (await value("calls.web_is_busy()"));
}

async function resize(width, height) {
  await ask("Emulation.setDeviceMetricsOverride", { width, height, deviceScaleFactor: 1, mobile: width < 800 });
  await value("dispatchEvent(new Event('resize'))");
}

async function checkSizes() {
  for (const [width, height, leastPixels] of [[390, 750, 12], [750, 390, 12], [1366, 680, 14], [1920, 970, 20]]) {
    await resize(width, height);
    assert.match(await screen(), /1 CLIENT[^]*2 MEMBERS[^]*3 WATCH[^]*4 MVCC STORE/);
    assert.ok(await value(`parseFloat($("stage").style.fontSize) >= ${leastPixels} && columns <= 140`), `type at ${width}x${height}`);
    const buttons = await value("[...document.querySelectorAll('nav button')].map((b) => b.getBoundingClientRect().toJSON())");
    for (const b of buttons.filter((b) => b.width)) assert.ok(b.height >= 44 && b.right <= width && b.bottom <= height, `buttons at ${width}x${height}`);
  }
  assert.match(await value("$('legend').textContent"), /tombstone/);
}

async function checkTapOnPhone() {
  await resize(390, 750);
  const row = (await screen()).split("\n").findIndex((line) => line.includes("1 CLIENT")) + 1;
  const y = await value(`$("screen").children[${row}].getBoundingClientRect().top + 5`);
  for (const type of ["mousePressed", "mouseReleased"]) await ask("Input.dispatchMouseEvent", { type, x: 60, y, button: "left", clickCount: 1 });
  await until("CLIENT alone", (text) => text.includes("CLIENT") && !text.includes("MEMBERS"));
  await click("#close");
  await shows("MEMBERS");
}

async function checkButtons() {
  await value("engine.put('demo 1'), act(calls.web_execute)");
  for (let step = 0; step < 10; step++) await click("#next");
  const results = { put: "revision 3", get: "> get", compact: "compacted 3", kill: "S1 DOWN", wait: "S2 LEADER", restart: "S1 follower", partition: "> partition S2", heal: "> heal" };
  for (const [name, result] of Object.entries(results)) {
    await click(`[name=${name}]`);
    await shows(result);
  }
  const before = await screen();
  await open();
  assert.strictEqual(await screen(), before);
  await click("#to-lesson");
  assert.ok(await value("$('next-demo').offsetWidth"), "the next demo is offered");
  await click("#next-demo");
  await shows("Demo 2");
}

const reduceMotion = (wish) => ask("Emulation.setEmulatedMedia", { features: [{ name: "prefers-reduced-motion", value: wish }] });

async function checkMotion() {
  await reduceMotion("no-preference");
  await open();
  await value("engine.put('demo 8'), act(calls.web_execute)");
  assert.ok(await value("$('next').click(), calls.web_is_moving()"), "Next starts an animation");
  await until("its end", (text) => text.includes("step 1 of 11") && text.includes("►WATCH◄"));
  await click("#event");
  await shows("step 2 of 11");
  await click("#play");
  assert.strictEqual(await value("$('play').textContent"), "Pause");
  await shows("step 3 of 11");
  await click("#play");
  assert.strictEqual(await value("$('play').textContent"), "Play");
}

// The program's memory holds all that is packed in the file: its own data, the lesson and the demos.
async function checkHomework() {
  const inMemory = (text) => value(`new TextDecoder().decode(calls.memory.buffer).includes(${JSON.stringify(text)})`);
  const [, answer, narration] = fs.readFileSync("demos/01-write-path.scope", "utf8").match(/^#= (.*)\n# (.*)/m);
  assert.ok(await inMemory(answer), "the complete page has the answer");
  await open(homework);
  await shows("step 2 of 10");
  assert.match(await screen(), /^│? \? /m);
  for (const text of [answer, narration]) assert.ok(!(await inMemory(text)), "the homework contains: " + text);
  for (const name of ["d", "End", "Enter", "D", "Escape", " "]) await key(name);
  await shows("step 3 of 10");
  await open(exercise);
  await shows("0 commands, par 3");
  assert.ok(await inMemory("The put of blue is acknowledged."), "the exercise has its goals");
  for (const text of ["Keep the put away", "answered by one member alone"]) assert.ok(!(await inMemory(text)), "the exercise contains: " + text);
}

async function typeLine(line) {
  await ask("Input.insertText", { text: line });
  await key("Enter", "\r");
  while (await value("calls.web_is_busy()"));
}

async function checkExercise() {
  await open();
  await value("engine.put('exercise counter'), act(calls.web_execute)");
  await key(":", ":");
  for (const line of ["get /n", "put /n $((VALUE+1))", "submit"]) await typeLine(line);
  await shows("fails in 3 of 6 schedules");
  await click("#to-lesson");
  await click("#answer");
  await shows("Hint 1 of 3");
  await key("ArrowLeft");
  await key(":", ":");
  for (const line of [`txn if 'mod("/n") = "$MOD"' then 'put /n $((VALUE+1))'`, "retry if $TXN = FAILURE", "submit"]) await typeLine(line);
  await shows("Holds in all 25 schedules");
  await value("keepWork()");
  await open();
  await click("#menu");
  await shows("1 of 27 solved");
}

async function main() {
  const { targetInfos } = await ask("Target.getTargets");
  const target = targetInfos.find((t) => t.type === "page").targetId;
  session = (await ask("Target.attachToTarget", { targetId: target, flatten: true })).sessionId;
  if (process.env.TIMED) await new Promise((resolve) => setTimeout(resolve, 2000)); // the browser's own start is not the page's
  await reduceMotion("reduce");
  await open();
  const start = await screen();
  const first = await value("Number(document.documentElement.dataset.ms)");
  await key(" ", " ");
  await until("another step", (text) => text !== start);
  await key("ArrowLeft");
  await until("the start again", (text) => text === start);
  const times = await value(`(async () => {
    const times = [];
    for (let i = 0; i < 60; i++) {
      const before = performance.now();
      press(i % 12 < 6 ? " " : "ArrowLeft");
      document.getElementById("screen").getBoundingClientRect();
      times.push(performance.now() - before);
    }
    return times.sort((a, b) => a - b);
  })()`);
  await key(":", ":");
  await ask("Input.insertText", { text: "put /typed <b>&amp;" });
  await shows("put /typed <b>&amp;");
  await key("Enter", "\r");
  await until("the reply", (text) => /put \/typed/.test(text) && /OK/.test(text));
  await paste("$ etcdctl put /pasted 1\nOK\n");
  await shows("> put /pasted 1");
  await key("F4");
  await shows("error, STORED");
  await key("Escape");
  await shows("> put /pasted 1");
  await key(":", ":");
  await ask("Input.insertText", { text: "wait 604800" });
  await key("Enter", "\r");
  await value("new Promise((resolve) => setTimeout(resolve, 60))");
  await key("Escape");
  await shows("Stopped.");
  if (!(await value("!calls.web_is_busy()"))) throw new Error("ESC does not stop a long command");
  await value("keepWork()");
  await open();
  await shows("You left the demo");
  await shows("/typed");
  await value("document.getElementById('to-lesson').click()");
  await until("the lesson, behind a reload", (text) => text.includes("Demo 8") && !text.includes("/typed"));
  if (picture) fs.writeFileSync(picture, Buffer.from((await ask("Page.captureScreenshot")).data, "base64"));
  await checkTapOnPhone();
  await checkSizes();
  await checkButtons();
  await checkHomework();
  await checkExercise();
  await value("localStorage.clear()");
  await checkMotion();
  const median = times[times.length >> 1];
  console.log(`first picture ${first} ms, median step ${median.toFixed(1)} ms, ${fs.statSync(page).size} bytes`);
  // Beside other tests a browser takes several times as long, so times are judged only when asked: TIMED=1 tests/run web/browser
  if (process.env.TIMED && (first > 400 || median > 16)) throw new Error("the first picture may take 400 ms, a step 16");
}

const end = (status) => {
  browser.kill();
  process.exit(status);
};
main().then(() => end(0), (error) => { console.log(error.message); end(1); });
