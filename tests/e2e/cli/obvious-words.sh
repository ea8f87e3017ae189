# The program accepts the words that it prints itself, and those that people try first.
set -u
status=0

fail()
{
	echo "$*"
	status=1
}

say() { printf '%s\n' "$@" | "$ETCDSCOPE" repl 2>&1; }

# same SETUP LINE EQUIVALENT CHECK
same()
{
	got=$(say 'new --members=5' "$1" "$2" "$4")
	[ "$got" = "$(say 'new --members=5' "$1" "$3" "$4")" ] || fail "$2 differs from $3: $got"
	case $got in *Error:\ * | *unknown\ *) fail "$2 fails: $got" ;; esac
}

same heal 'partition S1 | S2 S3' 'partition S1 S2,S3' 'show net'
same heal 'partition S1 S2 | S3 | S4 S5' 'partition S1,S2 S3 S4,S5' 'show net'
same heal 'partition S1|S2,S3' 'partition S1 S2,S3' 'show net'
same heal 'partition client S2 | S1 S3' 'partition client,S2 S1,S3' 'show net'
same heal 'partition S3 | cat' 'partition S3' 'show net'
same 'put a 1' undo back 'get a'
same 'kill S1' wait 'wait 3' 'put a 1'
same heal 'man put' 'help put' '? get'
same heal 'show raft' 'show members' 'show log'
same heal 'endpoint --cluster health' 'endpoint health --cluster' heal
same heal 'etcdctl member -w json list' 'member list -w json' heal
same heal '--endpoints S2 lease -w json grant 5' 'lease grant 5 --endpoints=S2 -w json' heal

cd "$TMPDIR" || exit 1
printf 'put a 1\n' >one.scope
[ "$("$ETCDSCOPE" replay one.scope </dev/null)" = "$("$ETCDSCOPE" demo one.scope </dev/null)" ] || fail 'replay is not demo'
[ "$("$ETCDSCOPE" help)" = "$("$ETCDSCOPE" --help)" ] || fail 'help is not --help'
[ "$("$ETCDSCOPE" help serve)" = "$("$ETCDSCOPE" serve --help)" ] || fail 'help serve is not serve --help'
"$ETCDSCOPE" man lease grant | grep -q '^Usage: lease grant' || fail 'man does not explain a command'
"$ETCDSCOPE" --nodes=5 2>&1 | grep -q 'did you mean --members' || fail '--nodes gets no suggestion'
cp one.scope help
"$ETCDSCOPE" help </dev/null | grep -q '^usage' && fail 'a script named help is no longer opened'

# A container is ignored as before, but never silently.
echo 'docker exec etcd2 etcdctl put a 1' | "$ETCDSCOPE" run - >out 2>err
[ "$(cat out)" = OK ] || fail 'the note on a container is in the output'
grep -q 'ignored.*--endpoints' err || fail 'run ignores a container silently'
say 'ssh node3 etcdctl get a' | grep -q 'ignored.*--endpoints' || fail 'the prompt ignores a host silently'
say 'put ssh etcdctl' 'etcdctl put docker etcdctl' | grep ignored && fail 'a key is taken for a host program'
say '[root@n ~]# sudo docker exec e3 etcdctl get a' | grep -q 'ignored.*--endpoints' || fail 'a prompt hides the container'
for line in 'docker stop etcd2' 'docker stop etcd2 etcd3' 'podman stop etcd02' 'docker stop 3fa4c8b9e7a7'; do
	say "$line" | grep -qF 'name them as in `kill S2` or `kill S2 S3`' || fail "$line gets no example, or a guessed member"
done
advice() { say "docker $1 etcd2 etcd3" | cut -s -d '`' -f 4; }
for verb in pause unpause stop start kill restart; do advice $verb; done | "$ETCDSCOPE" run - >out 2>&1 || fail 'an example is rejected'
[ ! -s out ] || fail "an example for docker fails: $(cat out)"

# The settings that begin a recording are set-up, unless an older release numbered its steps.
say 'set etcd 3.6' 'put a 1' 'get a' 'save new.scope' >/dev/null
step_one() { printf 'goto 1\nshow screen\nversion\n' | "$ETCDSCOPE" demo "$1"; }
step_one new.scope | tr '\n' ' ' | grep -q 'step 1 of 2 .*version: 3.6' || fail 'the settings of a recording are not its set-up'
exit $status
