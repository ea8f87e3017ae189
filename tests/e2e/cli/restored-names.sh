#!/bin/sh
# `start NAME` for a restored member's --name advises a command that starts it.
# shellcheck disable=SC2016 # the backquotes are text
. tests/e2e/cli/expect.inc
cd "$work" || exit

printf '%s\n' 'put a 1' 'snapshot save s.db' >s.scope
for n in 1 2 3; do
	echo "etcdutl snapshot restore s.db --name=m$n --initial-advertise-peer-urls=http://h$n:2380" \
		--initial-cluster=m1=http://h1:2380,m2=http://h2:2380,m3=http://h3:2380 >>s.scope
done

error_of() # a further line
{
	{ cat s.scope && echo "$1"; } | "$ETCDSCOPE" run - 2>&1 | grep Error:
}
error_of 'start m1' >out
has out 'stop the old members, and type `start S1 --data-dir=m1.etcd`'
error_of 'start m4' >out
has out 'unknown member "m4"'

printf '%s\n' 'kill S1' 'kill S2' 'kill S3' >>s.scope
for n in 1 2 3; do
	advice=$(error_of "start m$n" | sed 's/.*: type `\(.*\)`$/\1/')
	is "the advice for m$n" "$advice" "start S$n --data-dir=m$n.etcd"
	echo "$advice" >>s.scope
done
printf '%s\n' 'wait leader' 'get a --print-value-only' >>s.scope
try run s.scope
is 'the restored cluster' "$status $(tail -n 1 out)" '0 1'
finish
