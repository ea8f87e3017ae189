# The lines of etcd's documentation print the same at the prompt as in a script, and none is rejected.
. tests/e2e/cli/expect.inc
script=tests/golden/scripts/tutorials.scope

grep -v '^|' "$script" | XDG_STATE_HOME=$work "$ETCDSCOPE" repl >"$work/out" 2>"$work/err"
is 'status' $? 0
is 'messages' "$(grep -v '^note: ran lines .* no prompt$' "$work/err")" ''
sed -n 's/^| \{0,1\}//p' "$script" | diff - "$work/out" || complain 'the output differs'
finish
