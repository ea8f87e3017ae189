# The simulator matches first recordings of real 3.6 clusters, except those in differences.tsv.
command -v python3 >/dev/null || { echo 'python3 is not installed' && exit 77; }
tests/conformance/cluster/recordings.py defaults "$ETCDSCOPE" 3.6 || exit
exec tests/conformance/cluster/recordings.py compare "$ETCDSCOPE" 3.6
