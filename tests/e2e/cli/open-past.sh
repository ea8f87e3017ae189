# `etcdscope open`: history, numbers and Kubernetes' objects; snapshots written to the host.
. tests/e2e/cli/expect.inc

answer() # file, commands: a line each
{
	printf "$2\n" | "$ETCDSCOPE" open "$1" 2>"$work/err" | sed 's/^ *//' | tee "$work/out"
}

db=tests/fixtures/history.db
is history "$(answer $db 'history b')" '7  put b 2
13  put b 3'
is 'the last value' "$(answer $db 'deleted e2')" '15  del e2  # was 2 at 14
2'
is diff "$(answer $db 'diff start end')" 'added    put a again
changed  put b 3  # was 2 at 7
deleted  del c  # was 1 at 9
added    put d 2'
for case in 'e 1' 'e --script 1' 'e --contains=2 1' 'z --prefix 0' '--contains=zzz 0'; do
	answer $db "diff 15 14 ${case% *}" >/dev/null
	has "$work/err" 'no difference between revisions 15 and 14'
	is "hints of diff ${case% *}" "$(grep -c '; --prefix selects all keys' "$work/err")" "${case##* }"
done
is "the simulator's diff, which recordings have" "$(printf 'put ab 1\ndiff 2 1 a\n' | "$ETCDSCOPE" run - | tail -1)" \
	'# no difference between revisions 2 and 1'
is 'get after a move' "$(answer $db 'goto 12\nback\nget d' | tail -1)" 1
is 'a compacted revision' "$(answer $db 'goto 3')" ''
has "$work/err" 'revision 3 has been compacted: 9 to 16 can be read'
is 'undelete since' "$(answer $db 'undelete "" --prefix --since=11' | grep -c '^put')" 3
answer $db 'undelete "" --prefix' >/dev/null
has "$work/err" 'keys deleted up to revision 9 are compacted'
is 'undelete without a value' "$(answer tests/fixtures/tombstone-at-compact-35.db 'undelete a')" ''
has "$work/err" 'a compaction has removed the last value'
answer $db 'show numbers' >/dev/null
has "$work/out" '4 of 7 pages are free'
has "$work/out" 'compact 16 would delete 10 old rows with 22 bytes'

# The largest deletion hides earlier ones only if it has more keys than they have.
restored() # keys deleted one by one, keys deleted together, and the selection
{
	for i in $(seq "$1"); do printf '%s\n' "put /app/pods/a/$i x" "del /app/pods/a/$i"; done >"$work/d.scope"
	for i in $(seq "$2"); do echo "put /app/pods/a/t$i x"; done >>"$work/d.scope"
	printf '%s\n' 'del /app/pods/a/t --prefix' "snapshot save $work/d.db --to-host" >>"$work/d.scope"
	rm -f "$work/d.db"
	try run "$work/d.scope"
	answer "$work/d.db" "undelete $3" | grep -c '^put'
}
for selection in '/app/ --prefix' --kind=pods; do
	is "3 and 2 keys of $selection" "$(restored 3 2 "$selection")" 5
	has "$work/err" 'deleted at several revisions'
	is "2 and 2 keys of $selection" "$(restored 2 2 "$selection")" 4
	is "2 and 3 keys of $selection" "$(restored 2 3 "$selection")" 3
	has "$work/err" '--since=1 includes them'
done

# A deleted key that exists again is left out, and undelete says so.
printf '%s\n' 'put again good' 'del again' 'put again default' 'put gone 1' 'del gone' 'put gone 2' 'del gone' 'lease grant 60' \
	'put leased 1 --lease=1' 'lease revoke 1' "snapshot save $work/again.db --to-host" | "$ETCDSCOPE" run - >/dev/null
is 'undelete of a key that exists again' "$(answer "$work/again.db" 'undelete a --prefix')" ''
has "$work/err" 'no key is left to restore'
has "$work/err" 'deleted keys that exist again are left out'
is 'undelete of it and another' "$(answer "$work/again.db" 'undelete "" --prefix' | grep '^put')" 'put -- "gone" "2"'
has "$work/err" 'deleted keys that exist again are left out'
is 'undelete of its saved value' "$(answer "$work/again.db" 'undelete again' | grep '^put')" 'put -- "again" "default"'
is 'undelete of it since its deletion' "$(answer "$work/again.db" 'undelete again --since=3')" ''
has "$work/err" 'deleted keys that exist again are left out'
is 'undelete of its earlier value' "$(answer "$work/again.db" 'undelete again --rev=2' | grep '^put')" 'put -- "again" "good"'
answer "$work/again.db" 'undelete g --prefix' >/dev/null
is 'messages for a key that was deleted twice' "$(grep -c 'exist again' "$work/err")" 0
answer "$work/again.db" "undelete '' --prefix --out=$work/again.db" >/dev/null
is 'the error among other messages' "$(grep -c 'name a new file$' "$work/err")" 1

