# The storage and the links that the page of release c1e30246 wrote open whole, at the same position.
. tests/e2e/web/page.inc
need_browser
exec node tests/e2e/web/released-storage.js "$PWD/build/web/page.html"
