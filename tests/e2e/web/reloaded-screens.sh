# After a random session with undo, detours and runs of whatif, a reload gives the same screen and variables.
. tests/e2e/web/page.inc
need_page
exec node tests/e2e/web/reloaded-screens.js "$program"