# A snapshot with the stored objects of a real cluster
values=tests/fixtures/kubernetes
for file in $values/*.b64; do
	printf 'put /registry/%s "%s"\n' "$(basename "$file" .b64)" "$(base64 -d <"$file" | od -An -v -tx1 | tr -d ' \n' | sed 's/../\\x&/g')"
done >"$work/objects.scope"
echo "snapshot save $work/k.db --to-host" >>"$work/objects.scope"
for time in first second; do
	try run "$work/objects.scope"
	is "status of the $time run" $status 0
done
for name in pod node deployment lease secret; do
	printf 'get /registry/%s | auger decode\n' $name | "$ETCDSCOPE" open "$work/k.db" >"$work/yaml"
	is "$name" "$(cat "$work/yaml")" "$(grep -v '^  resourceVersion' $values/$name.yaml)"
done
is 'the version with -o' "$(answer "$work/k.db" 'get /registry/pod -o yaml' | grep -c '^resourceVersion')" 1
is 'documents of a range' "$(answer "$work/k.db" 'get /registry/event --prefix -o yaml' | grep -c '^---')" 2
answer "$work/k.db" 'show numbers --limit=0\nhistory /registry/lease --prefix\nlease list | auger decode' >/dev/null
has "$work/out" 'encrypted (aescbc)'
has "$work/out" "$(sed -n 's/^  renewTime: "\(.*\)\..*/\1Z/p' $values/lease.yaml)  put /registry/lease <Lease, "
has "$work/err" 'auger decode must directly follow a get'

# A time after the last renewal of a Lease object, which is at 16:56:57 in k.db
cp $db "$work/other.db"
late=2026-12-24T17:56Z
for line in "deleted --since=$late" "history --since=$late" "undelete /registry/deployment -o yaml --rev=$late" "goto $late" "diff start $late" \
	"diff $late other.db" "deleted --since=$late -w json"; do
	echo "$line" | "$ETCDSCOPE" open "$work/k.db" "$work/other.db" >"$work/out" 2>"$work/err"
	is "status of $line" $? 0
	is "warnings of $line" "$(grep -c "WARNING: 2026-12-24T17:56:00Z is after .* 2026-12-24T16:56:57Z" "$work/err")" 1
	is "output of $line" "$(cat "$work/out")" \
		"$(echo "$line" | sed "s/$late/2026-12-24T17:57+01:00/" | "$ETCDSCOPE" open "$work/k.db" "$work/other.db" 2>"$work/err")"
	is "warnings within a minute, of $line" "$(grep -c 'last known time' "$work/err")" 0
	for local in 2026-12-24T16:57 2026-12-24T16:57:00 2026-12-24T16:57:00.5; do
		echo "$line" | sed "s/$late/$local/" | "$ETCDSCOPE" open "$work/k.db" "$work/other.db" >"$work/out" 2>"$work/err"
		is "status and output of $line with $local" "$? $(cat "$work/out")" '2 '
		has "$work/err" 'a time with a zone'
	done
done

printf 'put k%s @repeat(50000,x)\n' 1 2 3 4 5 | sed "\$a\\
snapshot save $work/long.db --to-host" | "$ETCDSCOPE" run - >/dev/null
is 'filters of a long answer' "$(answer "$work/long.db" 'get k --prefix | wc -l\nget k --prefix | grep k\nget k --prefix | head -1' | tr '\n' ' ')" '10 k1 k2 k3 k4 k5 k1 '

answer "$work/k.db" 'watch /registry/pod --rev=1' >/dev/null
has "$work/out" 'PUT /registry/pod "<Pod, 2.9 kB>"'

printf '%s\n' 'user add root:pw' 'user grant-role root root' 'auth enable' "snapshot save $work/auth.db --to-host --user=root:pw" |
	"$ETCDSCOPE" run - >/dev/null
is 'a user, without a login' "$(answer "$work/auth.db" 'user get root' | tail -1)" 'Roles: root'
echo "new --from=$work/auth.db" | "$ETCDSCOPE" run - >"$work/out"
has "$work/out" 'authentication is turned off'

# No file is replaced
sum=$(cksum <"$work/k.db")
echo "snapshot save $work/k.db --to-host" | "$ETCDSCOPE" repl >"$work/out" 2>"$work/err"
has "$work/err" 'exists and is left alone'
answer "$work/k.db" "snapshot save $work/k.db\nundelete /registry/pod --out=$work/k.db"
is 'the file' "$(cksum <"$work/k.db")" "$sum"
echo "snapshot save $work/.profile --to-host" | "$ETCDSCOPE" run - >"$work/out"
has "$work/out" 'needs a name that ends in .db'

# Each answer is one line of JSON
if command -v python3 >/dev/null; then
	printf '%s\n' status verify 'get "" --prefix' 'watch --rev=17 --prev-kv' history deleted 'diff 17' 'undelete / --prefix --rev=end -o yaml' \
		'show numbers' 'goto 19' back compare log 'entry 12' step 'use 2' wal replay status 'endpoint hashkv' compare |
		"$ETCDSCOPE" -w json open tests/fixtures/kubernetes.db tests/fixtures/*.wal >"$work/out" 2>"$work/err"
	is 'lines of JSON' "$(python3 -c 'import json, sys; print(len([json.loads(l) for l in sys.stdin]))' <"$work/out")" 20
fi
finish
