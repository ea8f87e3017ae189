#!/bin/sh
# A hand-written lesson with lines that a prompt now rejects, or that are migrated.  Each release recorded it with
# --update, saved it, and was killed in it.  store.json is what that release then printed for the probe.
# shellcheck source=tests/golden/released/restore.inc
. tests/golden/released/restore.inc
probe='get "" --prefix -w json'

pairs() { grep '^{"header"' "$1" | tail -n 1 | sed 's/.*"kvs"//'; }

for release in 744d4d2b 05fb6727; do
	stored=tests/golden/released/$release/lines
	has $stored/store.json '"key":"bGFzdA=="' # last
	has $stored/killed.journal 'docker exec etcd3 etcdctl put k8 8'
	restore $release/lines/killed "$probe"
	is "the journal of $release" "$(pairs "$work/out")" "$(pairs $stored/store.json)"
	for file in $stored/saved.scope $stored/updated.scope; do
		printf '%s\n' "demo $file" 'goto end' "$probe" | "$ETCDSCOPE" repl >"$work/out" 2>&1
		is "demo $file" "$(pairs "$work/out")" "$(pairs $stored/store.json)"
		{ grep -v '^exit' "$file" && echo "$probe"; } >"$work/probed.scope"
		try run "$work/probed.scope"
		is "run $file" "$(pairs "$work/out")" "$(pairs $stored/store.json)"
	done
	try run --verify $stored/saved.scope
	is "the saved script of $release" "$(cat "$work/out")" '1 passed, 0 failed'
done
finish
