# Attempts that a goal must tell apart by its rule.  The verdicts are model-labelled.
. tests/e2e/cli/expect.inc

# Each line is a verdict, an exercise, a part of the message or `-`, and commands, separated by " :: ".
n=0
while IFS= read -r row; do
	n=$((n + 1))
	printf '%s\n' "$row" | awk -F ' :: ' '{ print "exercise " $2; for (i = 4; i <= NF; i++) print $i }' >"$work/$n.scope"
	try run --grade "$work/$n.scope"
	is "$row" "$(sed -n '1s/^[^ ]* \([a-z]*\).*/\1/p' "$work/out")" "${row%% *}"
	part=$(printf '%s\n' "$row" | awk -F ' :: ' '{ print $3 }')
	[ "$part" = - ] || has "$work/out" "$part"
done <<'END'
fail :: swap :: neither the old pair :: stepping on :: put /primary db2 & :: put /standby db1 & :: stepping off :: wait 1
fail :: swap :: neither the old pair :: stepping on :: del /primary & :: txn then 'put /primary db2' 'put /standby db1' & :: stepping off
pass :: swap :: - :: put /x 1 :: put /primary db1 :: txn then 'put /primary db2' 'put /standby db1'
fail :: counter :: rises by your 1 :: txn if 'value("/n") = "5"' then 'put /n 6' :: stop if $TXN = SUCCESS :: txn if 'value("/n") = "6"' then 'put /n 7' :: stop if $TXN = SUCCESS :: put /n 8
fail :: counter :: - :: get /n :: txn if 'mod("/n") = "$MOD"' 'create("/n") = "2"' then 'put /n $((VALUE+1))' :: retry if $TXN = FAILURE
fail :: counter :: - :: get /n :: txn if 'mod("/n") = "$REV"' then 'put /n $((VALUE+1))' :: retry if $TXN = FAILURE
fail :: counter :: is text :: get /n :: put /n $VALUE+1
pass :: counter :: - :: get /n :: txn if 'value("/n") = "$VALUE"' then 'put /n $((VALUE+1))' :: retry if $TXN != SUCCESS
pass :: counter :: - :: get /n :: txn if 'version("/n") = "$VERSION"' then 'put /n $((VALUE+1))' :: retry if $TXN = FAILURE
pass :: counter :: - :: stop if $TRIES > 5 :: TRIES=$((TRIES+1)) :: get /n :: txn if 'mod("/n") = "$MOD"' then 'put $KEY $((VALUE+1))' :: retry if $TXN = FAILURE
fail :: counter :: :3: fail counter: Line 2 uses $value :: get /n :: put /n $((value+1))
fail :: counter :: :3: fail counter: Your program started 8 times without finishing. Line 2 fails. Error: :: get /n :: txn if 'mod("/n") == "$MOD"' then 'put /n 6' :: retry if $TXN = FAILURE
fail :: counter :: Line 3 keeps starting it again :: get /n :: txn if 'mod("/n") = "0"' then 'put /n 6' :: retry if $TXN = FAILURE
pass :: counter :: - :: put /n 1 :: retry if $TXN = FAILURE :: insert 1 get /other :: insert 2 get /n :: edit 3 txn if 'mod("/n") = "$MOD"' then 'put /n $((VALUE+1))' :: remove 1
rejected :: counter :: line 1: `del /n` is not allowed :: get /n :: edit 1 del /n
rejected :: counter :: expected 1 to 1 :: get /n :: remove 2
rejected :: counter :: expected a request :: get /n :: edit 1 new
pass :: catch-up :: - :: watch /jobs/ --prefix :: watch /jobs/ --prefix --rev=5
pass :: catch-up :: - :: watch /jobs/ /jobs0 --rev=5
pass :: catch-up :: - :: watch /motd :: watch /jobs/ /jobs0 --rev 5
pass :: catch-up :: - :: watch /motd :: watch --rev 5 --prefix=true /jobs/ --prev-kv
fail :: catch-up :: /jobs-old :: watch /motd :: watch --rev 5 --prefix=true /jobs --prev-kv
fail :: catch-up :: added later :: watch /jobs/a /jobs/d --rev=5 :: watch /jobs/ --prefix --rev=99
fail :: catch-up :: added later :: watch /jobs/a /jobs/d --rev=5 :: watch /jobs --prefix --rev=99
fail :: catch-up :: added later :: watch /jobs/a /jobs/d --rev=5 :: watch /jobs/ /jobs0 --rev=99
fail :: catch-up :: added later :: watch /jobs/a /jobs/d --rev=5 :: watch /jobs/ --prefix=false --rev=5
fail :: list-then-watch :: - :: get /jobs/ --prefix --limit=10 :: watch /jobs/ --prefix --rev=$((REV+1))
fail :: catch-up :: - :: quit :: watch /jobs/ --prefix --rev=5
fail :: catch-up :: - :: watch /jobs/a --rev=5 :: watch /jobs/c --rev=5
fail :: list-then-watch :: - :: get /jobs/a :: watch /jobs/ --prefix --rev=5
fail :: list-then-watch :: - :: get /jobs/ --prefix :: R=$((REV+1)) :: watch /jobs/b --rev=$R :: watch /jobs/c --rev=$R
fail :: list-then-watch :: - :: get /jobs/ --prefix --rev=4 :: watch /jobs/ --prefix --rev=5
fail :: list-then-watch :: - :: get /jobs/ --prefix --limit=3 :: watch /jobs/ --prefix --rev=$((REV+1))
fail :: list-then-watch :: - :: get /jobs/a /jobs/z :: watch /jobs/a /jobs/z --rev=$((REV+1))
pass :: list-then-watch :: - :: get /jobs/ --prefix --order=DESCEND --sort-by=KEY :: watch /jobs/ --prefix --rev=$((REV+1))
pass :: list-then-watch :: - :: get /jobs/ /jobs0 --keys-only :: watch /jobs/ /jobs0 --rev=$((REV+1))
pass :: list-then-watch :: - :: get /other :: R=$REV :: watch /jobs/ --prefix --rev=$((R+1)) :: get /jobs/ --prefix --rev=$R
fail :: fenced-write :: lease had expired :: txn if 'value("/report") = "draft"' then 'put /report from-A'
fail :: fenced-write :: lease had expired :: txn if 'create("/lock") < "3"' then 'put /report from-A'
fail :: fenced-write :: changed the lock :: txn if 'create("/lock") = "2"' then 'put /report from-A' else 'del /lock'
fail :: fenced-write :: changed the lock :: txn if 'create("/lock") = "2"' then 'put /report from-A' else 'put /lock me'
fail :: fenced-write :: changed the lock :: txn if 'create("/lock") = "2"' then 'put /report from-A' :: txn then 'del /lock'
pass :: fenced-write :: - :: txn if 'create("/lock") = "2"' then 'put /report from-A' 'del /lock'
fail :: fenced-write :: your report is written :: txn if 'create("/lock") = "2"' then 'put /report from-A' :: txn if 'create("/lock") = "2"' then 'put /report oops'
pass :: fenced-write :: - :: get /lock :: stop if $CREATE != 2 :: txn if 'mod("/lock") = "$MOD"' then 'put /report from-A'
pass :: stale-read :: - :: get /color --rev=2 :: partition S3 :: put /color blue :: get /color --endpoints=S3 --consistency=s
fail :: stale-read :: asks for an old value :: put /color blue :: get /color --rev=2 --consistency=s --endpoints=S2
fail :: stale-read :: :4: fail stale-read: Error: unknown flag: --consistancy :: partition S3 :: put /color blue :: get /color --endpoints=S3 --consistancy=s
pass :: 14 :: - :: partition S3 :: put /color blue :: get /color –endpoints=S3 –consistency=s
pass :: counter :: - :: get /n :: txn if ‘mod(“/n”) = “$MOD”’ then ‘put /n $((VALUE+1))’ :: retry if $TXN = FAILURE
pass :: elections :: - :: submit 4 :: submit s3 :: submit 2 :: submit one
fail :: claim :: did not own it :: put /started yes :: txn if 'create("/owner") = "0"' then 'put /owner A' 'get /owner' else 'get /owner' :: stop if $VALUE = A :: txn then 'del /started'
pass :: no-space :: - :: put /t 1 :: compact 7 :: defrag --cluster :: alarm disarm
fail :: no-space :: overwritten :: compact 7 :: defrag :: alarm disarm :: put /report x
fail :: lost-update :: both increments count :: as A get /n :: as A put /n 6 :: as B get /n :: as B put /n 7
fail :: lost-update :: read last :: as B get /n :: as A get /n :: as A put /n 6 :: as B get /n :: as B put /n 6
fail :: lost-update :: reads before it writes :: as A put /n 6 :: as B put /n 6
pass :: lost-update :: - :: as B get /n :: as A get /n :: as B put /n 6 :: get /n :: as A put /n 6
fail :: lease-expiry :: has no lease :: lease grant 5 :: put /services/web up :: wait 6
fail :: lease-expiry :: has time left :: lease grant 60 :: put /services/web up --lease=1 :: wait 6
fail :: kube-restore :: cache is ahead :: etcdutl snapshot restore backup.db --data-dir=r :: start S1 --data-dir=r :: wait 10
fail :: kube-restore :: - :: etcdutl snapshot restore backup.db --data-dir=r :: start S1 --data-dir=r :: wait 200
fail :: kube-restore :: - :: restart S1 :: wait 30
pass :: stale-read :: - :: pause-member S3 :: partition S3 :: put /color blue :: resume S3 :: get /color --endpoints=S3 --consistency=s
fail :: figure-8 :: Not met :: pause-member S2 S3 :: resume S2 S3
rejected :: stale-read :: `resume w1` is not allowed :: resume w1
rejected :: stale-read :: `as A resume S1` is not allowed :: pause-member S1 :: as A resume S1
rejected :: two-holders :: `resume S1` is not allowed :: resume S1
END

