// Puts the page together: node build.js PROGRAM.wasm UNPACKER.wasm VERSION prints it.
"use strict";
const fs = require("fs"), path = require("path"), zlib = require("zlib"), crypto = require("crypto"), { execFileSync } = require("child_process");
const read = (name) => fs.readFileSync(path.join(__dirname, name), "utf8");

// Thirteen bits are two digits of base 91: the characters from # to ~, but for the < that could end the element.
function base91(bytes) {
  const digit = (n) => String.fromCharCode(n + (n < 25 ? 35 : 36));
  let text = "", bits = 0, count = 0;
  for (const byte of [...bytes, 0, 0]) {
    bits |= byte << count;
    if ((count += 8) < 13) continue;
    text += digit(Math.floor((bits & 8191) / 91)) + digit((bits & 8191) % 91);
    bits >>= 13;
    count -= 13;
  }
  return text;
}

const withoutComments = (text) => text.replace(/^ *(\/\/.*\n|\n)?/gm, "");

const [program, unpacker] = process.argv.slice(2, 4).map((file) => fs.readFileSync(file));
const script = "\n" + withoutComments(read("engine.js") + read("page.js"));
const parts = {
  hash: "sha256-" + crypto.createHash("sha256").update(script).digest("base64"),
  version: process.argv[4],
  style: read("style.css"),
  unpacker: zlib.gzipSync(unpacker, { level: 9 }).toString("base64"),
  size: program.length,
  program: base91(execFileSync("xz", ["--format=lzma", "--lzma1=preset=9e,dict=4MiB,lc=4,pb=0,nice=128"], { input: program })),
  script: script.slice(1),
};
process.stdout.write(read("page.html").replace(/@(\w+)@/g, (mark, name) => parts[name]));
