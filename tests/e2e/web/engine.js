// The program in WebAssembly, without a browser.
//
// node engine.js verify PROGRAM.wasm FILE...   does each script print what is recorded in it?
// node engine.js screens PROGRAM.wasm FILE     the screens of a script, 120x40: at its start and after each step, each ended by a form feed
"use strict";
const fs = require("fs");
const { startEngine, runsOf } = require("../../../src/modes/web/engine.js");
const [mode, program, ...files] = process.argv.slice(2);
const start = () => startEngine(fs.readFileSync(program), (text) => process.stderr.write(text));

async function verify() {
  let failed = 0;
  for (const file of files) {
    const engine = await start();
    engine.put(Buffer.concat([Buffer.from(file.includes("/3.4/") ? "set etcd 3.4\n" : ""), fs.readFileSync(file)]));
    const allowsNote = file.endsWith("/get-flag-conflicts.scope"); // as in tests/run
    const difference = engine.get(engine.calls.web_run(!allowsNote)).replace(/^script:\d+: note: explanatory output differs.*\n?/, "");
    if (difference) failed++, console.log(file + " prints something else:\n" + difference);
  }
  console.log(`${files.length} scripts, ${failed} failed`);
  return failed ? 1 : 0;
}

function screenOf(engine) {
  const columns = 120, rows = 40, cells = engine.cellsOf(columns, rows);
  return Array.from({ length: rows }, (_, y) => runsOf(cells, y, columns).map((run) => run.text).join("").trimEnd() + "\n").join("");
}

async function screens() {
  const engine = await start(), text = fs.readFileSync(files[0]);
  const title = text.toString().replace(/^# (Demo \d+): (.*?) - [^]*/, "$1 $2");
  if (process.env.ETCDSCOPE_COLLECT_EVERY) engine.calls.collector_stress(1);
  for (const name of fs.readdirSync("demos/exercises").filter((name) => name.endsWith(".scope")).sort()) {
    engine.put(name + "\0" + fs.readFileSync("demos/exercises/" + name)); // the end of a demo offers one
    engine.calls.web_add_demo();
  }
  engine.calls.web_begin();
  engine.put(JSON.stringify({ format: 3, title, left: 1e9, branches: [{ script: text.toString("base64") }] }));
  if (!engine.calls.web_open_lesson(0)) throw new Error(engine.get(engine.calls.web_error()));
  for (let steps = text.toString().split("\n#?").length; steps-- > 0; ) {
    process.stdout.write(screenOf(engine) + "\f");
    engine.put(" ");
    engine.calls.web_key();
    while (engine.calls.web_is_busy()) engine.calls.web_go_on();
  }
  return 0;
}

(mode === "verify" ? verify() : screens()).then((status) => (process.exitCode = status), (error) => {
  console.log(error.stack);
  process.exitCode = 1;
});
