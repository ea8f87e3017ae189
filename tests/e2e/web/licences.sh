#!/bin/sh
# Every page with the program has the licences in its source, and the build fails without one of them.
. tests/e2e/cli/expect.inc
. tests/e2e/web/page.inc
need_browser
command -v mandoc >/dev/null || { echo 'mandoc is not installed' && exit 77; }
sh src/modes/web/site.sh "$ETCDSCOPE" build/web/page.html "$work/site" >/dev/null || exit 1
printf 'export %s\n' "$work/demo.html" "$work/students.html --no-answers" | "$ETCDSCOPE" --plain demo 8 >"$work/out"
node tests/e2e/web/licences.js "$PWD/build/web/page.html" "$work"/demo.html "$work"/students.html \
	"$work"/site/etcdscope.html "$work"/site/01-write-path.html || complain 'a page lacks a licence'

cp -R build/web/libraries "$work"
for file in "$work"/libraries/cjson/cJSON.c "$work"/libraries/sha2.c "$work"/libraries/packages/*yaml*/License; do
	mv "$file" "$work/kept" && : >"$file"
	src/tools/package/notices.sh page "$work/libraries" >"$work/out" 2>"$work/err"
	is "the status without the notice in $file" $? 1
	has "$work/err" "is missing: expected it in $file"
	mv "$work/kept" "$file"
done
finish
