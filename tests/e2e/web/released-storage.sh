# The storage and the links that the pages of earlier releases wrote open whole, at the same position.
. tests/e2e/web/page.inc
need_browser
exec node tests/e2e/web/released-storage.js "$PWD/build/web/page.html"
