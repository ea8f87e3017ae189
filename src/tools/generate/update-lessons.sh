#!/bin/sh
# Usage: update-lessons.sh PROGRAM FILE...
# Rewrites the output in lessons.  `run --update` would also add two lines.  With its release line, what users
# add to their copies would count as text of an earlier release.  With its `set etcd`, the page would no
# longer find the work that students have stored for the lesson.
set -eu
program=$1
shift
for file; do
	"$program" run --verify=all "$file" >/dev/null && continue
	text=$("$program" run --transcript "$file")
	printf '%s\n' "$text" >"$file"
done
