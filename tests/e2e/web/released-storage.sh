# The storage and the links that the pages of releases c1e30246, 0161b7eb, 1379629d, e9591c73, b1c7320e, fd8511ee, 3de5cebe and d68e29ba wrote open whole, at the same position.
. tests/e2e/web/page.inc
need_browser
exec node tests/e2e/web/released-storage.js "$PWD/build/web/page.html"
