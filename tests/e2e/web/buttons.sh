#!/bin/sh
# On a phone, the page's buttons lead through demos 1 to 8, their tables and the tables' runs.
# shellcheck source=tests/e2e/web/page.inc
. tests/e2e/web/page.inc
need_browser
exec node tests/e2e/web/buttons.js "$PWD/build/web/page.html"
