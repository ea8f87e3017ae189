# What bash offers behind `etcdscope` is what the program takes: every value of an option, every demo and theme.
set -u
command -v bash >/dev/null || { echo 'bash is not installed' && exit 77; }
completion() { "${ETCDSCOPE%/*}/completion" "$1" $(ls demos | sed -n 's/\.scope$//p'); }
completion bash >"$TMPDIR/bash" || exit 1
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
is 'the course' "$(offer 'demo cou')" course
is 'a part' "$(offer --col)" --color=
is 'a part of a value' "$(offer --color=t)" true
is 'options of sim' "$(offer 'sim --fa')" --faults=
is 'faults of sim' "$(offer 'sim --faults=pa')" 'partition pause'
is 'a long option of serve' "$(offer '--members 5 serve --auth')" --auth-token-ttl=
is 'levels of connect' "$(offer 'connect --allow=')" 'write admin'
is 'formats of ctl' "$(offer 'ctl --write-out=')" 'simple json'

# Each mode accepts exactly the options that are offered for it.  The empty value or the operands keep the mode from starting.
modes=$(printf '%s\n' '' 'run --endpoints=x' $(offer ''))
echo "$modes" | while read -r mode; do offer "$mode --"; done | tr -d = | tr ' ' '\n' | sort -u >"$TMPDIR/options"
[ "$(wc -l <"$TMPDIR/options")" -gt 40 ] || { echo 'too few options are offered' && exit 1; }
echo "$modes" | while read -r mode; do
	offered=" $(offer "$mode --" | tr -d =) "
	while read -r option; do
		# shellcheck disable=SC2086
		said=$("$ETCDSCOPE" "$option=" $mode /missing /missing 2>&1 </dev/null)
		case $offered in *" $option "*) is_offered=yes ;; *) is_offered=no ;; esac
		case $said in *'is not an option of'* | *'unknown option'*) is_accepted=no ;; *) is_accepted=yes ;; esac
		is "$mode $option is offered" $is_offered $is_accepted
	done <"$TMPDIR/options"
done || exit 1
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
command -v zsh >/dev/null || { echo 'skip: zsh is not installed' && exit 0; }
completion zsh >"$TMPDIR/zsh" && zsh -n "$TMPDIR/zsh"
