# What Ctrl-C leaves of a very long command.  A journal places the interrupt at an exact event.
. tests/e2e/cli/expect.inc
XDG_STATE_HOME=$work
export XDG_STATE_HOME
mkdir "$work/etcdscope"

restore() # lines of the journal
{
	printf '%s\n' 'etcdscope journal 1' "$@" . >"$work/etcdscope/journal-1"
	printf '%s\n' 'show counters' 'get a -w json' "save $work/saved --force" |
		"$ETCDSCOPE" repl --restore >"$work/out" 2>"$work/err"
	is "errors after $*" "$(grep Error "$work/saved")" ''
	try run --verify "$work/saved"
	is "the script after $*" "$(cat "$work/out")" '1 passed, 0 failed'
}

restore '> check datascale --load=xl' '% 20000'
has "$work/saved" 'interrupt r'
has "$work/saved" '{"header"'

# No script can stop these partway, so they are undone.
restore '> check datascale --load=xl &' '% 20000'
is 'in the background' "$(sed -n 2p "$work/saved")" 'wait 0ms'
restore '> demo set-up.scope' '^ main 0 20000' '| check datascale --load=xl' '| #? Why?'
is 'in a set-up' "$(sed -n 2p "$work/saved")" 'wait 0ms'

restore '> set patience 1000' . '> step 1000000' '% 11000'
is 'a long step' "$(grep '^step' "$work/saved")" 'step 11001'

restore '> kube on' '% 200'
has "$work/saved" 'Kubernetes is up'
finish
