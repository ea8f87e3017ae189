# Up to release 1.0.1, a Kubernetes list during a rollout could show a later state.  Those recordings verify, with a note.
. tests/e2e/cli/expect.inc
old=$PWD/tests/golden/released/884202a4
cd "$work" || exit 1

verifies() # FILE NOTE
{
	try run --verify "$1"
	is "status of $1" $status 0
	has out "$2"
}

fails() # ARGUMENT...
{
	try run "$@"
	is "status of $*" $status 1
}

sed '/^# recorded by/d' "$old/lists.scope" >unnamed.scope
for file in "$old/lists.scope" "$old/lists-in-exercise.scope" unnamed.scope; do
	verifies "$file" 'Kubernetes lists of etcdscope 1.0.1 and earlier. `etcdscope run --update`'
done
fails --verify=all "$old/lists.scope"
sed 's/etcdscope 1.0.1/etcdscope 1.0.2/' "$old/lists.scope" >later.scope
fails --verify later.scope

# Wrong output fails, and the difference is that of today's lists.
sed 's/web labeled/web wrong/' "$old/lists.scope" >wrong.scope
fails --verify wrong.scope
has out '+| deployment.apps/web labeled'
has out '-| default     deployment.apps/web   2/2'

# Release 1.0.1 recorded this with --apiserver-watch-retry=0.  Without that flag and its release line, it needs both old behaviours.
verifies "$old/lists-and-watchers.scope" 'put `set apiserver-watch-retry 0` before `kube on`'

# The advice of each note gives a recording that needs no note.
awk '$0 == "kube on" { print "set apiserver-watch-retry 0" } 1' "$old/lists-and-watchers.scope" >watchers.scope
for file in unnamed.scope watchers.scope; do
	try run --update $file
	try run --verify=all $file
	is "$file after its update" "$(cat out)" '1 passed, 0 failed'
done
has watchers.scope 'watch w1306 created'
finish
