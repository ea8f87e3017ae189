# An exported exercise says if it contains an attempt, and the manual's command writes one with hints and without an attempt.
set -eu
. tests/e2e/web/page.inc
need_page
on_terminal=$PWD/tests/e2e/cli/on-terminal
recipe=$(sed -n 's/\\(aq/"/g; s/^\.Dl \(echo .*export\)/\1/p' man/etcdscope-exercises.7)
cd "$TMPDIR"
export XDG_STATE_HOME="$PWD" XDG_DATA_HOME="$PWD" XDG_CONFIG_HOME="$PWD"

# usage: write_exercise HINT
write_exercise()
{
	printf '%s\n' '# Mine' '#! exercise mine safe' '#? Put a and b.' '#! allow put' '#! goal b is put.' '#!   probe get b -> b 1' "#! hint $1" >mine.scope
}

# usage: expect_warnings COUNT LINE...
expect_warnings()
{
	count=$1
	shift
	printf '%s\n' "$@" quit | "$on_terminal" "$ETCDSCOPE" --plain >printed
	grep -q 'exported a page' printed
	[ "$(grep -c 'hw.html contains your attempt: --no-answers leaves it out' printed)" = "$count" ] || { cat printed && exit 1; }
}

# Prints the exercise and the scripts in hw.html.
scripts()
{
	python3 -c 'import base64, re
for script in re.findall(r"\"script\": \"([\w+/=]+)\"", open("hw.html", encoding="utf-8").read()): print(base64.b64decode(script).decode())'
}

write_exercise First
expect_warnings 0 'demo mine.scope' 'export hw.html'
expect_warnings 1 'demo mine.scope' 'put a secret' 'goto start' 'export hw.html --force'
scripts | grep -x 'put a secret'
expect_warnings 1 'demo mine.scope' 'export hw.html --force' # the unfinished program has returned
expect_warnings 0 'demo mine.scope' 'export hw.html --force --no-answers'
expect_warnings 1 'demo e4' 'put /n 6' submit 'export hw.html --force'
expect_warnings 1 'demo e1' 'submit 9' 'export hw.html --force'
expect_warnings 0 'demo e14' 'set view S2' 'export hw.html --force'
expect_warnings 1 'demo e14' 'kill S3' 'goto start' 'set view S2' 'export hw.html --force'
expect_warnings 0 'demo 3' 'put a 1' 'export hw.html --force'
printf '%s\n' 'demo e14' 'kill S3' 'export hw.html --force' | "$ETCDSCOPE" repl >printed 2>&1
[ "$(grep -c attempt printed)" = 0 ] # a pipe gets no warning

etcdscope() { "$ETCDSCOPE" "$@"; }
for hint in First Corrected; do
	write_exercise $hint
	eval "$recipe"
	[ "$(scripts | grep -e '^#! hint' -e '^put')" = "#! hint $hint" ]
done
