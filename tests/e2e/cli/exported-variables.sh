# After a failed etcdctl command, the prompt names the exported variables that have become flags.
. tests/e2e/cli/expect.inc

# Prints the command that the note on standard error advises.
advice() { printf '%s\n' "$@" | "$ETCDSCOPE" repl 2>&1 >/dev/null | sed -n 's/.*exported variables apply until `\(.*\)`$/\1/p'; }
foreign=ETCDCTL_ENDPOINTS=https://10.0.0.11:2379

for variable in $foreign ETCDCTL_ENDPOINTS=etcd1:2379,etcd2:2379 ETCDCTL_WRITE_OUT=yaml ETCDCTL_DIAL_TIMEOUT=4; do
	for line in 'put a 1' 'etcdctl get a' 'put a 1; wait 1'; do
		is "$variable; $line" "$(advice 'new --etcd=3.6' "export $variable" "$line")" "unset ${variable%%=*}"
	done
done
several="export ETCDCTL_API=3 ETCDCTL_CACERT=ca.pem ETCDCTL_USER= $foreign ETCDCTL_DIAL_TIMEOUT=4"
is 'several variables' "$(advice "$several" 'put a 1')" 'unset ETCDCTL_ENDPOINTS ETCDCTL_DIAL_TIMEOUT'
is 'the advice' "$(printf '%s\n' "$several" "$(advice "$several" 'put a 1')" 'put a 1' | "$ETCDSCOPE" repl 2>&1)" OK

is 'a success' "$(advice 'export ETCDCTL_ENDPOINTS=S2' 'put a 1')" ''
is 'a command of the simulator' "$(advice "export $foreign" 'kill S9')" ''
is 'a variable that is not exported' "$(advice $foreign 'get a --rev=9')" ''
is 'a variable of one command' "$(advice "$foreign etcdctl put a 1")" ''
is 'run' "$(printf '%s\n' "export $foreign" 'put a 1' | "$ETCDSCOPE" run - 2>&1 | grep -c unset)" 0
finish
