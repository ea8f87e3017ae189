#!/bin/sh
# Prints the README's picture as an animated SVG of the start page's script.  The user's settings are not read.
#
# usage: readme-picture.sh PROGRAM
set -eu
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
case $1 in /*) program=$1 ;; *) program=$PWD/$1 ;; esac
sed -n 's/^"\(.*\)\\n"$/\1/p' "$(dirname "$0")/../../tui/screen/opening_script.def" >"$dir/overview.scope"
cd "$dir"
printf '%s\n' 'goto 3' 'export screen.svg --animate --size=100x34' |
	env -i HOME="$dir" LC_ALL=C.UTF-8 "$program" overview.scope >/dev/null

# The loop begins at the finished write, since a preview shows only the first moment.  That is the second
# picture that stays for a second or more.
start=$(sed -n 's/.*keyTimes="\([^"]*\)".* dur="\([0-9]*\)ms".*/\2;\1/p' screen.svg |
	LC_ALL=C awk -F';' '{ for (i = 2; i <= NF; i++) printf "%d\n", $1 * $i + 1 }' | sort -nu |
	awk '$1 - before >= 1000 && ++stills == 2 { print before } { before = $1 }')
sed "s/<animate /&begin=\"-${start}ms\" /g" screen.svg
