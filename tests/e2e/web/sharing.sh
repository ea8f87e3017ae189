# In a browser: what students and the readers of a link get, and what a reload or a button must not change.
. tests/e2e/web/page.inc
need_browser
exec node tests/e2e/web/sharing.js "$PWD/build/web/page.html"
