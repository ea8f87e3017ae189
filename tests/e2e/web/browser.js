// node browser.js PAGE HOMEWORK EXERCISE: see browser.sh.
"use strict";
const fs = require("fs"), path = require("path"), assert = require("assert");
const { ask, value, screen, words, until, shows, idle, lacks, wish, open, reload, resize, key, type, run, paste, find, mouse, click, swipe, check, CTRL, SHIFT } = require("./chromium.js");
const [page, homework, exercise] = process.argv.slice(2), plain = path.resolve("build/web/page.html");
const field = () => value("$('line').value");
const hears = (pattern) => until("to hear " + pattern, async () => pattern.test(await words()));

async function steps() {
  await open(page);
  const start = await screen(), first = await value("Number(document.documentElement.dataset.ms)");
  await key(" ");
  await shows("step 1 of");
  await key("ArrowLeft");
  await until("the start again", (text) => text === start);
  const times = await value(`Array.from({ length: 60 }, (_, i) => {
    const before = performance.now();
    press(i % 12 < 6 ? " " : "ArrowLeft");
    $("screen").getBoundingClientRect();
    return performance.now() - before;
  }).sort((a, b) => a - b)`);
  const median = times[times.length >> 1];
  console.log(`first picture ${first} ms, median step ${median.toFixed(1)} ms, ${fs.statSync(page).size} bytes`);
  // Beside other tests a browser takes several times as long, so times are judged only when asked: TIMED=1 tests/run web/browser
  if (process.env.TIMED) assert.ok(first <= 400 && median <= 16, "the first picture may take 400 ms, a step 16");
}

// The words are few, because STORY may wrap beside another pane.
async function events() {
  await open(plain);
  await run("put /a 1");
  for (const name of ["Escape", "ArrowLeft"]) await key(name);
  const captions = ["S1 receives the put", "S1, the leader, appends", "S1 writes its log", "S1 sends S2 and S3", "S2 sends S1", "S3 sends S1",
    "S1 commits entry 2", "S1 announces", "S1 applies entry 2", "The client gets"];
  for (const caption of captions) await key("ArrowDown"), await shows(caption), await hears(new RegExp(caption));
}

async function typing() {
  await open(plain);
  assert.strictEqual(await value("$('line').getAttribute('autocorrect')"), "off"); // WebKit ignores spellcheck for this
  await type("lease grant 60\n"); // its l is also a key
  await shows("etcd 3.6");
  await shows("> lease grant 60");
  await run("put /typed '<b>&amp; é'");
  await shows("<b>&amp; é");
  await key("F4");
  await shows("error, STORED");
  await key("Escape");
  for (const view of ["store", "members"]) {
    await run("show " + view);
    await shows(view === "store" ? "/typed" : "LEADER");
    await lacks("unknown view");
    await key("Escape");
  }
  await type(":defr");
  await key("Tab");
  assert.strictEqual(await field(), "defrag ");
  await key("ArrowUp");
  assert.strictEqual(await field(), "show members");
  await key("c", CTRL);
  const point = await find("MEMBERS");
  await mouse("mousePressed", point);
  for (const type of ["mouseMoved", "mouseReleased"]) await mouse(type, { x: point.x + 90, y: point.y });
  assert.ok(await value("!getSelection().isCollapsed"), "dragging selects text");
  await type("put k v\n");
  await shows("> put k v");
  await run("exercise revisions");
  await shows("type your answer");
}

async function pasting() {
  await open(plain);
  await paste("put a 1\nhelp put\nput b 2\n");
  await shows("> put b 2");
  await paste("$ etcdctl put /pasted 1\nOK\n$ etcdctl txn -i\ncompares:\nvalue(\"a\") = \"1\"\n\nsuccess requests (get, put, del):\nput c 3\n\nfailure requests (get, put, del):\n\n");
  await shows("SUCCESS");
  await paste("put d 4\nput e");
  assert.strictEqual(await field(), "put e");
  await type(" 5\n");
  await paste("put f " + "x".repeat(1000) + "\n");
  await shows("the limit is 1000");
  await run("history");
  assert.match(await screen(), /put a 1[^]*put b 2[^]*put \/pasted 1[^]*txn[^]*put d 4[^]*put e 5/);
  await lacks("put f");
  await paste("kill 1\nput d\nput g 6\nwait 3000\n"); // the page continues a long command later
  await shows("> wait 3000");
  await idle();
  await shows("`kill 1`: Error: unknown member");
  await shows("1 more error is not shown.");
  await paste(fs.readFileSync("demos/exercises/solutions/14-stale-read.scope", "utf8"));
  await shows("GOALS solved");
}

