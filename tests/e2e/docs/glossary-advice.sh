# The commands that the glossary recommends do what it says.
set -eu

# Prints the commands that the help for a term quotes, one a line.
quoted_commands() { echo "help $1" | "$ETCDSCOPE" repl | tr -s '\n ' ' ' | grep -o '`[^`]*`' | tr -d '`'; }

for pair in 'create_revision="CreateRevision" : 2' 'mod_revision="ModRevision" : 4' 'version="Version" : 3'; do
	{
		printf 'put KEY %s\n' a b c
		quoted_commands "${pair%=*}"
	} | "$ETCDSCOPE" run - | grep -x "${pair#*=}"
done

# A split vote has two candidates in one term, and only a later term has a leader.
for version in 3.4 3.5 3.6 3.7; do
	{
		echo "new --etcd=$version"
		quoted_commands 'split vote'
		echo 'wait 5'
	} | "$ETCDSCOPE" run --trace - >"$TMPDIR/trace"
	[ "$(grep -c 'role candidate term 2$' "$TMPDIR/trace")" = 2 ]
	[ "$(sed -n 's/.* role leader term //p' "$TMPDIR/trace")" -gt 2 ]
done
