# A recording as a regression test: the scenario of etcdscope-script(5), and --keep.
. tests/e2e/cli/expect.inc
sed -n '/^as A lock m &$/,/^save /p' man/etcdscope-script.5 >"$work/scenario"
cd "$work" || exit 1

verifies() # what, path, summary
{
	try run --verify "$2"
	is "$1" "$status $(tail -1 out)" "$3"
}

outcome() # script
{
	sed -n -e 's/^|   holder  \([AB]\) .*/\1/p' -e 's/^| \(S.\) is the leader.*/\1/p' "$1" | tr '\n' ' '
}

for front_end in repl --plain; do
	rm -rf failover.scope ci asked
	{ echo 'new --etcd=3.6' && cat scenario; } | "$ETCDSCOPE" $front_end >printed 2>&1 || complain "$(cat printed)"
	is "the outcome in $front_end" "$(outcome failover.scope)" 'B S2 '

	# A question before any command needs no update.
	mkdir ci asked
	lines=$(grep -n '^[a-z]' failover.scope | sed -e 1d -e 's/:.*//')
	for question in $lines; do
		awk -v question="$question" 'NR == question { print "#? What happens?" } { print }' \
			failover.scope >"asked/$question.scope"
	done
	verifies 'with a question' asked '0 7 passed, 0 failed'
	for version in 3.4 3.5 3.6 3.7; do
		try run --verify --etcd=$version asked failover.scope
		is "on etcd $version" "$status $(cat out)" '0 8 passed, 0 failed'
	done

	# A put and a question, each before every command.
	for put in $lines; do
		for question in $lines; do
			awk -v put="$put" -v question="$question" 'NR == put { print "put k v" }
				NR == question { print "#? What happens?" } { print }' failover.scope >"ci/$put-$question.scope"
		done
	done
	verifies 'before the update' ci '1 0 passed, 49 failed'
	try run --update ci
	is 'the update' "$status $(cat err)" '0 '
	for script in ci/*; do
		is "the outcome of $script" "$(outcome "$script")" 'B S2 '
	done
	verifies 'after the update' ci '0 49 passed, 0 failed'
done
for change in 's/holder  B/holder  A/' 's/S2 is the leader/S3 is the leader/'; do
	sed "$change" failover.scope >ci/changed.scope
	verifies "$change" ci '1 49 passed, 1 failed'
done

# --etcd overrides every way to name a version.
for naming in 'put k v' 'set etcd 3.6' 'new --etcd=3.6' 'new --etcd 3.4' 'set etcd 3.6; new' 'set history on; new --etcd=3.6; put k v; back'; do
	printf '%s\n' "$naming" 'version | head -1' >v.scope
	try run --etcd=3.5 v.scope
	is "--etcd=3.5 with $naming" "$status $(tail -1 out)" '0 etcdctl version: 3.5.16'
	try run --update v.scope
	try run --verify --etcd=3.5 v.scope
	is "--verify --etcd=3.5 with $naming" "$status $(grep '^+|' out)" '1 +| etcdctl version: 3.5.16'
done
printf '%s\n' 'set etcd 3.6' 'set snapshot-count' >v.scope
try run --etcd=3.4 v.scope
is "the pinned version's default" "$(cat out)" 100000
for other in --update --transcript --grade; do
	try run --etcd=3.5 $other v.scope
	is "--etcd with $other" "$status $(cat out)" '2 '
	has err '--etcd cannot be combined'
done
try run --verify --etcd=3.3 v.scope
has err 'expected 3.4, 3.5, 3.6 or 3.7'

session() # options, lines; leaves s.scope
{
	options=$1
	shift
	rm -f s.scope
	# shellcheck disable=SC2086 # several words
	printf '%s\n' 'record s.scope' "$@" | "$ETCDSCOPE" $options >printed 2>&1
}

commands()
{
	grep '^[a-z]' s.scope | grep -v '^set etcd ' | tr '\n' ,
}

session repl 'put k v' leader jobs show 'jobs --keep' 'show --keep' 'leader --keep=false' 'leader --keep --help' \
	'show --keep store | grep k' 'leader --keep' undo
is 'only kept commands' "$(commands)" 'put k v,jobs --keep,show --keep,show --keep store | grep k,'
verifies 'kept commands' s.scope '0 1 passed, 0 failed'

session repl 'show --keep members' 'show screen --keep' 'show nothing --keep' 'kill S9' 'show exit --keep' 'get k --rev=9' \
	'show exit --keep'
is 'what cannot be kept' "$(commands)" 'show --keep members,show screen --keep,get k --rev=9,show exit --keep,'
has printed '`show exit` cannot be kept'
has s.scope '| exit status 1'
verifies 'a kept status' s.scope '0 1 passed, 0 failed'

# Every view that can be kept, also with ASCII pictures, after moves, and within a command.
views=$(for view in counters quorum quorums numbers locks net files exit 'copies k' writes kube watch leases store disk S1; do
	echo "show $view --keep"
done)
for options in repl --plain 'repl --ascii'; do
	for moves in 'wait 1' 'back; back event'; do
		session "$options" 'kube on' 'lease grant 9' 'put k v' 'put k w' "$moves" "$views" 'goto 1' 'goto end' 'save s.scope'
		is "views in $options" "$(grep -c -e --keep s.scope)" 16
		verifies "views in $options after $moves" s.scope '0 1 passed, 0 failed'
	done
done

finish
