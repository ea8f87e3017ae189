# What the tests of the page need; they skip with a line where it is missing.  `make check` has built it, where emcc is.
program=build/web/etcdscope.wasm
need_page()
{
	[ -e build/web/page.html ] || { echo 'make web has not built the page (it needs emcc, LLVM 22 and Node.js 26)' && exit 77; }
}

need_browser()
{
	need_page
	# The headless shell is several times as fast, because it makes no window for each test.
	CHROMIUM=$(command -v chromium-headless-shell || command -v chromium || command -v chromium-browser) ||
		{ echo 'chromium is not installed' && exit 77; }
	export CHROMIUM
}
