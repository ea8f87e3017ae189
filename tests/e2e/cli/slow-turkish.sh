# In a Turkish locale, "I" is not the capital of "i".  The program and the build must give the same results there as elsewhere.
. tests/e2e/cli/expect.inc
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
[ -e /usr/share/i18n/locales/tr_TR ] || { echo "glibc's sources of locales are not installed (Debian: locales)" && exit 77; }
localedef -i tr_TR -f UTF-8 "$work/tr_TR.UTF-8" || exit 1

in_turkish() { env LOCPATH="$work" LC_ALL=tr_TR.UTF-8 "$@"; }

is_as_elsewhere() # INPUT COMMAND...: compares the output with that in the locale of the tests, and leaves it in $work/out
{
	printf '%s\n' "$1" >"$work/input"
	shift
	"$@" <"$work/input" >"$work/elsewhere" 2>&1 || complain "$* fails: $(tail -n 5 "$work/elsewhere")"
	in_turkish "$@" <"$work/input" >"$work/out" 2>&1
	diff "$work/elsewhere" "$work/out" >"$work/diff" || complain "$* differs in Turkish: $(head -n 10 "$work/diff")"
}

is 'the capital of i' "$(echo i | in_turkish sed 's/i/\U&/')" İ

# --- the program

is_as_elsewhere '' "$ETCDSCOPE" run --verify=all demos/*.scope
is_as_elsewhere 'set etcd 3.6
put ışık İZMİR
get ışık --sort-by=version
get ışık --sort-by=modify
role add r
role grant-permission r READWRITE ışık
kube on
kubectl get ConfigMaps,SERVICES' "$ETCDSCOPE" run -
has "$work/out" İZMİR
is_as_elsewhere 'stepping on
put a 1
show screen' "$ETCDSCOPE" repl
has "$work/out" ►CLIENT◄

printf '%s\n' '# A txn' '#! exercise txn predict' '#? What is the result?' "txn if 'version(\"a\") = \"1\"' then 'get a'" \
	'#! goal The result' '#!   response txn * -> $ANSWER *' >"$work/txn.scope"
is_as_elsewhere "demo $work/txn.scope
submit failure" "$ETCDSCOPE" repl
has "$work/out" Solved

# Ctrl-B and Ctrl-K delete a whole letter.
printf 'put ışıkğ\002\013 İ\rget ışık -w json\rquit\r' | in_turkish tests/e2e/cli/on-terminal "$ETCDSCOPE" repl >"$work/out"
has "$work/out" "\"key\":\"$(printf ışık | base64)\""

# --- a home that release 48ee578c wrote in this locale, after demos 1 and 2; its commands name a Pod that now has another name

stored=$ROOT/tests/golden/released/48ee578c
cp -R "$stored" "$work/home"
export XDG_CONFIG_HOME="$work/home/config" XDG_STATE_HOME="$work/home/state" XDG_DATA_HOME="$work/home/data"
commands() { grep -vE '^([|#]|set etcd)' "$1"; }

printf 'save %s\n' "$work/restored.scope" "--solutions $work/solutions.scope" | in_turkish "$ETCDSCOPE" --restore repl >"$work/out" 2>&1
accepted=$(sed -n '/--sort-by/d; s/^> //p' "$stored/state/etcdscope/journal-1")
is 'the commands of the journal' "$(commands "$work/restored.scope")" "$accepted"
is 'the solutions' "$(in_turkish "$ETCDSCOPE" run --grade "$work/solutions.scope" | tail -n 1)" '3 passed, 0 failed, 0 rejected'
echo "save $work/reopened.scope" | in_turkish "$ETCDSCOPE" repl "$XDG_STATE_HOME/etcdscope/work-4.scope" >"$work/out"
is 'the commands of the work file' "$(commands "$work/reopened.scope")" "$(commands "$stored/state/etcdscope/work-4.scope")"
is 'the next lesson' "$(in_turkish "$ETCDSCOPE" demo course </dev/null | head -n 1)" 'Demo 3 Compaction'

# --- journals of that release whose positions depend on its wrong results
# Beside each are the output of `branch` and the files of `save --all` from that release's own restore.

put_journal() # FILE
{
	rm -rf "$XDG_STATE_HOME/etcdscope" "$work/saved"
	mkdir "$XDG_STATE_HOME/etcdscope" "$work/saved"
	cp "$1" "$XDG_STATE_HOME/etcdscope"
}

restores_as() # DIRECTORY: the same branches and commands, with the results of any other locale
{
	printf '%s\n' branch "save --all $work/saved/saved.scope" | in_turkish "$ETCDSCOPE" --restore repl >"$work/out" 2>"$work/err" ||
		complain "the restore of $1 fails: $(cat "$work/err")"
	is "the branches of $1" "$(grep '^[* ] ' "$work/out")" "$(cat "$1/branches")"
	for script in "$1"/saved*.scope; do
		is "the commands of $script" "$(commands "$work/saved/${script##*/}")" "$(commands "$script")"
		try run --verify "$work/saved/${script##*/}"
		is "the status of --verify for $script" $status 0
	done
}

