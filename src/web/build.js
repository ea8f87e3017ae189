// Puts the page together: node build.js PROGRAM.wasm UNPACKER.wasm VERSION prints it.
"use strict";
const fs = require("fs"), path = require("path"), crypto = require("crypto"), { execFileSync } = require("child_process");
const read = (name) => fs.readFileSync(path.join(__dirname, name), "utf8");

// Four bytes are five digits of base 85: the characters from ( to }, but for the < that could end the element.
function base85(bytes) {
  const whole = Buffer.concat([bytes, Buffer.alloc(-bytes.length & 3)]), text = Buffer.alloc((whole.length / 4) * 5);
  for (let i = 0; i < whole.length / 4; i++)
    for (let k = 4, word = whole.readUInt32BE(4 * i); k >= 0; k--, word = Math.floor(word / 85))
      text[5 * i + k] = (word % 85) + (word % 85 < 20 ? 40 : 41);
  return text.toString("latin1");
}

const [program, unpacker] = process.argv.slice(2, 4).map((file) => fs.readFileSync(file));
const script = "\n" + read("engine.js") + read("page.js");
const parts = {
  hash: "sha256-" + crypto.createHash("sha256").update(script).digest("base64"),
  version: process.argv[4],
  style: read("style.css"),
  unpacker: unpacker.toString("base64"),
  size: program.length,
  program: base85(execFileSync("xz", ["--format=lzma", "--lzma1=preset=9e,dict=4MiB,lc=4,pb=0"], { input: program })),
  script: script.slice(1),
};
process.stdout.write(read("page.html").replace(/@(\w+)@/g, (mark, name) => parts[name]));
