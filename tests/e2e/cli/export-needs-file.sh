# A page cannot read a snapshot, so `export` must not write one that would fail to open.
. tests/e2e/cli/expect.inc
cp tests/fixtures/plain.db "$work"
cd "$work" || exit 1
printf '%s\n' 'new --from plain.db' '#? Stored?' 'put a 1' >lesson.scope

for lines in 'new --from=plain.db;export p.html' 'new --from=plain.db;new;put a 1;export p.html' \
	'demo lesson.scope;export p.html --no-answers' 'demo lesson.scope;new;export p.html' \
	'new \;--from=plain.db;export p.html'; do
	printf '%s\n' "$lines" | tr ';' '\n' | "$ETCDSCOPE" repl >out 2>err
	is "status of $lines" $? 2
	has err 'a page cannot read the file of `new --from`'
	[ ! -e p.html ] || complain "$lines wrote the page"
done

printf '%s\n' 'demo lesson.scope' 'export sheet.html --worksheet' | "$ETCDSCOPE" repl >out 2>err
has sheet.html 'Stored?'
printf '%s\n' 'put k "new --from=plain.db"' 'get k --from-key' 'export p.html' | "$ETCDSCOPE" repl >out 2>err
is 'errors about other uses of the text' "$(grep -c 'new --from' err)" 0
finish
