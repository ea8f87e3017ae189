# `export FILE.html` makes a page that a browser opens from the disk: it steps, goes back, takes a command, stops a long one and finds its work again.
. tests/e2e/web/page.inc
need_page
chromium=$(command -v chromium || command -v chromium-browser) || { echo 'chromium is not installed' && exit 77; }
page=$TMPDIR/lesson.html
printf 'export %s\n' "$page" | "$ETCDSCOPE" --plain demo 8 >"$TMPDIR/out" 2>&1
[ -s "$page" ] || { cat "$TMPDIR/out" && exit 1; }
size=$(wc -c <"$page")
[ "$size" -le 1100000 ] || { echo "the page has $size bytes: 1100000 are the most" && exit 1; }
homework=$TMPDIR/homework.html
printf 'goto 2\nexport %s --no-answers\n' "$homework" | "$ETCDSCOPE" --plain demo 1 >/dev/null
exercise=$TMPDIR/exercise.html
printf 'partition S3\nexport %s --no-answers\n' "$exercise" | "$ETCDSCOPE" --plain demo e14 >/dev/null
mkdir -p "$TMPDIR/browser"
exec node tests/e2e/web/browser.js "$chromium" "$TMPDIR/browser" "$page" "$homework" "$exercise"
