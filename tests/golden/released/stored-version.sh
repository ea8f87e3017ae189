#!/bin/sh
# Work of release 40329507, whose scripts and exercises ran on etcd 3.4.  Each uses a command that 3.6 lacks, or prints its version.
# The journals are of sessions that were killed at a terminal; @WORK@ stands for their directory.
# shellcheck source=tests/e2e/cli/expect.inc
. tests/e2e/cli/expect.inc
cp -R tests/golden/released/40329507/version/. "$work"
cd "$work" || exit
export XDG_DATA_HOME="$work/data"

verifies() { try run "$@"; is "run $*" "$status $(tail -n 1 out)" '0 1 passed, 0 failed'; }
repl() { printf '%s\n' "$@" | "$ETCDSCOPE" repl >out 2>&1; }

# A recording, in each reader, and after two updates.
verifies --verify recording.scope
try run recording.scope
has out '8c7f7199, 2, 7, 25 kB'
has out 'etcdctl version: 3.4.23'
for open in demo source; do
	repl "$open recording.scope" 'goto end' "save $open.scope"
	is "the versions after $open" "$(grep -e '^set' -e '^new' $open.scope | tr '\n' ,)" 'set etcd 3.4,new --etcd=3.4 --store=kine,new --etcd=3.4,'
	has $open.scope '| 8c7f7199, 2, 7, 25 kB'
done
sed 's/^snapshot status/snapshto status/' recording.scope >typo.scope
line=$(grep -n '^snapshto' typo.scope | cut -d: -f1)
for open in demo source; do
	repl "$open typo.scope"
	has out "typo.scope:$line:"
done
for round in 1 2; do
	try run --update recording.scope
	is "the version after update $round" "$(grep -e '^set' -e '^new' recording.scope | tr '\n' ,)" \
		'set etcd 3.4,new --etcd=3.4 --store=kine,new --etcd=3.4; version,'
	verifies --verify=all recording.scope
done
is 'its title' "$(head -n 1 recording.scope)" '# A recording'

# The version is no part of a sourced lesson's first step.
printf '%s\n' '# Title' '#? Who leads?' leader '# recorded by etcdscope 1.0.24' >question.scope
repl 'source question.scope' 'save sourced.scope'
is 'a sourced lesson' "$(head -n 4 sourced.scope | tr '\n' ,)" '# Title,set etcd 3.4,#? Who leads?,leader,'

printf '%s\n' '# Recorded by etcdscope serve. It holds every value that clients wrote.' '# recorded by etcdscope 1.0.24' version |
	"$ETCDSCOPE" run - >out
has out 'etcdctl version: 3.4.23'

# Restores a session, types the commands, and kills it again.
continue_session() # NAME COMMAND...
{
	export XDG_STATE_HOME="$work/$1"
	if [ ! -d "$1" ]; then
		mkdir -p "$1/etcdscope"
		sed "s,@WORK@,$work," "$1.journal" >"$1/etcdscope/journal-1"
	fi
	shift
	rm -f input saved.scope
	mkfifo input
	"$ETCDSCOPE" --restore repl <input >out 2>&1 &
	exec 3>input
	printf '%s\n' "$@" 'save saved.scope' >&3
	while [ ! -s saved.scope ] && kill -0 $!; do sleep 0.05; done
	kill -KILL $! && wait
	exec 3>&-
	! grep -e 'cannot run' -e 'nothing is being recorded' -e 'is kept in' -e 'Error' out || complain "$XDG_STATE_HOME was not restored whole"
}

for round in 1 2; do
	continue_session free "put round $round" version
	has out 'etcdctl version: 3.6.14'
	is 'the title of free play' "$(head -n 1 free.scope)" '# My notes'
	has free.scope "put round $round"
	verifies --verify=all free.scope

	continue_session lesson "put round $round" 'snapshot status backup.db'
	has out '6278a666, 3, 8, 25 kB'
	is 'the title of the lesson' "$(head -c 10 lesson.scope)" '# Demo 22:'
	has lesson.scope "put round $round"
	verifies --verify=all lesson.scope
done
has lesson.scope 'put mine 1'
is 'copies of the recordings' "$(ls free.scope?* lesson.scope?* 2>/dev/null)" ''

# The teacher's exercise names no version, and its solution needs etcdctl 3.4.
grades() { "$ETCDSCOPE" run --grade=csv --exercises=exercises "$1" | sed 1d | cut -d, -f2,3,6 | tr -d '"\r' | tr '\n' ' '; }
is 'the old hand-in' "$(grades hand-in.scope)" 'backup,pass,3 swap,pass,1 '
is 'an old solution' "$(grades solutions/backup.scope)" 'backup,pass,3 '
sed '/^# recorded by/s/1.0.24/1.0.25/' hand-in.scope >on-3.6.scope
is 'the same commands on 3.6' "$(grades on-3.6.scope | cut -d, -f1,2)" 'backup,fail'

mkdir -p data/etcdscope
cp -R solutions data/etcdscope/
cp exercises/backup.scope .
for round in 1 2; do
	repl 'exercise lost-quorum' 'kill S4 S5' 'restart S5 --force-new-cluster' 'wait 3' "save --solutions mixed-$round.scope"
	is "hand-in $round" "$(grades mixed-$round.scope)" 'backup,pass,3 lost-quorum,pass,2 swap,pass,1 '
	is 'its versions' "$(sed -n 's/^exercise .* --etcd=//p' mixed-$round.scope | tr '\n' ' ')" '3.4 3.6 3.4 '
done

# The attempt was killed after its `snapshot restore`.
rm -r data/etcdscope/solutions
continue_session solve 'kill S1'
continue_session solve 'start S1 --data-dir=r' 'save --solutions resumed.scope'
is 'the resumed attempt' "$(grades resumed.scope | cut -d' ' -f1)" 'backup,pass,3'
finish
