# The examples of etcdscope-open(1), as rendered, succeed, and print what the page shows.
. tests/e2e/cli/expect.inc
command -v mandoc >/dev/null || { echo 'mandoc is not installed' && exit 77; }
files=$PWD/tests/fixtures/recovery
mandoc -Tascii man/etcdscope-open.1 | sed "s/.$(printf '\b')//g" >"$work/page"
cd "$work" || exit 1

cp "$files/monday.db" mon.db
cp "$files/tuesday.db" tue.db
mkdir data && tar -xzf "$files/compacted.tar.gz" -C data
printf '%s\n' 'put /app/mode blue' 'put /app/mode green' 'put /app/owner ann' 'del /app/ --prefix' \
	'snapshot save backup.db --to-host' | "$ETCDSCOPE" run - >/dev/null

# Each command goes to N.sh, and the lines that follow it to N.shown.
awk '
continued { print >command; continued = /\\$/; next }
match($0, /^ +\$ /) {
	margin = RLENGTH - 1
	command = ++n ".sh"
	sub(/\/var\/lib\/etcd/, "data")
	print substr($0, margin + 2) >command
	continued = /\\$/
	next
}
!/[^ ]/ { margin = 0 }
margin { print substr($0, margin) >(n ".shown") }' page

etcdscope() { "$ETCDSCOPE" "$@"; }
count=0
for script in [0-9]*.sh; do
	command=$(cat "$script")
	case $command in *etcdscope\ *) ;; *) continue ;; esac # the others need a cluster
	count=$((count + 1))
	printed=$(eval "$command" 2>&1 </dev/null) || complain "$command failed: $printed"
	[ ! -e "${script%sh}shown" ] || is "$command" "$printed" "$(cat "${script%sh}shown")"
done
is 'examples' $count "$(grep -c '\$ .*etcdscope ' page)"
[ $count -gt 0 ] || complain 'the page has no examples'
finish
