#!/bin/sh
# After a reload, the text for screen readers agrees with the title of GOALS, in every exercise.
. tests/e2e/web/page.inc
need_browser
exec node tests/e2e/web/reopened.js "$PWD/build/web/page.html"