async function longCommand() {
  await open(plain);
  await type(":wait 604800\nput lost 1\n");
  await shows("Still running");
  await key("Escape");
  await shows("Stopped.");
  await lacks("put lost");
  await run("new");
  await type("wait 3000\nput first 1\nput second 2\n");
  await shows("> put second 2");
  await shows("> put first 1");
}

async function namedKeys() {
  const absent = async () => assert.doesNotMatch(await screen(), /quit|F5|F10|Ctrl-[RLZ]|previous pane/);
  await open(plain);
  await absent();
  for (const name of ["?", "PageDown", "Escape", ":", "g"]) await key(name), await absent();
  await key("Escape");
  await key("F2");
  await shows("►Course◄");
  await key("Tab");
  await shows("►How etcd works◄");
  await key("Tab", SHIFT);
  assert.strictEqual(await value("document.activeElement.textContent"), "Back");
}

async function sizes() {
  await open(page);
  await key(" ");
  for (const [width, height, leastPixels] of [[390, 750, 12], [750, 390, 12], [1366, 680, 14], [1920, 970, 20]]) {
    await resize(width, height);
    assert.match(await screen(), /CLIENT[^]*MEMBERS[^]*WATCH and[^]*MVCC STORE/);
    assert.ok(await value(`parseFloat($("stage").style.fontSize) >= ${leastPixels} && columns <= 140`), `type at ${width}x${height}`);
    const buttons = await value("[...document.querySelectorAll('nav button')].map((b) => b.getBoundingClientRect().toJSON())");
    for (const b of buttons.filter((b) => b.width)) assert.ok(b.height >= 44 && b.right <= width && b.bottom <= height, `buttons at ${width}x${height}`);
  }
  const pixels = () => value("parseFloat($('stage').style.fontSize) * devicePixelRatio"), before = await pixels();
  await resize(1536, 776, 1.25);
  assert.ok((await pixels()) > 1.2 * before, "zooming to 125% enlarges the text");
  assert.match(await value("$('legend').textContent"), /tombstone/);
}

async function buttons() {
  await open(plain);
  await run("demo 1", "goto end");
  const results = { compact: "compacted 2", kill: "S1 DOWN", wait: "S2 LEADER", restart: "S1 follower", partition: "> partition S2", heal: "> heal" };
  for (const [name, result] of Object.entries(results)) {
    await click(name);
    await shows(result);
  }
  await click("To demo");
  await click("Next lesson");
  await shows("Demo 2");
  await run("exercise counter", "get /n");
  await type("put /n $((VALUE+1))");
  await click("Submit");
  await shows("fails in 3 of 6 schedules");
  await click("To program");
  await click("Hint");
  await shows("Hint 1 of 3");
}

// Only the answers are typed.
async function firstUnitByTouch() {
  const answer = async (text) => (await ask("Input.insertText", { text }), await key("Enter"), idle());
  const goOn = async () => (await click("Next"), await shows("Next starts lesson"), click("Next"));
  async function playDemo(title) {
    await shows(title);
    while (await value("document.querySelector('[name=next-lesson]').hidden")) await click("Next");
    await goOn();
  }
  await resize(390, 664);
  await open(plain);
  await click("Demos");
  await click("Write path");
  await playDemo("Demo 1");
  await playDemo("Demo 2");
  // Taps at one place follow each other so fast here that they would count as a double tap.
  for (const [i, text] of [..."33414"].entries()) await click(i % 2 ? "Next" : "Submit"), await answer(text);
  await goOn();
  await playDemo("Demo 3");
  await click("Type");
  for (const line of ["get /password --rev=2", "compact 4"]) await answer(line);
  await reload();
  await click("Exercises");
  assert.deepStrictEqual((await screen()).match(/\w+√/g), ["1√", "2√", "e1√", "3√", "e2√"]);
  await click("Close");
  await run("demo 7", "goto end", "leave");
  await shows("WHAT IF");
  await goOn();
  await shows("Exercise 14");
}

