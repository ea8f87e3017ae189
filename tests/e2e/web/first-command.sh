#!/bin/sh
# The text for screen readers has the result or the error of a command that leaves a script.
. tests/e2e/web/page.inc
need_browser
exec node tests/e2e/web/first-command.js "$PWD/build/web/page.html"
