# Every lesson of release 50bf0d9f keeps its file name, its steps and each step's commands, because teachers' notes refer to them by number.
set -eu
tar -xzf tests/golden/released/50bf0d9f.tar.gz -C "$TMPDIR" demos

# Prints a lesson's commands, and "#?" where a step begins.  That release's restores had no cluster token.
# Its Demo 31 had other names for the clients A and B; no command can refer to such a name.
# Its watches followed the leader, so Demos 6, 19 and 20 needed no `unwatch` and no endpoint, and Demo 8 had a shorter wait.
# Its Demo 17 froze no client, so only the number of steps is compared.
steps() {
	sed -e 's/^#?.*/#?/p' -e '/^[#|]/d' -e '/^$/d' -e 's/ --initial-cluster-token=[^ ]*//' "$1" | case $1 in
	*demos/06-*) sed '/^unwatch w2$/d' ;;
	*demos/08-*) sed 's/^wait 15$/wait 4/' ;;
	*demos/17-*) grep '^#?' ;;
	*demos/19-* | *demos/20-*) sed '/^informer /s/ --endpoints=S2//' ;;
	*) cat ;;
	esac
}

# Edits that release's steps where a demo has gained or lost a command since.  Each step keeps its number, because new steps come last.
revise() {
	case $1 in
	demos/03-*) awk '$0 == "defrag" { print "#?" } 1' ;;
	demos/06-*) awk '/keep-alive 1 --once$/ { sub(/--once/, "\\&"); print; getline; print; $0 = "kill node-a" } 1' ;;
	demos/07-*) awk '/^put .* v1$/ { print "stepping on"; print; print "step until event"; getline; print; $0 = "stepping off" } 1' ;;
	demos/08-*) awk '/^txn / { txn = $0 } !/^get /; END { print "#?"; print "stepping off"; print txn }' ;;
	demos/16-*) sed 's/^kubectl create configmap .*/& --request-timeout=7s/' ;;
	demos/31-*) sed -e 's/^as kubelet put/as A put/' -e 's/^as scheduler put/as B put/' ;;
	*) cat ;;
	esac
}

for released in "$TMPDIR"/demos/*.scope "$TMPDIR"/demos/incidents/*.scope "$TMPDIR"/demos/exercises/*.scope; do
	lesson=${released#"$TMPDIR"/}
	steps "$released" | revise "$lesson" >"$TMPDIR/expected"
	steps "$lesson" | diff -u "$TMPDIR/expected" - || { echo "$lesson has other steps than in the release" && exit 1; }
done
