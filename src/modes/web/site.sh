#!/bin/sh
# A folder for a course or a project's home: site.sh PROGRAM PAGE DIR
#
# It gets an index, the page with all demos, one page for each demo, and the manual. The pages of the demos share the program,
# which is in program.js; no page loads anything from outside the folder.
set -eu
program=$1 page=$2 dir=$3
command -v mandoc >/dev/null || { echo 'make site needs mandoc for the manual (Debian: mandoc)' >&2 && exit 1; }
rm -rf "$dir"
mkdir -p "$dir"
cp "$page" "$dir/etcdscope.html"

# The lines of a page that hold the program and its demos.
data='^<script type="text/plain" id='
{
	echo 'document.currentScript.outerHTML = ""'
	grep "$data" "$page" | sed -e 's/[\\"]/\\&/g' -e 's/.*/+ "&\\n"/'
} >"$dir/program.js"
for demo in demos/*.scope demos/incidents/*.scope demos/exercises/*.scope; do
	printf 'export %s/whole.html\n' "$dir" | HOME=/nonexistent "$program" --plain "$demo" >"$dir/log" 2>&1
	[ -s "$dir/whole.html" ] || { cat "$dir/log" >&2 && exit 1; }
	sed -e "/Content-Security-Policy/s/script-src /&'self' /" -e 's|'"$data"'"program".*|<script src="program.js"></script>|' \
		-e "\\|$data|d" "$dir/whole.html" >"$dir/$(basename "$demo" .scope).html"
	rm "$dir/whole.html"
done
rm "$dir/log"
cp man/screen.svg "$dir"
cat src/modes/web/storage.js src/modes/web/progress.js >"$dir/progress.js"
for manual in man/*.[1-9]; do
	mandoc -Thtml -O man=%N.%S.html "$manual" >"$dir/$(basename "$manual").html"
done

escape() { sed 's/&/\&amp;/g; s/</\&lt;/g'; }

# link ID FRAGMENT: a list item for a lesson such as 2, i1 or e4.
link() {
	case $1 in
	i*) folder=demos/incidents ;;
	e*) folder=demos/exercises ;;
	*) folder=demos ;;
	esac
	for demo in "$folder/$(printf %02d "${1#[ie]}")"-*.scope; do
		title=$(sed -n '1s/^# //p' "$demo" | escape)
		mark="data-setting=\"played-$1\""
		if [ "$folder" = demos/exercises ]; then
			title="Exercise ${1#e} - $title"
			mark=$(sed -n '2s/^#! exercise \([^ ]*\).*/data-exercise="\1"/p' "$demo")
		fi
		printf '<li %s><a href="%s.html%s">%s</a>: %s<b></b></li>\n' "$mark" "$(basename "$demo" .scope)" "$2" "${title%% - *}" "${title#* - }"
	done
}

# list FILE MACRO TAG [LETTER [FRAGMENT]]: for each line of that macro, a heading and a list of links.
list() {
	sed -n "s/^$2(\"\([^\"]*\)\", \(.*\))\$/\1|\2/p" "$1" | while IFS='|' read -r heading lessons; do
		printf '<h3>%s</h3>\n<%s>\n' "$heading" "$3"
		for lesson in $(echo "$lessons" | tr -d '",'); do
			link "${4-}$lesson" "${5-}"
		done
		echo "</$3>"
	done
}

{
	cat <<-END
		<!doctype html>
		<html lang="en">
		<meta charset="utf-8">
		<meta name="viewport" content="width=device-width, initial-scale=1">
		<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src 'self'; script-src 'self'; style-src 'unsafe-inline'">
		<title>etcdscope</title>
		<style>:root { color-scheme: light dark; } body { font: 17px/1.5 system-ui, sans-serif; max-width: 40em; margin: 2em auto; padding: 0 1em; } img { width: 100%; } li b { white-space: nowrap; }</style>
		<h1>etcdscope</h1>
		<p>See what etcd does between your <code>put</code> and its <code>OK</code>: three members of etcd, simulated in the page.</p>
		<p><a href="etcdscope.html"><img src="screen.svg" alt="etcdscope's screen: a write, a leader's crash and an election"></a></p>
		<p><a href="etcdscope.html">Open a cluster</a>, or follow the course. The lists after it have every lesson, by topic.</p>
		<h2>Course</h2>
		<p id="progress"></p>
	END
	list src/session/interactive/course.def UNIT ol '' '#course'
	echo '<h2>Demos</h2>'
	list src/tui/screen/topics.def DEMOS ul
	echo '<h2>Incidents</h2>'
	list src/tui/screen/topics.def INCIDENTS ul i
	echo '<h2>Exercises</h2>'
	list src/tui/screen/topics.def EXERCISES ul e
	printf '<p>The manual:'
	for manual in man/*.[1-9]; do
		name=$(basename "$manual")
		printf ' <a href="%s.html">%s(%s)</a>' "$name" "${name%.*}" "${name##*.}"
	done
	printf '</p>\n<script src="progress.js"></script>\n</html>\n'
} >"$dir/index.html"
echo "$dir"
