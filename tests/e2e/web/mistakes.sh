# In a browser, a student who makes a mistake finds the way back.
. tests/e2e/web/page.inc
need_browser
exec node tests/e2e/web/mistakes.js "$PWD/build/web/page.html"