# A script ends at `quit`, but a transcript may hold another session.
printf '%s\n' 'exercise 6' 'watch /jobs/ --prefix --rev=5' quit 'exercise 3' 'end of "file' >"$work/quit.scope"
try run --grade "$work/quit.scope"
is 'the lines after quit' "$status" 0
printf 'S1> %s\n' 'exercise 3' quit 'exercise 6' 'watch /jobs/ --prefix --rev=5' quit >"$work/quit.scope"
try run --grade "$work/quit.scope"
has "$work/out" '1 passed, 1 failed'

# A wrong edit gets one error and changes nothing.
for wrong in 'remove 1-2' 'remove 2,3' 'remove 1.5' 'remove 1 --help' 'edit 2: get /z' 'insert 2. get /z' \
	'edit 2get /z' 'edit 2 get /z && get /y' 'edit 2 get /z; get /y' 'insert 1 X=1; Y=2'; do
	printf '%s\n' 'exercise 20' 'get /a' 'get /b' 'get /c' "$wrong" edit | "$ETCDSCOPE" repl >"$work/out" 2>"$work/err"
	is "errors of $wrong" "$(grep -o 'expected\|not allowed\|take one' "$work/err" | wc -l)" 1
	is "listings after $wrong" "$(sed -n 's/^note:  [1-9]  get //p' "$work/out" | tr -d '\n' | sed 's,^/a/b/c$,,')" ''
done
finish
