# A teacher's own demo: opening it, steps without a question, the worksheet and its key.
. tests/e2e/cli/expect.inc
cd "$work" || exit 1

in_demo() # demo, lines to type; leaves the output in out
{
	printf '%b\n' "$2" | "$ETCDSCOPE" demo "$1" >out 2>&1
}

count() # file, text
{
	grep -cF -e "$2" "$1"
}

cat >mine.scope <<'END'
# An introduction.
#?
# Some context.
put /a first
#? Is <script> & the old value gone?
#= SOLUTION
# SPOILER
put /a second
#?
get /a --rev=2
END

in_demo mine.scope branch
has out 'step 0 of 3'
in_demo 1 'demo mine.scope\ngoto 2\nbranch'
has out 'step 2 of 3'
try demo absent.scope
has err 'absent.scope: the script cannot be read'
cp mine.scope 2
in_demo 2 ''
has out 'Demo 2'
echo 'save written.scope' >writes.scope
try demo writes.scope
is 'status of a demo that writes a file' "$status" 2

in_demo mine.scope 'goto 1\nexport sheet.html --worksheet\nexport key.html --answer-key\nbranch'
has out 'step 1 of 3'
for file in sheet.html key.html; do
	has $file '1. Is &lt;script&gt; &amp; the old value gone?'
	has $file 'Some context.'
	has $file '>first</text>'
done
has sheet.html 'An introduction.'
for secret in SOLUTION SPOILER '>second</text>'; do
	has key.html "$secret"
	is "$secret on the worksheet" "$(count sheet.html "$secret")" 0
done

printf '%s\n' '#? First?' 'say "SPOILER; one"' 'put a 1' '#? Second?' 'say ""' \
	'get a; say SPOILER "two" of three' 'say "a\\b\nc"' >said.scope
in_demo said.scope 'export said.html --worksheet\nexport said-key.html --answer-key'
is 'the text of say on the worksheet' "$(count said.html SPOILER)" 0
is 'the text of say in the key' "$(count said-key.html SPOILER)" 2
has said-key.html '>SPOILER; one<'
has said-key.html 'SPOILER "two" of three'
has said-key.html 'a\b c'
rm said.html said-key.html

story() # script, step
{
	printf '%s\n' "demo $1" "goto $2" 'show story' | "$ETCDSCOPE" repl | sed 's/^ *//; /^$/d'
}

printf '%s\n' 'say Welcome.' '#? First?' '# Before.' 'put a 1 && say "One; two."' 'get a || say Skipped.' \
	'#?' 'ask Why?' >told.scope
is 'say in a set-up' "$(story told.scope 0)" 'Welcome.
? First?'
is 'say in a step' "$(story told.scope 1)" 'Before.
One; two.'
is 'ask in a step' "$(story told.scope 2)" '? Why?'
printf '%s\n' 'put a 1' 'say Stored.' >unasked.scope
is 'say in a script without questions' "$(story unasked.scope 2)" 'Stored.'

in_demo mine.scope 'export sheet.txt --worksheet\nexport both.html --worksheet --answer-key\nnew\nexport left.html --worksheet'
has out 'ends in .html'
has out 'expected `export'
has out 'branch main'
is 'documents' "$(echo *.html)" 'key.html sheet.html'

in_demo mine.scope 'goto end\n#? A typed question?\nput typed 1\nexport more.html --worksheet'
has more.html 'A typed question?'
has more.html 'put typed 1'
in_demo mine.scope 'goto 1\n#? A typed question?\nput typed 1\nexport detour.html --worksheet'
has out 'To include your commands, type `save FILE`, then `demo FILE`'

# A lesson that is typed in free play gives the handouts of its saved script.
for first in '# Locks' 'say Two clients want m.' '#? At once?' 'new --members=5' 'demo 1\nnew'; do
	rm -f typed.scope typed*.html
	printf '%b\n' "$first" 'put a 1' 'lock m &' '#? Who is next?' '#= Nobody.' 'interrupt r2' \
		'export typed.html --answer-key' 'save typed.scope' 'demo typed.scope' 'export typed-saved.html --answer-key' |
		"$ETCDSCOPE" repl >out 2>&1
	has typed.html 'Nobody.'
	cmp -s typed.html typed-saved.html || complain "after $first, the typed lesson has another key than the saved one"
done
printf '%s\n' 'put a 1' 'export none.html --worksheet' | "$ETCDSCOPE" repl >out 2>&1
has out '--worksheet needs questions'

in_demo 1 'goto 4\nkill S1\nshare'
is 'stepping off before a piped command' "$(count out 'stepping off')" 0
finish
