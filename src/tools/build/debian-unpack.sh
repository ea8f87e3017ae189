#!/bin/sh
# debian-unpack.sh PACKAGE DIRECTORY: unpacks a package from this system's apt sources, without its dependencies.
# Nothing is installed, and root is not needed.  If DIRECTORY exists, it does nothing.
set -eu
[ $# = 2 ] || { sed -n '2s/^# //p' "$0" >&2 && exit 2; }
[ ! -d "$2" ] || exit 0
[ "${INSTALL_DEPS-}" != no ] || { echo "$1 is missing, and INSTALL_DEPS=no forbids downloading it" >&2 && exit 1; }
mkdir -p "$2.$$/lists/partial"
work=$(cd "$2.$$" && pwd)
trap 'rm -rf "$work"' EXIT

apt() { (cd "$work" && apt-get -qq -o APT::Sandbox::User="$(id -un)" "$@") >"$work/log" 2>&1; }
with_own_lists() { apt -o Dir::State::Lists="$work/lists" -o Dir::Cache="$work" -o Acquire::Languages=none "$@"; }

# The system's lists of packages may be missing or out of date.
if ! apt download "$1" && ! { with_own_lists update && with_own_lists download "$1"; }; then
	echo "cannot download $1: $(tail -n 1 "$work/log")" >&2
	exit 1
fi
dpkg-deb -x "$work"/*.deb "$work/files"
[ -d "$2" ] || mv "$work/files" "$2"
