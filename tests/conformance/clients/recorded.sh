# Watches, keep-alives and locks end under a fault as those of real etcdctl did.
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
exec python3 -B tests/conformance/clients/scenarios.py "$ETCDSCOPE"
