# The site's index leads through the course, and shows what the browser has done.
. tests/e2e/web/page.inc
need_browser
command -v mandoc >/dev/null || { echo 'mandoc is not installed' && exit 77; }
sh src/modes/web/site.sh "$ETCDSCOPE" build/web/page.html "$TMPDIR/site" >/dev/null || exit 1
exec node tests/e2e/web/site.js "$TMPDIR/site"
