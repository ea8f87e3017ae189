// node pages.js PAGE...: each page must start and show a cluster.  See `dist`.
"use strict";
const { until, open, check } = require("../web/chromium.js");

check(async function everyPageShowsACluster() {
  for (const page of process.argv.slice(2)) {
    await open(page);
    await until(`a cluster in ${page}`, (screen) => /S[1-3] LEADER|S3 log/.test(screen));
  }
});
