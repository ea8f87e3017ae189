#!/bin/sh
# In every exercise of the page, the button Hint goes twice through the hints and the task.  A screen reader gets what --plain prints.
# shellcheck source=tests/e2e/web/page.inc
. tests/e2e/web/page.inc
need_page
exec node tests/e2e/web/hints.js "$program"
