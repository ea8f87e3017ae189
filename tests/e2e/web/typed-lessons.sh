# Lessons are typed in the page, with slips, and a student steps through each export and link.  Also the buttons over a text.
. tests/e2e/web/page.inc
need_page
exec node tests/e2e/web/typed-lessons.js "$program"