rewrite_journal() # WRAPPER; the program restores, fails, and keeps its own journal
{
	"$1" "$ETCDSCOPE" --restore demo 999 </dev/null >/dev/null 2>&1
}

for session in "$stored"/interrupted/*; do
	put_journal "$session/journal-1"
	restores_as "$session"
	put_journal "$session/journal-1"
	rewrite_journal in_turkish
	is "the rules in the new journal of $session" "$(grep -h '^v ' "$XDG_STATE_HOME"/etcdscope/journal-* | xargs)" 'v 3 v 4'
	restores_as "$session"
done

old_journal() # RECORD...
{
	printf '%s\n' 'etcdscope journal 1' 'v 3' "$@" >"$work/journal-1"
	put_journal "$work/journal-1"
}

# Only the records before `v 4` are replayed with the old results.
old_journal '> get a --sort-by=version' . 'v 4' '> get b --sort-by=version' .
echo "save $work/saved/saved.scope" | in_turkish "$ETCDSCOPE" --restore repl >"$work/out" 2>&1
is 'the commands of two releases' "$(commands "$work/saved/saved.scope")" 'get b --sort-by=version'

# That release failed this right program.
old_journal '< counter.scope' '| exercise counter' '| get /n --sort-by=version' \
	"| txn if 'mod(\"/n\") = \"\$MOD\"' then 'put /n \$((VALUE+1))'" '| retry if $TXN = FAILURE' . '> submit' .
in_turkish "$ETCDSCOPE" --restore repl </dev/null >"$work/out" 2>&1
has "$work/out" 'Solved.'

# A table of whatif has the old results, so its runs do not open.
old_journal '> whatif put a 1' .
printf '%s\n' 'whatif --open=3,2' branch | in_turkish "$ETCDSCOPE" --restore repl >"$work/out" 2>&1
is 'the number of branches after an old whatif' "$(grep -c '^[* ] [a-z]*: ' "$work/out")" 1

# Interrupts of a set-up and of a typed command, and moves by keys, are the same after the history has run again.
restore_interrupts() # WRAPPER: prints the session and its new journal
{
	old_journal '^ main 2 50 counted' '< lesson.scope' '| kill S2' '| kill S3' '| put a 1 --command-timeout=1000s' '| #? Is it stored?' \
		'| get a --consistency=s' '| #? And now?' '| restart S2' . '@ main 5 0' '> wait 1000' '% 300 counted' . '@ main 3 0'
	rewrite_journal "$1"
	cat "$XDG_STATE_HOME"/etcdscope/journal-*
	put_journal "$work/journal-1"
	printf '%s\n' "save $work/saved/saved.scope" 'put z 1' branch | "$1" "$ETCDSCOPE" --restore repl 2>/dev/null
	cat "$work/saved/saved.scope"
}
is 'a session with interrupts' "$(restore_interrupts in_turkish)" "$(restore_interrupts env)"

# --- a journal that release 4d9b1d80 wrote in this locale, with `v 4`

stored=$ROOT/tests/golden/released/4d9b1d80/turkish
put_journal "$stored/journal-1"
echo "save $work/saved/saved.scope" | in_turkish "$ETCDSCOPE" --restore repl >"$work/out" 2>&1
is 'the session of 4d9b1d80' "$(grep -v '^#' "$work/saved/saved.scope")" "$(grep -v '^#' "$stored/saved.scope")"

# --- the build

mkdir -p "$work/root/etc/apt/sources.list.d"
printf '%s\n' 'URIs: http://mirror.example/debian' 'Suites: trixie' 'Components: main' >"$work/root/etc/apt/sources.list.d/debian.sources"
is "Debian's archive" "$(in_turkish src/tools/build/debian-archive.sh "$work/root")" http://mirror.example/debian

# The functions that the page exports.  With an lto-flag, its Makefile does not try Emscripten.
# If that is not installed, make prints an error, which LANGUAGE keeps in English.
mkdir -p "$work/tree/build/web" && ln -s "$ROOT/src" "$work/tree" && : >"$work/tree/build/web/lto-flag"
is_as_elsewhere 'show: ; @echo $(calls)' env LANGUAGE=en "${MAKE:-make}" -s -C "$work/tree" EMCC=true -f src/modes/web/Makefile -f - show
has "$work/out" _web_
is_as_elsewhere "show: ; @echo 'man ./man/etcdscope-script.5' | \$(name_man_pages)" "${MAKE:-make}" -f Makefile -f - B="$work/build" SERVE=no show
has "$work/out" 'man etcdscope-script'
finish
