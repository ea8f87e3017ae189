# A page of `export FILE.html` in a browser, from the disk: keys, the prompt, the clipboard, buttons, touch and the live region.
. tests/e2e/web/page.inc
need_browser
page=$TMPDIR/lesson.html
printf 'export %s\n' "$page" | "$ETCDSCOPE" --plain demo 8 >"$TMPDIR/out" 2>&1
[ -s "$page" ] || { cat "$TMPDIR/out" && exit 1; }
homework=$TMPDIR/homework.html
printf 'goto 2\nexport %s --no-answers\n' "$homework" | "$ETCDSCOPE" --plain demo 1 >/dev/null
exercise=$TMPDIR/exercise.html
printf 'partition S3\nexport %s --no-answers\n' "$exercise" | "$ETCDSCOPE" --plain demo e14 >/dev/null
node tests/e2e/web/browser.js "$page" "$homework" "$exercise" || exit 1
size=$(wc -c <"$page")
limit=1224000 # 2 % above the same page of 1.0.25
[ "$size" -le $limit ] || { echo "the page has $size bytes: $limit are the most" && exit 1; }
