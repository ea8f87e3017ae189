# Under faults, the simulator behaves as recorded real clusters did.
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
exec tests/conformance/cluster/recordings.py compare "$ETCDSCOPE" 3.4 3.5 3.7
