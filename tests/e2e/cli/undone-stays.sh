#!/bin/sh
# An undone command runs again only if the user asks for it.
. tests/e2e/cli/expect.inc
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
on_terminal=$PWD/tests/e2e/cli/on-terminal
cd "$work" || exit
export XDG_STATE_HOME="$work" XDG_CONFIG_HOME="$work" TERM=xterm-256color LINES=24 COLUMNS=80 ETCDSCOPE_MOTION=off

# Undoes a del, types the keys, and prints the saved del and waits.  The mode is empty for the screen.
after_undo() # mode, keys
{
	rm -f saved.scope
	colon=:
	[ -z "$1" ] || colon=
	printf '%slease grant 5\rput k v --lease=1\rdel k\rundo\r%bsave saved.scope\rquit\r' "$colon" "$2" |
		"$on_terminal" "$ETCDSCOPE" ${1:+"$1"} >terminal
	sed -n -e 's/^wait .*/wait/p' -e '/^del /p' saved.scope
}

is SPACE "$(after_undo '' ' ')" wait
is 'next on the screen' "$(after_undo '' 'next\r')" wait
is 'ENTER with --plain' "$(after_undo --plain '\r')" wait
is 'the right arrow' "$(after_undo '' '\033OC')" 'del k'
is 'next command' "$(after_undo '' 'next command\r')" 'del k'
is 'branch main after SPACE' "$(after_undo '' ' branch main\r')" 'del k'
is 'next in repl' "$(after_undo repl 'next\r')" ''
has saved.scope 'put k v'
has terminal 'continue` runs an undone command'
is 'next with --plain' "$(after_undo --plain 'next\r')" ''
has saved.scope 'put k v'
is 'continue in repl' "$(after_undo repl 'continue\r')" 'del k'
is 'goto end after redo' "$(after_undo repl 'redo\rgoto end\r')" 'del k'
has terminal 'goto end` runs the undone commands'
finish
