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
accepted=$(sed -n 's/^> //p' "$stored/state/etcdscope/journal-1")
is 'the commands of the journal' "$(commands "$work/restored.scope")" "$accepted"
is 'the solutions' "$(in_turkish "$ETCDSCOPE" run --grade "$work/solutions.scope" | tail -n 1)" '3 passed, 0 failed, 0 rejected'
echo "save $work/reopened.scope" | in_turkish "$ETCDSCOPE" repl "$XDG_STATE_HOME/etcdscope/work-4.scope" >"$work/out"
is 'the commands of the work file' "$(commands "$work/reopened.scope")" "$(commands "$stored/state/etcdscope/work-4.scope")"
is 'the next lesson' "$(in_turkish "$ETCDSCOPE" demo course </dev/null | head -n 1)" 'Demo 3 Compaction'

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
