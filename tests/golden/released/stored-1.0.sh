#!/bin/sh
# Sessions that release 1379629d wrote on the screen, with input that now has another effect: `undo` in a reopened script, `source`,
# and `edit` outside the program of an exercise whose hints have changed.
# Release fab84d28 wrote one with a command late in a demo's last step, which must still begin no branch.
# Release 4d9b1d80 wrote one with the journal's `v 4`, in a Turkish locale.
set -eu
released=$PWD/tests/golden/released
for session in "$released"/1379629d/[eu]*/ "$released"/fab84d28/*/ "$released"/4d9b1d80/*/; do
	XDG_STATE_HOME=$(mktemp -d "$TMPDIR/state.XXXXXX")
	cd "$XDG_STATE_HOME"
	mkdir etcdscope
	cp "$session/journal-1" etcdscope
	"$ETCDSCOPE" run --verify "$session/saved.scope"
	echo 'save restored.scope' | "$ETCDSCOPE" --restore repl
	grep -v '# recorded by' "$session/saved.scope" >expected
	case $session in
	*/late/) awk '/^put (a 1|b 2)$/ { print "#?" } { print }' expected >steps && mv steps expected ;; # each was typed in the demo
	esac
	sed '/# recorded by/d; /^set etcd 3.4$/d; s/ --etcd=3.4//' restored.scope | diff expected -
done
