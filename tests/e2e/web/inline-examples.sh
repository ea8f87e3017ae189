# The quick suites run before the page is built, and then skip the manual's example of exporting one.
. tests/e2e/web/page.inc
need_page
exec sh tests/e2e/docs/inline-examples.sh
