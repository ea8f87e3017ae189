# Random sessions that the page of 1.0.20 stored open with all their commands: see released-sessions.js.
. tests/e2e/web/page.inc
need_page
exec node tests/e2e/web/released-sessions.js check "$program" tests/golden/released/744d4d2b/page-sessions.json
