# A link of release ff96ca87 opens.  It holds the session that the release's `export` wrote, packed as its "Copy link" packs it.
. tests/e2e/web/page.inc
need_browser
exec node - <<'END'
const { open, shows, check } = require("./tests/e2e/web/chromium.js");
const fragment = require("fs").readFileSync("tests/golden/released/ff96ca87/link.txt", "utf8").trim();

check(async function releasedLink() {
  await open(process.cwd() + "/build/web/page.html" + fragment);
  await shows("> put /linked 'é <b>'");
});
END
