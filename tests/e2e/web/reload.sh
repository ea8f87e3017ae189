# In a browser, a reload restores the session as it was, unless the page's lesson has been corrected.
. tests/e2e/web/page.inc
need_browser
exec node tests/e2e/web/reload.js "$PWD/build/web/page.html"
