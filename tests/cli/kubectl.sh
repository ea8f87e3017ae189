#!/bin/sh
# kubectl gives the answers of the real one (tests/kubectl), and a transcript holds the files that it has read.
set -eu
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cp tests/kubectl/files/web.yaml "$dir"
printf 'end\n| \377\n' >"$dir/odd"
"$ETCDSCOPE" run --transcript - >"$dir/recorded.scope" <<END
kube on --nodes=0
kubectl apply -f $dir/web.yaml
kubectl create secret generic odd --from-file=$dir/odd -o jsonpath={.data.odd}
END
rm "$dir/web.yaml" "$dir/odd"
grep -x '| deployment.apps/web created' "$dir/recorded.scope"
grep '^|.*ZW5kCnwg/wo=' "$dir/recorded.scope"
"$ETCDSCOPE" run --verify "$dir/recorded.scope"

# A manifest below its name is found however the input is cut.
{
	printf 'kubectl create --dry-run=client -f late.yaml\napiVer'
	sleep 1
	printf 'sion: v1\nkind: Secret\nmetadata: {name: late}\nend\n'
} | "$ETCDSCOPE" run - | grep -x 'secret/late created (dry run)'

command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
tests/kubectl/replay.py "$ETCDSCOPE" tests/kubectl/session.txt
tests/kubectl/replay.py "$ETCDSCOPE" tests/kubectl/more.txt
