# `help` and --help fit the screen, the examples in `help` run, and technical terms have a glossary entry.
set -u
status=0

fail()
{
	echo "$*"
	status=1
}

say() { printf '%s\n' "$@" | "$ETCDSCOPE" repl 2>&1; }

[ "$(say help | wc -l)" -le 22 ] || fail 'help does not fit 24 rows'
say help 'help all' 'help words' 'kubectl help' 'kubectl help get' | grep '.\{80\}' && fail 'help is wider than the screen'
for mode in '' open serve connect ctl sim why; do
	# shellcheck disable=SC2086
	"$ETCDSCOPE" $mode --help | grep '.\{81\}' && fail "$mode --help is wider than the screen"
done
# Examples must stay on one line.
{
	say 'help all' | sed -n 's/^  \([a-z][a-z -]*[a-z]\)  *[A-Z].*/\1/p'
	say 'help all' | sed -n '/^Rarely/,/^$/s/^  //p' | tr '\n' ' ' | tr ',' '\n' | sed 's/^ *//'
	say 'help auth' 'help user' 'help role' 'help check' 'help downgrade' | sed -n 's/^  \([a-z]* [a-z-]*\)   *[A-Z].*/\1/p'
} | sed 's/^/help /' | "$ETCDSCOPE" repl >"$TMPDIR/commands"
[ "$(grep -c '^Usage:' "$TMPDIR/commands")" -ge 100 ] || fail 'the commands of help all were not found'
grep -v '^Example:' "$TMPDIR/commands" | grep '.\{81\}' && fail 'the help of a command is wider than the screen'
say 'help par' | grep -q '^Usage: partition ' || fail "help par does not abbreviate partition: $(say 'help par')"
say 'help split-brain' | grep -q '^check-quorum' || fail 'help does not find a term with a hyphen'
say 'help slow disk' | grep -q '^  help disk ' || fail 'help slow disk does not name the command'
say 'help deadline exceeded' | grep -q '^  why context deadline exceeded$' || fail 'help does not pass an error message on to why'
say 'next step' | grep -q '^next with an argument' || fail 'the error of next step also blames plain next'
say 'help set check' | grep -q 'Default: depends on the mode' || fail 'help prints a default that no mode uses'
[ "$(say set | wc -l)" -le 8 ] || fail 'set lists more than the common settings'
say 'set watch-batch 5' set | grep -q '^watch-batch  *5 .*1000' || fail 'set omits a changed setting'
say 'set watch-progress-notify-interval 1m' set 'help set' 'help channel' | grep '.\{80\}' && fail 'set or a search is wider than the screen'
[ "$(say 'help all' | sed -n '2,7s/^  \([a-z]*\) .*/\1/p' | xargs)" = 'put get compact wait kill partition' ] ||
	fail 'help all does not begin with the six commands'
# A word that names nothing, then a name that the search must find.
for pair in revison:revision freezes:pause-member xyzzy:unknown oneway:cut asymmetric:cut --keys-only:get w1:watch r2:why; do
	say "help ${pair%:*}" | grep -qE "^(  help )?${pair#*:} " || fail "help ${pair%:*} does not find ${pair#*:}"
done
say 'help all' | grep -q 'pause-member' || fail 'help all is incomplete'
[ "$(say 'help etcdctl put')" = "$(say 'help put')" ] || fail 'help does not accept the word etcdctl'

# txn reads further lines.
examples=$(say help | sed -n '2,/^More help/s/^  \(.\{16\}\).*/\1/p' | grep -v '^txn')
[ "$(echo "$examples" | wc -l)" -ge 12 ] || fail 'no examples were found'
(cd "${TMPDIR:-/tmp}" && say "$examples") | grep -E '^(Error|etcdscope):' && fail 'an example failed'

# Each term must print its entry's heading. The script names that heading in a comment before each command.
awk -F '[:,] ' '/^[^#]/ { for (i = 2; i <= NF; i++) print "# " $1 "\nhelp " $i }' tests/e2e/docs/terms.txt |
	"$ETCDSCOPE" run --transcript - | awk '
	/^# / { heading = substr($0, 3) }
	/^help / { command = $0; missing[command] = heading; count++ }
	$0 == "| " heading { delete missing[command] }
	END {
		for (command in missing) { print command " does not print the entry " missing[command]; failed = 1 }
		exit failed || count < 300
	}' || fail 'the glossary does not cover terms.txt'

