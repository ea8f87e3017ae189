# The name of `as NAME` stands for the client's running command or watcher.
. tests/e2e/cli/expect.inc

play() # lines; leaves $status, $work/out, $work/err
{
	printf '%s\n' "$@" >"$work/f.scope"
	try run "$work/f.scope"
}

# A name has the effect of the number, also in a set-up, where commands have no numbers.
for ending in kill 'kill --power' interrupt terminate; do
	for first in r1:A r2:B; do
		play 'as A lock m &' 'as B lock m &' "$ending ${first%:*}" 'show locks' 'wait 70' 'show locks'
		by_number=$(cat "$work/out")
		for question in '' '#? Who holds the lock?'; do
			play 'as A lock m &' 'as B lock m &' "$question" "$ending ${first#*:}" 'show locks' \
				'wait 70' 'show locks'
			is "$ending $first $question" "$status $(cat "$work/out")" "0 $by_number"
		done
	done
done

for question in '' '#? Who waits?'; do
	play 'as A lock m &' 'as B lock m &' "$question" 'why B' 'why A' 'drop B' 'interrupt A' 'why B' \
		'resume B' 'why B'
	is "a waiter's status" "$status" 0
	for text in 'is waiting for the lock "m": the key "m/1" of A' 'is running, and nothing holds it up' \
		'its watch has not reported that yet' m/2; do
		has "$work/out" "$text"
	done
done

# The name labels a command's late output.  Watch events keep their number.
for question in '' '#? Who holds the lock?'; do
	play 'as W watch k' 'as A put k v &' 'as "B 2" get k --rev=9 &' "$question" 'stepping on' 'as C del x' 'step command'
	for line in 'A: OK' 'w1: PUT k v' 'B 2: Error: etcdserver: mvcc' 'C: 0'; do
		is "the label of $line" "$(grep -c "^$line" "$work/out")" 1
	done
done
play 'as "\x1b[2Jx\n" put k v &'
is 'the lines of a name with control characters' "$(wc -l <"$work/out") $(grep -c "$(printf '\033')" "$work/out")" '1 0'

play 'as A lock m &' '#? Who waits?' 'as "B 2" lock m &' 'lock m &' 'as W watch k' 'watch k' jobs
is 'jobs' "$(tail -5 "$work/out")" "-     acquired  as A lock m
r1    waiting   as 'B 2' lock m
r2    waiting   lock m
w1    running   as W watch k
w2    running   watch k"

# Earlier releases stored --at with a client, so a script still kills it.
for name in A r1; do
	play 'as A lock m &' "kill $name --at=commit" jobs
	is "a script's --at for $name" "$status $(tail -1 "$work/out")" '0 no background commands or watchers'
	has "$work/out" 'note: --at was ignored'
	play 'as A lock m &' "kill $name --power --term"
	has "$work/out" 'note: --term was ignored'
done

play 'as A lock m &' 'as B lock m &' '#? Who waits?' 'drop B' 'why B'
has "$work/out" "B's watcher is disconnected and gets no events. \`resume B\` reconnects it"

play 'stepping on' 'as A put k v' 'kill A' 'jobs'
is 'a held command' "$status $(tail -1 "$work/out")" '0 no background commands or watchers'

play 'as W watch k' 'drop W' 'put k v' 'why W' 'resume W' 'stall W' 'stall --off W' 'unwatch W' 'jobs'
is 'a watcher' "$status $(tail -1 "$work/out")" '0 no background commands or watchers'
has "$work/out" 'resume w1'
has "$work/out" 'w1: PUT k v'
play 'as W watch k' 'kill W'
has "$work/out" '`unwatch` ends a watcher'

for command in kill interrupt terminate why drop unwatch; do
	for second in 'lock n &' 'watch k'; do
		play 'as A lock m &' "as A $second" "$command A" 'jobs'
		has "$work/out" '2 running commands are named "A"'
		is "$command with a shared name" "$status $(grep -c '^[rw][0-9]  ' "$work/out")" '2 2'
	done
done
play 'as A put k v' 'as A lock m &' 'interrupt A' 'jobs'
is 'a name that an ended command had too' "$status $(tail -1 "$work/out")" '0 no background commands or watchers'
play 'as A lock m &' 'as B lock m &' 'kill A B'
has "$work/out" 'A is a client, not a member'
play 'as A lock m &' '#? Now' 'interrupt r1'
has "$work/out" "expected a client's name, such as A"

# etcdctl releases its lock after SIGTERM, but not after SIGKILL.
for ending in 'kill A:A' 'kill --power A:A' 'kill --term A:B' 'kill --term r1:B'; do
	play 'as A lock m &' 'as B lock m &' "${ending%:*}" 'show locks'
	has "$work/out" "holder  ${ending#*:} "
done

play 'as A lock m &' 'kill a' 'restart a' 'kill A' 'kill A'
is 'a mistyped client' "$(grep -c 'unknown member' "$work/out") $(grep -c 'or a running client such as A$' "$work/out")" '3 1'

# Other names hide a client's.
hides() # name, commands in front
{
	play "$2" "as $1 lock m &" "kill $1" 'jobs'
	has "$work/out" 'lock m'
}
hides S3 ''
hides follower ''
hides leader ''
hides scheduler 'kube on'
hides P1 'grpc-proxy start'
play 'as r2 lock m &' 'as B lock n &' 'kill r2' 'jobs'
is 'a number as a name' "$(tail -1 "$work/out")" 'r1    acquired  as r2 lock m'
play 'as 1 lock m &' 'why 1'
has "$work/out" 'ease 1'

play 'help as'
tr -s ' \n' ' ' <"$work/out" >"$work/help"
has "$work/help" '`unwatch` that of a watcher'

finish
