# The whole name of a user's demo wins over a longer name that contains it.
. tests/e2e/cli/expect.inc
XDG_DATA_HOME=$work/data XDG_STATE_HOME=$work/state
export XDG_DATA_HOME XDG_STATE_HOME
cd "$work" && mkdir -p data/etcdscope/demos || exit 1
for name in a-talk talk talk-1; do
	echo "put file $name" >"data/etcdscope/demos/$name.scope"
done
for name in a-talk talk talk-1; do
	for typed in "$name" "$name.scope"; do
		is "demo $typed" "$(printf '%s\n' "demo $typed" share | "$ETCDSCOPE" repl | grep '^put')" "put file $name"
	done
done
finish
