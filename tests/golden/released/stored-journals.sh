#!/bin/sh
# A journal of any release restores to its end.
. tests/e2e/cli/expect.inc
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
released=tests/golden/released

for release in 744d4d2b 05fb6727 55513258; do
	$released/journals.py check "$ETCDSCOPE" $released/$release/journals.json || complain "random sessions of $release differ"
done

# The positions in these depend on old rules: the letter case of a Turkish locale, and `stepping` that joined a demo.
for journal in "$released"/48ee578c/interrupted/*/journal-1 "$released"/1379629d/stepping/journal-1; do
	XDG_STATE_HOME=$(mktemp -d "$work/state.XXXXXX")
	export XDG_STATE_HOME
	mkdir "$XDG_STATE_HOME/etcdscope"
	cp "$journal" "$XDG_STATE_HOME/etcdscope"
	echo "save --all $XDG_STATE_HOME/saved.scope" | "$ETCDSCOPE" --restore repl >"$work/out" 2>&1
	cat "$XDG_STATE_HOME"/saved*.scope >"$work/saved"
	grep -E '^> (put|get|txn|kubectl|stepping) ' "$journal" | cut -c 3- >"$work/typed"
	[ -s "$work/typed" ] || complain "$journal has no commands"
	is "the lost commands of $journal" "$(grep -vxFf "$work/saved" "$work/typed")" ''
	try run --verify "$XDG_STATE_HOME"/saved*.scope
	is "the status of --verify after $journal" $status 0
done
finish