async function touch() {
  const middle = { x: 200, y: 300 };
  await resize(390, 664);
  await open(plain);
  await click("Demos");
  await click("How etcd works");
  const top = await screen();
  await swipe(middle, 0, -250);
  await until("the menu to scroll", (text) => text !== top);
  assert.strictEqual(await value("scrollY"), 0);
  const swiped = await screen();
  await click(" more");
  await until("the next page", (text) => text !== swiped);
  await click("Close");
  await run("put /a 1", "whatif");
  const columns = await screen();
  for (let i = 0; i < 3; i++) await swipe(middle, -150, 0);
  await until("other columns", (text) => text !== columns);
  await click("Close");
  for (const pane of ["CLIENT", "STORE"]) {
    await click(pane);
    await lacks("MEMBERS");
    await click("Close");
  }
  await click("S3 log");
  await click("S3 log");
  await click("kill S3");
  await shows("DOWN");
}

async function failedPredictionOnAPhone() {
  for (const [name, width] of [["e1", 360], ["e5", 390], ["e16", 360]]) {
    await resize(width, 700);
    await open(`${plain}#demo=${name}`);
    await shows("question 1 of");
    while ((await screen()).includes("GOALS question")) await run("submit 99");
    await click("r start again");
    await shows("question 1 of");
  }
}

// Compares the rows from the title of STORY or GOALS to the prompt with those of the same screen without a notice.
async function assertNoticeHidesNothing() {
  const lessonText = async () => (await screen()).match(/^\W*(STORY|GOALS) [^]*?\n(?=S\d>)/m)[0];
  const without = await lessonText();
  await value(`act(() => notice("Your earlier work is back. Open the exercise again to start over."))`);
  await shows("! Your earlier work is back");
  assert.strictEqual(await lessonText(), without);
}

async function noticesOnAPhone() {
  await resize(390, 664);
  for (const [, name] of fs.readFileSync("src/session/interactive/course.def", "utf8").matchAll(/"([ei]?\d+)"/g)) {
    await open(`${plain}#demo=${name}`);
    await assertNoticeHidesNothing();
    if (name[0] === "e") continue;
    await key("End");
    await lacks("! Your earlier work");
    await assertNoticeHidesNothing();
  }
}

// The viewport's limit keeps an iPhone from zooming in on the prompt, and would keep Android from pinching.
async function viewportOfPhones() {
  for (const [system, isLimited] of [["iPhone; CPU iPhone OS 17_5 like Mac OS X", true], ["Linux; Android 14; Pixel 8", false]]) {
    await ask("Emulation.setUserAgentOverride", { userAgent: `Mozilla/5.0 (${system}) Mobile` });
    await open(plain);
    assert.strictEqual(await value("document.querySelector('meta[name=viewport]').content.includes('maximum-scale=1')"), isLimited);
    assert.doesNotMatch(await value("source.match(/<meta name=.viewport.*/)[0]"), /maximum-scale/, "an exported page would inherit the limit");
  }
}

async function enterWhileComposing() {
  const enter = (code) => ask("Input.dispatchKeyEvent", { type: "rawKeyDown", key: "Enter", windowsVirtualKeyCode: code });
  await resize(390, 700);
  await open(plain);
  await click("Type");
  await ask("Input.insertText", { text: "put color " });
  await ask("Input.imeSetComposition", { text: "red", selectionStart: 3, selectionEnd: 3 });
  await enter(229); // only confirms the word
  await idle();
  assert.strictEqual(await field(), "put color red");
  await enter(13);
  await shows("> put color red");
  assert.strictEqual(await field(), "");
  await ask("Input.insertText", { text: "get color" });
  assert.strictEqual(await field(), "get color");
}

async function selection() {
  await open(plain);
  await run("put name José", "watch name --rev=2");
  await shows('w1: PUT name "José"');
  for (const enabled of [false, true]) {
    await ask("Emulation.setTouchEmulationEnabled", { enabled });
    await click("S3 log");
    await shows("selected: member S3");
    await click("MEMBERS");
    await lacks("selected:");
  }
}

