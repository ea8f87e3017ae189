#!/bin/sh
# record.sh FILE: writes the answers of the real kubectl into FILE, from an API server that runs for this alone.
# Controller manager and scheduler run too, unless FILE kills ours.  PATH must have them all, etcd and openssl.
set -eu
dir=$(mktemp -d)
pids=
trap 'kill -9 $pids; rm -rf "$dir"' EXIT
token=$(openssl rand -hex 16)
started=$(PYTHONPATH="$(dirname "$0")/../../live" python3 -B - "$dir" <<'END'
import sys
from realetcd import free_port, member_flags, start_etcd
url, peer = ("http://127.0.0.1:%d" % free_port() for _ in range(2))
flags = member_flags("default", sys.argv[1] + "/etcd", url, peer)
print(start_etcd([*flags, "--initial-cluster=default=" + peer, "--unsafe-no-fsync"], log=sys.argv[1] + "/etcd.log").pid, url,
      free_port(20001, 29999))  # not in the range of NodePorts, which replay.py masks
END
)
read -r pids etcd port <<END
$started
END

openssl genrsa -out "$dir/key" 2048 2>/dev/null
echo "$token,admin,admin,system:masters" >"$dir/tokens"
kube-apiserver --etcd-servers "$etcd" --bind-address 127.0.0.1 --secure-port "$port" --cert-dir "$dir" \
	--advertise-address 127.0.0.1 --endpoint-reconciler-type none \
	--service-cluster-ip-range 10.96.0.0/12 --authorization-mode RBAC --allow-privileged \
	--token-auth-file "$dir/tokens" --service-account-issuer https://kubernetes.default.svc \
	--service-account-key-file "$dir/key" --service-account-signing-key-file "$dir/key" 2>"$dir/apiserver.log" &
pids="$pids $!"

export KUBECONFIG="$dir/config" HOME="$dir" TZ=UTC
cat >"$KUBECONFIG" <<END
clusters: [{name: local, cluster: {server: "https://127.0.0.1:$port", insecure-skip-tls-verify: true}}]
users: [{name: admin, user: {token: "$token"}}]
contexts: [{name: local, context: {cluster: local, user: admin}}]
current-context: local
END
tries=0
until kubectl get --raw /readyz >/dev/null 2>&1; do
	[ $((tries += 1)) -lt 90 ] || { tail "$dir"/*.log && exit 1; }
	sleep 1
done
if ! grep -qx '+ kill controller-manager' "$1"; then
	for program in kube-controller-manager kube-scheduler; do
		$program --kubeconfig "$KUBECONFIG" --secure-port 0 2>"$dir/$program.log" &
		pids="$pids $!"
	done
	kubectl wait --for=create serviceaccount/default --timeout=90s
	sleep 5
fi
"$(dirname "$0")/replay.py" --record "$1"
sed -E "s/(^|[^[:alnum:]_])$port([^[:alnum:]_]|\$)/\\16443\\2/g" "$1" >"$dir/recording" # the free port is chance
cp "$dir/recording" "$1"
