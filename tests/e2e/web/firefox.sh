# In Firefox, work is stored, files are downloaded and a link opens.
. tests/e2e/web/page.inc
need_page
FIREFOX=$(command -v firefox-esr || command -v firefox) || { echo 'firefox-esr is not installed' && exit 77; }
export FIREFOX
exec node tests/e2e/web/firefox.js "$PWD/build/web/page.html"