messages=$(grep -oh 'Msg[A-Z][A-Za-z]*' demos/*.scope | sort -u)
for term in raft mvcc $messages; do
	say "help $term" | grep -E 'unknown|ambiguous|^Usage:' && fail "help $term has no definition"
done
invariants=$(grep -ohE '"[A-Z][a-z]*( [A-Z][A-Za-z-]*)+"' src/sim/invariants/*.c src/modes/sim/*.c | tr -d '"' | sort -u)
[ "$(echo "$invariants" | wc -l)" -ge 30 ] || fail 'the names of the invariants were not found'
echo "$invariants" | sed 's/^/help /' | "$ETCDSCOPE" repl 2>&1 | grep -E 'unknown|ambiguous|^Usage:' && fail 'an invariant has no definition'
# A term, then a word of its definition.
for pair in fsynced:durable revoked:lease publish:URLs batch:bbolt NotReady:taint Secrets:credentials lag:applied leader-send:fsync; do
	say "help ${pair%:*}" | grep -q "${pair#*:}" || fail "help ${pair%:*} does not mention ${pair#*:}"
done
# A command, then a word of what learners ask about it.
for pair in 'lease grant:election' lease:DELETE compaction:CompactRevision history:--rev get:mod_revision watch:unwatch 'set etcd:terminal' \
	'lease checkpoint:lease-checkpoint' 'snapshot count:snapshot-count' 'member foo:promote'; do
	say "help ${pair%:*}" | grep -q -e "${pair#*:}" || fail "help ${pair%:*} does not mention ${pair#*:}"
done
say help | grep -q 'unwatch w1' || fail 'help does not say how to cancel a watch'
say 'help lease' | grep -q 'time to live' || fail 'help lease does not define the term'
for command in put txn 'lease grant' lease kill new save theme; do
	[ "$(say "$command --help")" = "$(say "help $command")" ] || fail "$command --help differs from help $command"
done
say 'help all' | grep -E '^  (continue|previous|watcher|terminate|layout|focus|scroll) ' && fail 'help all lists a hidden command'
for word in leader share '`undo`'; do
	say 'help all' | grep -q -e "^  $word " -e "^  back .*$word" || fail "help all omits $word"
done
for name in election-timeout pre-vote; do
	[ "$(say "help $name" | tail -n 1)" = "$(say "help set $name" | tail -n 1)" ] || fail "help $name omits the setting"
done
for flag in --election-timeout --election-timeout=500; do
	[ "$(say "help $flag")" = "$(say 'help election-timeout')" ] || fail "help $flag differs from help election-timeout"
done
[ "$(say 'help --command-timeout')" = "$(say 'help flags')" ] || fail 'help does not explain a global flag'

say 'help versions' >"$TMPDIR/versions"
for topic in upgrade 3.5 3.7; do
	say "help $topic" | cmp - "$TMPDIR/versions" || fail "help $topic does not print the table of versions"
done
grep -E '^(yes|no) .{70}' "$TMPDIR/versions" && fail 'the table of versions is too wide for the manual'
grep '^yes yes yes yes' "$TMPDIR/versions" && fail 'the table of versions has a row without a difference'
# The start of a row, commands, and text that they print on the versions for which the row says yes.
while IFS=: read -r row commands text; do
	cells=$(for version in 3.4 3.5 3.6 3.7; do
		if say "new --etcd=$version" "$commands" | grep -q "$text"; then printf 'yes '; else printf 'no  '; fi
	done)
	grep -qF "$cells $row" "$TMPDIR/versions" || fail "the table of versions lacks: $cells $row"
done <<'EOF'
`member list` and:kill S2 S3; member list:^Error
A watch from a negative:watch a --rev=-1:canceled
get --stream:put a 1; get a --stream:^1$
`auth status` needs:user add root --new-user-password=r; auth enable; auth status:Status. true
get --count-only:get a --count-only -w fields:^"Count"
snapshot status:snapshot save s.db; snapshot status s.db: kB$
EOF
say 'help terminate' | grep -q SIGTERM || fail 'a hidden command has no help'
exit $status
