// node reloaded-screens.js PROGRAM.wasm [COUNT]: see reloaded-screens.sh.  The program runs without a browser.
"use strict";
const fs = require("fs"), assert = require("assert"), crypto = require("crypto");
const { startEngine, runsOf } = require("../../../src/modes/web/engine.js");
const [program, count = 40] = process.argv.slice(2), wasm = fs.readFileSync(program), seed = process.env.TEST_SEED ?? "0";

const LESSON = "# Lesson\nV=lesson\nput setup 1\n#? A?\n#= Yes.\nput a $V\n#? B?\nput b 1\nput c 1\n#? C?\ndel a\n";
const LINES = ["put k {}", "put {} $V", "del k", "V={}", "export ETCDCTL_ENDPOINTS=S2", "unset V", "undo", "undo", "back", "goto 1", "goto 2", "goto end",
  "lesson", "branch main", "branch b", "whatif --open=1,1", "whatif --open=1,1 put k {}"];

function randomLines(session) {
  const below = (n, i) => crypto.createHash("sha256").update(`${seed} ${session} ${i}`).digest().readUInt32BE() % n;
  const lines = Array.from({ length: 10 }, (_, i) => LINES[below(LINES.length, i)].replace("{}", "n" + i));
  return session % 2 ? ["demo lesson.scope", ...lines] : ["put first 1", ...lines];
}

async function newPage() {
  const engine = await startEngine(wasm, (text) => process.stderr.write(text)), { calls, put, get } = engine;
  const call = (name, text) => (put(text), calls[name](0));
  call("web_add_file", "lesson.scope\0" + LESSON);
  calls.web_begin();

  function type(line) {
    call("web_paste", line + "\n");
    while (calls.web_is_busy()) calls.web_go_on();
  }

  // Without the last line's message, and the prompt.
  function screen() {
    for (let i = 0; i < 3; i++) call("web_press", "close");
    call("web_notice", "");
    const columns = 120, rows = 40, cells = engine.cellsOf(columns, rows);
    return Array.from({ length: rows }, (_, y) => runsOf(cells, y, columns).map((run) => run.text).join("").trimEnd()).join("\n");
  }

  // A command that shows the variables.
  const probe = () => (type("put probe x$V"), screen().match(/> put.* probe .*/)[0]);
  const store = () => ({ work: get(calls.web_lesson(1)), variables: get(calls.web_variables()) });

  function restore({ work, variables }) {
    assert.ok(call("web_open_lesson", work), get(calls.web_error()));
    call("web_restore_variables", variables);
  }
  return { type, screen, probe, store, restore };
}

async function check(lines) {
  const before = await newPage(), after = await newPage();
  lines.forEach(before.type);
  if (before.screen().includes("(not run)")) before.type("put last 1"); // a rejected line is no part of the session
  after.restore(before.store());
  assert.strictEqual(after.screen(), before.screen());
  assert.strictEqual(after.probe(), before.probe());
}

(async () => {
  for (let session = 0; session < count; session++)
    await check(randomLines(session)).catch((error) => {
      console.log(`TEST_SEED=${seed}, after ${randomLines(session).join(", ")}:\n${error.message}`);
      process.exitCode = 1;
    });
})();
