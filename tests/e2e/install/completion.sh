# What bash offers behind `etcdscope` is what the program takes: every value of an option, every demo and theme.
set -u
command -v bash >/dev/null || { echo 'bash is not installed' && exit 77; }
sh src/tools/generate/completion.sh bash "$ETCDSCOPE" >"$TMPDIR/bash" || exit 1
cat >"$TMPDIR/offer" <<'END'
. "$TMPDIR/bash"
compopt() { :; }
COMP_LINE="etcdscope $1" COMP_POINT=${#COMP_LINE}
read -ra COMP_WORDS <<<"$COMP_LINE"
COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
[[ $COMP_LINE == *' ' ]] && COMP_CWORD=$((COMP_CWORD + 1))
_etcdscope
echo "${COMPREPLY[*]}"
END
offer() { bash "$TMPDIR/offer" "$1"; }
is() { [ "$2" = "$3" ] || { echo "$1: $2 instead of $3" && exit 1; }; }
is modes "$(offer '')" 'demo repl run open serve connect ctl sim theme why'
is 'a part' "$(offer --col)" --color=
is 'a part of a value' "$(offer --color=t)" true
is 'options of sim' "$(offer 'sim --fa')" --faults=
is 'faults of sim' "$(offer 'sim --faults=pa')" 'partition pause'
if "$ETCDSCOPE" ctl --help >/dev/null 2>&1; then
	is 'a long option of serve' "$(offer 'serve --auth')" --auth-token-ttl=
	is 'levels of connect' "$(offer 'connect --allow=')" 'write admin'
	is 'options of ctl' "$(offer 'ctl --')" '--control= --write-out= --wait='
	is 'formats of ctl' "$(offer 'ctl --write-out=')" 'simple json'
fi
is 'formats' "$(offer 'run --write-out=')" 'simple json fields table'
for option in theme color check trace write-out; do
	values=$(offer "run --$option=")
	[ -n "$values" ] || { echo "--$option: nothing is offered" && exit 1; }
	for value in $values; do
		echo 'put a 1' | "$ETCDSCOPE" run "--$option=$value" - >"$TMPDIR/out" 2>&1 || { cat "$TMPDIR/out" && exit 1; }
	done
done
for demo in $(offer 'demo '); do
	"$ETCDSCOPE" demo "$demo" </dev/null >"$TMPDIR/out" 2>&1 || { cat "$TMPDIR/out" && exit 1; }
done
for theme in $(offer 'theme --check '); do
	"$ETCDSCOPE" theme --check "$theme" >"$TMPDIR/out" 2>&1 || { cat "$TMPDIR/out" && exit 1; }
done
command -v zsh >/dev/null || exit 0
sh src/tools/generate/completion.sh zsh "$ETCDSCOPE" >"$TMPDIR/zsh" && zsh -n "$TMPDIR/zsh"
