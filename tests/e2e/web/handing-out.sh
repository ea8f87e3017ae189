# An exported exercise has no typed or restored attempt, but keeps the commands of a loaded file.
set -eu
. tests/e2e/web/page.inc
need_page
on_terminal=$PWD/tests/e2e/cli/on-terminal
cd "$TMPDIR"
export XDG_STATE_HOME="$PWD" XDG_DATA_HOME="$PWD" XDG_CONFIG_HOME="$PWD"

printf '%s\n' '# Mine' '#! exercise mine safe' '#? Put a and b.' '#! allow put' '#! goal b is put.' '#!   probe get b -> b 1' '#! hint First' >mine.scope
printf '%s\n' 'exercise stale-read' 'partition S3' 'put /color blue' >worked.scope

# Prints the scripts of hw.html's branches on one line, and then its exercise.
scripts()
{
	python3 -c 'import base64, json, re
lesson = json.loads(re.search(r" id=\"lesson\">([^<]*)", open("hw.html", encoding="utf-8").read())[1])
text = lambda part: base64.b64decode(part["script"]).decode()
print("; ".join("".join(map(text, lesson["branches"])).splitlines()))
print(text(lesson.get("exercise", {"script": ""})))'
}

# usage: expect COMMANDS NOTE LINE...
expect()
{
	commands=$1 note=$2
	shift 2
	rm -f hw.html
	printf '%s\n' "$@" quit | "$on_terminal" "$ETCDSCOPE" --plain >printed
	[ "$(scripts | sed -n 1p)" = "$commands" ] && [ "$(grep -o 'hw.html [a-z ]* attempt' printed)" = "$note" ] && return
	cat printed
	scripts
	exit 1
}

omits='hw.html omits your attempt' stale='exercise stale-read'
worked="$stale; partition S3; put /color blue"
expect 'exercise mine' '' 'demo mine.scope' 'export hw.html'
expect 'exercise mine' "$omits" 'demo mine.scope' 'put a secret' 'goto start' 'export hw.html'
grep -q 'save FILE' printed
expect 'exercise mine' "$omits" 'demo mine.scope' 'export hw.html' # the unfinished program has returned
scripts | grep -qx '#! hint First'
expect 'exercise mine' '' 'demo mine.scope' 'export hw.html --no-answers'
expect 'exercise counter' "$omits" 'demo e4' 'put /n 6' submit 'export hw.html'
expect 'exercise revisions' "$omits" 'demo e1' 'submit 9' 'export hw.html'
expect "$stale" "$omits" 'demo e14' 'source worked.scope' 'export hw.html'
expect "$stale" "$omits" 'demo e14' 'partition S3' 'put /color blue' 'get /color --endpoints=S3 --consistency=s' back 'export hw.html'
expect "$stale" "$omits" 'demo e14' 'kill S3' 'goto start' 'set view S2' 'export hw.html'
expect "$worked" 'hw.html contains the loaded attempt' 'demo worked.scope' 'export hw.html'
expect "$worked" "$omits" 'demo worked.scope' next 'kill S2' 'goto end' 'export hw.html'
expect "$stale" '' 'demo worked.scope' 'export hw.html --no-answers'

printf '%s\n' '#? Why?' 'put a 1; say Because.' '#?' 'say Context.' >said.scope
expect '#? Why?; put a 1; ; #? ; say Context.' '' 'demo said.scope' 'export hw.html --no-answers'

printf '%s\n' 'demo e14' 'kill S3' 'export hw.html --force' | "$ETCDSCOPE" repl >printed 2>&1
[ "$(scripts | sed -n 1p)" = "$stale" ]
printf '%s\n' 'goto start' 'export hw.html --force' | "$ETCDSCOPE" repl worked.scope >printed 2>&1
[ "$(scripts | sed -n 1p)" = "$worked" ]
