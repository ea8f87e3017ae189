# Every recorded script prints in WebAssembly what it prints in a terminal, but for those that read a file: a page has none.
. tests/web/page.inc
need_page
exec node tests/web/engine.js verify "$program" \
	$(grep -L -e --from= demos/*.scope demos/incidents/*.scope tests/scripts/*.scope tests/cluster/*.scope tests/incidents/*.scope tests/conformance/3.4/*.scope)
