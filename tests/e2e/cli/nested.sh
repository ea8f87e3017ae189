# A command that lock runs prints what it prints by itself.
. tests/e2e/cli/expect.inc

first_line() # the command; numbers are left out, because the lock changes the store
{
	echo "$1" | "$ETCDSCOPE" run - | sed -n '1s/[0-9]*//gp'
}

for command in 'check datascale' 'endpoint hashkv' 'alarm list x' 'auth enable x'; do
	alone=$(first_line "$command")
	[ -n "$alone" ] || complain "$command prints nothing"
	is "lock l -- $command" "$(first_line "lock l -- $command")" "$alone"
done
finish
