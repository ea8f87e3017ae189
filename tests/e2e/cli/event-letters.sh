# repl shows the letters of a watch event only if its input and output are terminals.
. tests/e2e/cli/expect.inc
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
cat >"$work/lines" <<'END'
watch k
put k "Jos\xc3\xa9"
put k "\x1b\xc3\xa9"
put k '\xc3\xa9'
quit
END

tests/e2e/cli/on-terminal "$ETCDSCOPE" repl <"$work/lines" >"$work/typed"
has "$work/typed" 'PUT k "José"'
has "$work/typed" 'PUT k "\x1bé"'
is 'events with a letter' "$(grep -c 'PUT.*é' "$work/typed")" 2

tests/e2e/cli/on-terminal sh -c "\"$ETCDSCOPE\" repl <\"$work/lines\"" </dev/null >"$work/piped"
has "$work/piped" 'PUT k "Jos\xc3\xa9"'
tests/e2e/cli/on-terminal sh -c "\"$ETCDSCOPE\" repl >\"$work/redirected\"" <"$work/lines" >/dev/null
has "$work/redirected" 'PUT k "Jos\xc3\xa9"'
finish
