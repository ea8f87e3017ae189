# Random sessions that the pages of 1.0.20 and 1.0.22 stored open with all their commands: see released-sessions.js.
. tests/e2e/web/page.inc
need_page
for sessions in tests/golden/released/*/page-sessions.json; do
	node tests/e2e/web/released-sessions.js check "$program" "$sessions" || exit
done