async function theme() {
  const paper = () => value("getComputedStyle(document.body).backgroundColor");
  await wish({ "prefers-color-scheme": "dark" });
  await open(plain);
  assert.strictEqual(await paper(), "rgb(28, 28, 28)");
  await run("theme light");
  await reload();
  assert.strictEqual(await paper(), "rgb(255, 255, 255)");
  await wish({ "prefers-color-scheme": "light" });
  await run("theme dark");
  assert.strictEqual(await paper(), "rgb(28, 28, 28)");
  await run("theme auto");
  assert.strictEqual(await paper(), "rgb(255, 255, 255)");
}

async function liveRegion() {
  await open(page);
  const answer = fs.readFileSync("demos/08-leader-crash.scope", "utf8").match(/^#= (\S+ \S+ \S+)/m)[1];
  await key("=");
  await until("to hear " + answer, async () => (await words()).includes(answer));
  for (const [name, pattern] of [["F2", /Write path/], ["ArrowDown", /^> /m], ["?", /the selection/]]) await key(name), await hears(pattern);
  await key("Escape");
  await run("help put");
  await hears(/--prev-kv/);
  await run("put /a 1", "whatif");
  await hears(/error, STORED/);
}

// In two columns a row of the screen has parts of two panes.
async function liveRegionOfWideWindow() {
  await resize(1920, 950);
  await open(plain);
  await run("demo 1", "goto 2");
  await key("Escape");
  await key("=");
  await hears(/^Not yet\. If that one disk fails, the write is gone\.$/);
  await run("exercise 14");
  await key("=");
  await hears(/^note: Hint 1 of 2: Keep the put away/);
}

async function motion() {
  await wish({ "prefers-reduced-motion": "no-preference" });
  await open(page);
  await wish({ "prefers-reduced-motion": "reduce" }); // for later pages
  assert.ok(await value("document.querySelector('[name=next]').click(), calls.web_is_moving()"), "Next starts an animation");
  await until("its end", (text) => text.includes("step 1 of 12") && text.includes("►WATCH◄"));
  await click("Event");
  await shows("step 2 of 12");
  await type("+++");
  await click("Play");
  await shows("step 3 of 12");
  await click("Pause");
  await find("Play");
}

// The program's memory holds all that is packed in the file: its own data, the lesson and the demos.
async function withoutAnswers() {
  const inMemory = (text) => value(`new TextDecoder().decode(calls.memory.buffer).includes(${JSON.stringify(text)})`);
  const [, answer, narration] = fs.readFileSync("demos/01-write-path.scope", "utf8").match(/^#= (.*)\n# (.*)/m);
  await open(page);
  assert.ok(await inMemory(answer), "the complete page has the answer");
  await open(homework);
  await shows("step 0 of 10");
  assert.match(await screen(), /^│? \? /m);
  for (const text of [answer, narration]) assert.ok(!(await inMemory(text)), "the homework contains: " + text);
  for (const name of ["d", "End", "Enter", "D", "Escape", " "]) await key(name);
  await shows("step 1 of 10");
  await open(exercise);
  await shows("0 commands, par 3");
  assert.ok(await inMemory("The put of blue is acknowledged."), "the exercise has its goals");
  for (const text of ["Keep the put away", "answered by one member alone"]) assert.ok(!(await inMemory(text)), "the exercise contains: " + text);
}

// The page has another C library.  The counts are those of GNU grep 3.8.
async function grep() {
  await open(plain);
  await run("put /a/ -", "put b aab");
  for (const [filter, count] of [["'\\<'", 3], ["'\\>/$'", 1], ["'^\\<'", 2], ["'^a\\{,1\\}b'", 1], ["-E '^a{,2}b'", 2]]) {
    await run(`get / z | grep -c ${filter}`);
    await hears(new RegExp(`^${count}$`, "m"));
  }
  await run("get b | grep '\\d'");
  await shows("unsupported escape");
}

check(steps, events, grep, typing, pasting, longCommand, namedKeys, sizes, buttons, firstUnitByTouch, touch, failedPredictionOnAPhone, noticesOnAPhone, viewportOfPhones,
  enterWhileComposing, selection, theme, liveRegion, liveRegionOfWideWindow, motion, withoutAnswers);
