// Puts the page together: node build.js PROGRAM.wasm UNPACKER.wasm NOTICES VERSION DEMO... prints it.
"use strict";
const fs = require("fs"), path = require("path"), zlib = require("zlib"), crypto = require("crypto"), { execFileSync } = require("child_process");
const read = (name) => fs.readFileSync(path.join(__dirname, name), "utf8");

// The digits are the characters from ! to ~, but for the < that could end the element.  Two of them hold 13 bits, and a 14th where that
// number stays below 93 * 93 = 8192 + 457.
function base93(bytes) {
  const digit = (n) => String.fromCharCode(n + (n < 27 ? 33 : 34));
  let text = "", bits = 0, count = 0;
  for (const byte of [...bytes, 0, 0]) {
    bits |= byte << count;
    if ((count += 8) < 14) continue;
    const width = (bits & 8191) < 457 ? 14 : 13, pair = bits & ((1 << width) - 1);
    text += digit(Math.floor(pair / 93)) + digit(pair % 93);
    bits >>= width;
    count -= width;
  }
  return text;
}

// Where the section with the functions' code begins and ends.
function codeSection(wasm) {
  for (let at = 8; ; ) {
    const id = wasm[at++];
    let size = 0, shift = 0;
    do size |= (wasm[at] & 127) << (7 * shift++); while (wasm[at++] > 127);
    if (id === 10) return [at, at + size];
    at += size;
  }
}

// The layout that unpack/unpack.c explains and undoes.
function setNumbersApart(wasm) {
  const [from, to] = codeSection(wasm), locals = [], labels = [], addresses = [], rest = [];
  let at = from;
  while (at < to) {
    const opcode = wasm[at++], memory = opcode >= 0x28 && opcode <= 0x3e;
    rest.push(opcode);
    if (opcode >= 0x20 && opcode <= 0x22) locals.push(wasm[at++]);
    if (opcode === 0x0c || opcode === 0x0d) labels.push(wasm[at++]);
    if (memory) rest.push(wasm[at++]);
    if (opcode === 0x41 && wasm[at] > 127 && wasm[at + 1] > 127) {
      rest.push(128, 128);
      addresses.push(wasm[at + 2], wasm[at + 1], wasm[at]);
      if (wasm[(at += 3) - 1] < 128) continue;
    }
    if (memory || opcode === 0x10 || opcode === 0x41 || opcode === 0x42) do rest.push(wasm[at]); while (wasm[at++] > 127);
  }
  const head = new Uint8Array(Uint32Array.of(from, at, locals.length, labels.length, addresses.length).buffer);
  return Buffer.concat([head, wasm.subarray(0, from), locals, labels, addresses, rest, wasm.subarray(at)].map((part) => Buffer.from(part)));
}

const withoutComments = (text) => text.replace(/^ *(\/\/.*\n|\n)?/gm, "");

// The text of an HTML comment.  That must precede the script, which copies the page as far as it is parsed (screen.js).
function licences(noticesFile) {
  const text = [read("../../../NOTICE"), read("../../../LICENSE"), fs.readFileSync(noticesFile, "utf8")].join("\n");
  if (/--!?>/.test(text)) throw new Error(`NOTICE, LICENSE or ${noticesFile} contains "-->", which would end the page's comment`);
  return text;
}

// A demo runs again in the page, so its recorded lines are left out.
const demos = process.argv.slice(6).map((file) => [path.basename(file), fs.readFileSync(file, "utf8").replace(/^[|~].*\n/gm, "")]);

const [program, unpacker] = process.argv.slice(2, 4).map((file) => fs.readFileSync(file));
const script = "\n" + withoutComments(["engine", "storage", "screen", "work", "links", "input", "page"].map((name) => read(name + ".js")).join(""));
const parts = {
  hash: "sha256-" + crypto.createHash("sha256").update(script).digest("base64"),
  version: process.argv[5],
  licences: licences(process.argv[4]),
  style: read("style.css"),
  unpacker: zlib.gzipSync(unpacker, { level: 9 }).toString("base64"),
  demos: zlib.gzipSync(JSON.stringify(demos), { level: 9 }).toString("base64"),
  size: program.length,
  program: base93(execFileSync("xz", ["--format=lzma", "--lzma1=preset=9e,dict=4MiB,lc=4,pb=0,nice=128"], { input: setNumbersApart(program), maxBuffer: Infinity })),
  script: script.slice(1),
};
process.stdout.write(read("page.html").replace(/@(\w+)@/g, (mark, name) => parts[name]));
