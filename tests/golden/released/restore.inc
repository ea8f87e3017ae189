# Sourced by the tests that restore a release's journal.
# shellcheck source=tests/e2e/cli/expect.inc
. tests/e2e/cli/expect.inc

restore() # RELEASE/JOURNAL COMMAND...; the output is in $work/out
{
	mkdir -p "$work/$1/etcdscope"
	cp "tests/golden/released/$1.journal" "$work/$1/etcdscope/journal-1"
	export XDG_STATE_HOME="$work/$1"
	shift
	printf '%s\n' "$@" | "$ETCDSCOPE" --restore repl >"$work/out" 2>&1
	is "status of --restore in $XDG_STATE_HOME" $? 0
}
