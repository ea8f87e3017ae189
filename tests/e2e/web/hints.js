// node hints.js PROGRAM.wasm: see hints.sh.
"use strict";
const fs = require("fs"), assert = require("assert"), { execFileSync } = require("child_process");
const { startEngine } = require("../../../src/modes/web/engine.js");
const program = fs.readFileSync(process.argv[2]), directory = "demos/exercises/";

const plainOutput = (name, input) => execFileSync(process.env.ETCDSCOPE, ["--plain", "demo", name], { input, encoding: "utf8" });

async function check(file) {
  const text = fs.readFileSync(directory + file, "utf8"), name = "e" + parseInt(file, 10), hints = text.match(/^#! hint /gm)?.length ?? 0;
  const engine = await startEngine(program, (words) => process.stderr.write(words)), { calls } = engine;
  const callWith = (argument, call) => (engine.put(argument), call());
  const listen = () => (engine.cellsOf(80, 24), engine.get(calls.web_words()));
  callWith(file + "\0" + text, calls.web_add_demo);
  calls.web_begin();
  assert.ok(callWith(name, calls.web_open_demo), name);
  listen();
  const presses = 2 * (hints + 1), heard = [];
  for (let i = 0; i < presses; i++) callWith("answer", calls.web_press), heard.push(listen());
  if (!hints) return assert.deepStrictEqual([...new Set(heard)], ["This prediction has no hints.\n"], name);
  const printed = plainOutput(name, "hint\n".repeat(presses)).slice(plainOutput(name, "").length);
  assert.strictEqual(heard.join(""), printed, name);
  assert.match(heard[hints + 1], /Hint 1 of/, name);
}

(async () => {
  const files = fs.readdirSync(directory).filter((file) => file.endsWith(".scope"));
  assert.ok(files.length);
  for (const file of files) await check(file);
})();
