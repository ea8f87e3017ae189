# In a browser, no work is lost, files and links open, and one download is graded.
. tests/e2e/web/page.inc
need_browser
printf 'goto 2\nexport %s\n' "$TMPDIR/class.html" | "$ETCDSCOPE" --plain demo 8 >/dev/null
exec node tests/e2e/web/work.js "$PWD/build/web/page.html" "$TMPDIR/class.html"
