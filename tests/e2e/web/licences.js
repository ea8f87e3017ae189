// node licences.js PAGE...: see licences.sh.
"use strict";
const fs = require("fs"), assert = require("assert"), { execFileSync } = require("child_process");
const { value, download, newTab, open, run, check } = require("./chromium.js");
const wordsOf = (file) => fs.readFileSync(file, "utf8").replace(/\s+/g, " ").trim();
const linesOf = (...command) => execFileSync(command[0], command.slice(1), { encoding: "utf8" }).trim().split("\n");

const files = ["NOTICE", "LICENSE", linesOf("em-config", "EMSCRIPTEN_ROOT")[0] + "/system/lib/libc/musl/COPYRIGHT",
  ...linesOf("sh", "-c", "cd build/web/libraries/packages && realpath cJSON*/LICENSE *yaml*/License")];
const holders = [/Emscripten authors/i, /Aaron D\. Gifford/, /Steve Reid/, /Igor Pavlov/];

function assertHasLicences(page) {
  const source = wordsOf(page);
  for (const file of files) assert.ok(source.includes(wordsOf(file)), `${page} lacks ${file}`);
  for (const holder of holders) assert.ok(holder.test(source), `${page} lacks ${holder}`);
}

async function pagesAndTheirExports() {
  for (const page of process.argv.slice(2)) {
    assertHasLicences(page);
    await newTab();
    await open(page);
    assert.doesNotMatch(await value("document.body.innerText"), /Copyright|Apache/);
    await run("export again.html");
    assertHasLicences(await download("again.html"));
  }
}

check(pagesAndTheirExports);
