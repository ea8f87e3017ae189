# A rule of the form "in the end" is told at the prompt as soon as nothing but heartbeats is under way.
said=$(printf '%s\n' 'new --snapshot-count=2 --snapshot-catchup-entries=1' 'bug watch-after-snapshot' 'watch a --endpoints=S3' \
	'partition S3' 'put a 1' 'put a 2' 'put a 3' 'put a 4' heal 'wait 3' version | "$ETCDSCOPE" repl 2>&1)
echo "$said"
echo "$said" | sed '/^etcdctl version/q' | grep -q '^Watches Are Reliable is broken: w1 waits at S3'
# At the end of a script, an event on its way to another watcher does not hide the lost one.
printf '%s\n' 'new --snapshot-count=2 --snapshot-catchup-entries=0' 'bug watch-after-snapshot' 'watch a --endpoints=S3' \
	'watch a --endpoints=S2' 'net client S2 --delay=5s' 'partition S3' 'put a 1' 'put a 2' 'put a 3' heal 'wait 1' |
	"$ETCDSCOPE" run - 2>&1 | grep 'Watches Are Reliable is broken: w1 waits at S3'
