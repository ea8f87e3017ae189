#!/bin/sh
# kubectl gives the answers of the real one (tests/conformance/kubectl), and a transcript holds the files that it has read.
set -eu
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cp tests/conformance/kubectl/files/web.yaml "$dir"
printf 'end\n| \377\n' >"$dir/odd"
"$ETCDSCOPE" run --transcript - >"$dir/recorded.scope" <<END
kube on --nodes=0
kubectl apply -f $dir/web.yaml
kubectl create secret generic odd --from-file=$dir/odd -o jsonpath={.data.odd}
END
rm "$dir/web.yaml" "$dir/odd"
grep -x '| deployment.apps/web created' "$dir/recorded.scope"
grep '^|.*ZW5kCnwg/wo=' "$dir/recorded.scope"
"$ETCDSCOPE" run --verify=all "$dir/recorded.scope"

# A manifest below its name is found however the input is cut.
{
	printf 'kubectl create --dry-run=client -f late.yaml\napiVer'
	sleep 1
	printf 'sion: v1\nkind: Secret\nmetadata: {name: late}\nend\n'
} | "$ETCDSCOPE" run - | grep -x 'secret/late created (dry run)'

# A script that is named reads files below the working directory or its own folder, and nothing else.
mkdir "$dir/course" "$dir/course/linked"
for copy in out.yaml course/in.yaml course/.hidden.yaml; do cp tests/conformance/kubectl/files/conf.yaml "$dir/$copy"; done
ln -s ../../out.yaml "$dir/course/linked/link.yaml"
create() (cd "$dir/course" && echo "kubectl create --dry-run=client $1" >script && shift && "$ETCDSCOPE" run "$@" <script 2>&1)
create '-f ./in.yaml' script | grep created
create 'cm a --from-file=in.yaml' script | grep created
create "-f $dir/course/in.yaml" script | grep created
(cd "$dir/course/linked" && "$ETCDSCOPE" run ../script) | grep created
for what in "-f $dir/out.yaml" '-f ../out.yaml' '-f .hidden.yaml' '-f linked' '-Rf .' 'cm a --from-file=../out.yaml'; do
	create "$what" script | grep 'is not read'
	create "$what" --transcript script | grep 'is not read'
	create "$what" - | grep created
done

tr '\n' '\r' <tests/conformance/kubectl/files/web.yaml >"$dir/course/cr.yaml"
create '-f cr.yaml' - | grep 'end with CR alone'

command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
# From etcd 3.5 on, the API server answers lists from its watch cache.
for version in 3.4 3.6; do
	echo "etcd $version"
	for cases in tests/conformance/kubectl/*.txt; do
		ETCD_VERSION=$version tests/conformance/kubectl/replay.py "$ETCDSCOPE" "$cases"
	done
done
