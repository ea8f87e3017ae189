// Random sessions that a release's page has stored.  The pages' programs run without a browser.
//
// node released-sessions.js record PROGRAM.wasm COUNT FILE   types COUNT sessions, and writes them to FILE
// node released-sessions.js check PROGRAM.wasm FILE          opens them; $ETCDSCOPE verifies the scripts that they save
//
// Most commands have a number of their own, such as n17.  FILE has each session's stored work, and the numbers in each script that
// the session wrote with `save --all`.  The opened session must save the same ones, also after it has been stored and opened again.
"use strict";
const fs = require("fs"), path = require("path"), assert = require("assert"), { spawnSync } = require("child_process");
const { startEngine } = require("../../../src/modes/web/engine.js");
const [mode, program, ...rest] = process.argv.slice(2), file = rest.at(-1), wasm = fs.readFileSync(program);

const SCRIPTS = {
  "script.scope": "put a n901\nput b n902\nput c n903\n",
  "lesson.scope": "# Lesson\n#? A?\n#= Yes.\nput a n904\nstepping on\n#? B?\nput b n905\n#? C?\nstep command\nstepping off\n",
};
const WRITES = ["put k {}", "put {} v", "put k {} &", "get {}", "del {}", `txn if 'version("k") = "0"' then 'put k {}'`, "# {}", "ask {}", "watch {} &"];
const FAULTS = ["watch k &", "informer k", "kill leader", "kill S1", "restart S1", "partition S1", "partition S3", "heal", "move-leader S2",
  "disk S1 --delay=2s", "compact 3", "wait 3", "wait leader", "stepping on", "step", "stepping off"];
const MOVES = ["undo", "undo", "undo 2", "back", "back event 3", "next", "goto 2", "goto 2.4", "goto end", "branch main", "branch b", "branch c"];
const STARTS = ["demo script.scope", "demo lesson.scope", "source script.scope", "new", "new --members=5"];
// Release 1.0.20 accepted these.
const REJECTED_LATER = ["put {} >=1.2", "watch {} | wc -l &", "watch {} | wc -l", "put {} —anon", "del {} >log", "put {} 1&&put", 'put {} "$(date)"',
  "get {}|grep z", "set election-timeout 2000", "wait 1 2s"];
const TYPING_ERRORS = ["pit a 1", "put", "show nothing"];
const GROUPS = [[WRITES, 38], [FAULTS, 25], [MOVES, 22], [STARTS, 4], [REJECTED_LATER, 10], [TYPING_ERRORS, 1]].flatMap(([group, weight]) => Array(weight).fill(group));

function randomLines(seed) {
  let counter = 0;
  const below = (n) => require("crypto").createHash("sha256").update(`${seed} ${counter++}`).digest().readUInt32BE() % n;
  const pick = (list) => list[below(list.length)];
  const start = below(5) < 2 ? [pick(STARTS.slice(0, 2)), pick(["goto 2", "goto end"])] : [];
  return [...start, ...Array.from({ length: 8 + below(23) }, (_, i) => pick(pick(GROUPS)).replace("{}", "n" + i))];
}

async function newPage() {
  const { calls, put, get } = await startEngine(wasm, (text) => process.stderr.write(text));
  const call = (name, text) => (put(text), calls[name](0));
  for (const [name, text] of Object.entries(SCRIPTS)) call("web_add_file", name + "\0" + text);
  calls.web_begin();

  function type(line) {
    call("web_paste", line + "\n");
    while (calls.web_is_busy()) calls.web_go_on();
  }

  function saveAll() {
    const scripts = {};
    type("save --all saved.scope");
    for (let kind; (kind = get(calls.web_outbox_kind())); calls.web_outbox_next())
      if (kind === "download") scripts[get(calls.web_outbox_name())] = get(calls.web_outbox_text());
    return scripts;
  }

  const open = (work) => assert.ok(call("web_open_lesson", work), get(calls.web_error()));
  return { type, saveAll, open, work: () => get(calls.web_lesson(1)) };
}

const numbersIn = (script) => (script.replace(/^\|.*/gm, "").match(/\bn\d+/g) ?? []).join(" ");
const numbersOf = (scripts) => Object.fromEntries(Object.entries(scripts).map(([name, script]) => [name, numbersIn(script)]));

async function record(seed) {
  const page = await newPage();
  randomLines(seed).forEach(page.type);
  return { seed, work: page.work(), saved: numbersOf(page.saveAll()) };
}

function assertOpenAndVerify(scripts) {
  const cwd = fs.mkdtempSync(path.join(process.env.TMPDIR, "saved")), names = Object.keys(scripts);
  for (const name of names) fs.writeFileSync(path.join(cwd, name), scripts[name]);
  for (const [words, input] of [[["run", "--verify", ...names], ""], [["repl"], names.map((name) => `demo ${name}\ngoto end\n`).join("")]]) {
    const { status, stdout, stderr } = spawnSync(process.env.ETCDSCOPE, words, { cwd, input, encoding: "utf8" });
    assert.strictEqual(status, 0, stdout + stderr);
  }
}

async function check({ work, saved }) {
  for (let reloads = 0; reloads < 2; reloads++) {
    const page = await newPage();
    page.open(work);
    work = page.work();
    const scripts = page.saveAll();
    assert.deepStrictEqual(numbersOf(scripts), saved);
    if (!reloads) assertOpenAndVerify(scripts);
  }
}

async function recordAll() {
  const sessions = [];
  for (let seed = 0; seed < Number(rest[0]); seed++) sessions.push(await record(seed));
  fs.writeFileSync(file, JSON.stringify(sessions, null, 1) + "\n");
}

async function checkAll() {
  const sessions = JSON.parse(fs.readFileSync(file, "utf8"));
  let failed = 0;
  for (const session of sessions) await check(session).catch((error) => (failed++, console.log(`seed ${session.seed}: ${error.message}`)));
  console.log(`${sessions.length - failed} opened, ${failed} failed`);
  process.exitCode = Number(failed > 0 || !sessions.length);
}

mode === "record" ? recordAll() : checkAll();
