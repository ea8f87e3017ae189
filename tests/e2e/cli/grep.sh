#!/bin/sh
# The built-in grep prints what the system's grep prints, or else warns.  A filter after `watch` warns too.
. tests/e2e/cli/expect.inc
lessons=$PWD/demos
cd "$work" || exit 1
literal='warning: grep took its pattern literally' unfiltered='warning: filters do not apply'
get='get / --prefix --keys-only'

echo 'set etcd 3.6' >set-up
for key in app db web-1 'web-[0-9]' k8s.io 10.0.0.1 'a*' '^/db' 'db$' 'a\|b' DB é.é; do
	printf "put '/%s' 1 | head -0\n" "$key" >>set-up
done

feed() # MODE LINE
{
	case $1 in
	open) printf '%s\n' "$2" | "$ETCDSCOPE" open keys.db ;;
	run) printf '%s\n' "$2" | cat set-up - | "$ETCDSCOPE" run - ;;
	repl) printf '%s\n' "$2" | cat set-up - | "$ETCDSCOPE" repl ;;
	esac >out 2>err
	status=$?
}

feed run 'snapshot save keys.db --to-host'
feed run "$get"
mv out keys

# The system's grep runs with REFERENCE's arguments.
check() # ARGUMENTS REFERENCE WARNINGS
{
	sh -c "grep $2" <keys >expected
	for mode in run repl open; do
		feed $mode "$get | grep $1"
		cmp -s out expected || complain "$mode: grep $1 differs: $(diff expected out)"
		is "$mode: the status and warnings of grep $1" "$status $(grep -cF "$literal" err)" "0 $3"
	done
}

for pattern in . ^ $ 'web-[0-9]' 'a*' 'app\|db' '/...-'; do
	check "-c '$pattern'" "-cF '$pattern'" 1
	check "-E '$pattern'" "-E '$pattern'" 0
	check "-F '$pattern'" "-F '$pattern'" 0
done
for arguments in k8s.io 10.0.0.1 é.é "'^/db'" "'db$'" "-v '^$'" "-E 'app|db'" \
	"-F '^/db'" "'db$' -F" "-oF 'b$'" "-viF 'DB$'" "-F -A 1 '^/'" "-cF ''"; do
	check "$arguments" "$arguments" 0
done

for mode in run repl open; do
	feed $mode "$get | grep -EF a"
	is "$mode: the status of -EF" $status 2
	has err '-E and -F conflict'
	feed $mode "$get | head | grep . | grep '*'; $get | grep .; get /db"
	is "$mode: one warning for each command" "$(grep -c "$literal.*literal text\$" err)" 2
done

for mode in run repl; do
	for command in 'watch /db' 'as A watch /db' 'watcher /db' 'informer /db'; do
		feed $mode "$command | grep DELETE; put /db 2"
		has out 'PUT /db 2'
		has err "$unfiltered"
	done
	feed $mode 'watch /db; unwatch w1 | head; watch /db --bad | cat'
	is "$mode: the warnings without a filtered watcher" "$(grep -c "$unfiltered" err)" 0
done
feed open 'watch /db --rev=1 | grep DELETE'
is 'open filters a watch' "$status $(cat out) $(grep -c "$unfiltered" err)" '0  0'

grep -rl ' | ' "$lessons" | while read -r lesson; do "$ETCDSCOPE" run "$lesson"; done >out 2>err
has out CreateRevision
is 'the warnings of the built-in lessons' "$(grep -e "$literal" -e "$unfiltered" err)" ''
finish
