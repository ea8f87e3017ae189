#!/bin/sh
# usage: has-users-demos.sh DIRECTORY
#
# Succeeds if DIRECTORY/demos exists and is where a user keeps demos.  Any .local/share counts, because make may run with another
# HOME or XDG_DATA_HOME than the program, as it does under sudo.
[ -d "$1/demos" ] || exit 1
for base in "${XDG_DATA_HOME-}" "${HOME-}/.local/share"; do
	# shellcheck disable=SC3013 # -ef is in POSIX since 2024, and every sh has it
	[ "$1/demos" -ef "$base/etcdscope/demos" ] && exit 0
done
case $(CDPATH='' cd "$1" && pwd) in
*/.local/share/etcdscope) exit 0 ;;
*) exit 1 ;;
esac
