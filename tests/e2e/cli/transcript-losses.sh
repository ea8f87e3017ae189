# A transcript loses no command in silence: not to a password, to a shell's `exit`, or to a lease ID of another cluster.
# e2e/ui/prompt pastes such texts.
. tests/e2e/cli/expect.inc
cd "$work" || exit 1
of_update=0

expect() # the number of lines OK, the note, and the transcript's lines
{
	oks=$1 note=$2
	shift 2
	printf '%s\n' "$@" >t.scope
	for mode in run pipe source; do
		case $mode in
		run) "$ETCDSCOPE" run t.scope ;;
		pipe) "$ETCDSCOPE" repl <t.scope ;;
		source) echo 'source t.scope' | "$ETCDSCOPE" repl ;;
		esac >out 2>err
		is "$mode: $*" "$? $(grep -cx OK out) $(sed 's/^.*note: //' err)" "0 $oks $note"
	done
	{ "$ETCDSCOPE" run --update t.scope && "$ETCDSCOPE" run --verify t.scope; } >log 2>&1
	is "--update and --verify: $* $(cat log)" $? "$of_update"
}

put='$ etcdctl put a 1' add='$ etcdctl user add root' missing='a password is missing below line 1'
expect 2 "$missing" "$add" "$put" "$put"
has out 'Error: empty password'
expect 2 "$missing" "$add" 'User root created' "$put" "$put"
expect 1 "$missing" '$ etcdctl user passwd root --interactive=false' '$ sudo etcdctl put a 1'
expect 1 "$missing" 'root@node:~# etcdctl user add root' 'root@node:~# etcdctl put a 1'
expect 1 '' "$add" secret secret "$put"
has out 'User root created'

# Without the same prompt and etcdctl, a line is a password.
for password in '% etcdctl put a 1' 'etcdctl put a 1' '$ ls'; do
	expect 0 'commands below line 1 were read as passwords' "$add" "$password" "$password"
	has out 'User root created'
done
expect 0 'a command below line 1 was read as a password' "$add" secret '$ ls'
expect 0 'commands below lines 1, 4 were read as passwords' "$add" secret '$ ls' "$add" '$ ls' secret
expect 0 '' 'user add root' "$put" "$put"
has out 'User root created'

# etcdctl's own prompts are passwords too, as in earlier releases, and the note explains the error.
expect 1 "replace etcdctl's prompts below line 1 with the password" \
	"$add" 'Password of root: ' 'Type password of root again for confirmation:' "$put"
has out 'Error: given passwords are different'
expect 0 '' "$add" 'Password of root:' 'Password of root:'
has out 'User root created'

stopped='stopped at `exit`: any lines after line 2 did not run'
expect 2 '' "$put || exit 1" "$put"
of_update=2
expect 1 "$stopped" "$put" '$ exit' "$put"
expect 1 "$stopped" 'etcdctl put a 1' 'exit' 'etcdctl put a 2'
expect 1 '' 'put a 1' 'exit' 'put a 2'
of_update=0

id=694d730ac75a2c0b grant='etcdctl lease grant 60'
for use in 'lease timetolive ' 'lease keep-alive ' 'lease revoke ' 'put a 1 --lease='; do
	expect 0 "the lease in line 2 was not found: add \`set next-lease $id\` before its grant" "$grant" "etcdctl $use$id"
done
has out 'Error: etcdserver: requested lease not found'
expect 1 '' "set next-lease $id" "$grant" "etcdctl put a 1 --lease=$id"
expect 0 '' "$grant" 'sleep 70' 'etcdctl put a 1 --lease=1'
expect 0 '' "put a 1 --lease=$id"
finish
