// Lessons, files and hand-ins for the tests of stored work.
"use strict";
const fs = require("fs"), path = require("path"), zlib = require("zlib"), { execFileSync } = require("child_process");
const { value, download, click } = require("./chromium.js");

const solution = (name) => fs.readFileSync(`demos/exercises/solutions/${name}.scope`, "utf8").split("\n").filter((line) => /^\w/.test(line));
const storedWork = () => value("records().map((record) => record.work.branches.map((branch) => atob(branch.script)).join(''))");
const fragmentOf = (lesson) => "#session=" + zlib.gzipSync(JSON.stringify(lesson)).toString("base64url");
const branch = (script, more) => ({ parent: 0, left: 0, script: Buffer.from(script).toString("base64"), ...more });

// Opening names etcd 3.4 in the scripts of releases up to 1.0.24.
const withoutOldVersion = (work) => ({ ...work, branches: work.branches.map((branch) =>
  ({ ...branch, script: atob(branch.script).replace(/^set etcd 3\.4\n| --etcd=3\.4/gm, "") })) });

function write(name, text) {
  fs.writeFileSync(path.join(process.env.TMPDIR, name), text);
  return path.join(process.env.TMPDIR, name);
}

// The names of the exercises that pass, with these options of the grader.
async function handIn(...options) {
  await click("Hand in");
  const file = write("solutions.scope", fs.readFileSync(await download("solutions.scope")));
  const report = execFileSync(process.env.ETCDSCOPE, ["run", "--grade=csv", ...options, file], { encoding: "utf8" });
  return [...report.matchAll(/,"([\w-]+)","pass",/g)].map((match) => match[1]).sort();
}

module.exports = { solution, storedWork, fragmentOf, branch, write, handIn, withoutOldVersion };
