# `help` finds the words of a shell that a line may use.
# shellcheck source=tests/e2e/cli/expect.inc
. tests/e2e/cli/expect.inc

for word in sleep grep head tail wc echo; do
	echo "help $word" | "$ETCDSCOPE" run - >"$work/out"
	has "$work/out" "these parts of a shell's syntax"
	has "$work/out" " $word "
done
is 'the example of echo' "$(printf 'echo V | etcdctl put K\nget K\n' | "$ETCDSCOPE" run - | xargs)" 'OK K V'
has "$work/out" 'echo V | etcdctl put K'
finish
