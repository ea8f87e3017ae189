#!/bin/sh
# Prints the README's picture as an animated SVG: a write and an election, without the user's settings.
#
# usage: readme-picture.sh PROGRAM
set -eu
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
env -i HOME="$dir" LC_ALL=C.UTF-8 "$1" >/dev/null <<END
put /registry/pods/default/web-1 v1
kill S1
wait 1.1
export "$dir/screen.svg" --animate --size=132x40
END
cat "$dir/screen.svg"
