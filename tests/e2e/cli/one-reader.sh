# A script means the same to run, repl, source, demo and serve: it leaves the same store, or it is rejected for the same reason.
. tests/e2e/cli/expect.inc
cd "$work" || exit 1
modes='run repl source demo serve'
listen=--listen=127.0.0.1:0,127.0.0.1:0,127.0.0.1:0
if ! echo quit | "$ETCDSCOPE" serve $listen >/dev/null 2>&1; then
	echo 'skip: this build has no serve'
	modes=${modes% serve}
fi
all_modes=$modes
probe='get "" --prefix -w fields'

# Runs s.scope and then reads the store.  A script that quits cannot be followed by a probe in run and repl, so it has one itself.
play()
{
	case $1 in
	run) { cat s.scope && echo "$probe"; } | "$ETCDSCOPE" run - ;;
	repl) { cat s.scope && echo "$probe"; } | "$ETCDSCOPE" repl ;;
	source) printf '%s\n' 'source s.scope' "$probe" | "$ETCDSCOPE" repl ;;
	demo) printf '%s\n' 'demo s.scope' 'goto end' "$probe" | "$ETCDSCOPE" repl ;;
	serve) printf '%s\n' "$probe" quit | "$ETCDSCOPE" serve $listen s.scope ;;
	esac >out 2>err
}

# The keys and values in the last response, as "a=1 b=2".
store()
{
	awk -F '"' '/^"ClusterID"/ { all = "" } /^"Key"/ { all = all " " $4 } /^"Value"/ { all = all "=" $4 } END { print substr(all, 2) }' out
}

leaves() # the store, and the lines of the script
{
	expected=$1
	shift
	printf '%s\n' "$@" >s.scope
	for mode in $modes; do
		play "$mode" || complain "$mode fails on: $* ($(cat err))"
		is "the store after $mode of: $*" "$(store)" "$expected"
	done
}

is_rejected() # a part of the reason, and the lines of the script
{
	reason=$1
	shift
	printf '%s\n' "$@" >s.scope
	for mode in $modes; do
		play "$mode" && complain "$mode accepts: $*"
		grep -qF -- "$reason" err || complain "$mode of \"$*\" does not say \"$reason\": $(cat err)"
	done
}

# Prefixes, and flags before the command's name.
leaves 'a=1 b=2 c=3 d=4 e=5' '$ etcdctl put a 1' 'sudo etcdctl put b 2' '/usr/local/bin/etcdctl put c 3' \
	'kubectl exec -n kube-system etcd-0 -- etcdctl put d 4' 'etcdctl --endpoints=127.0.0.1:22379 put e 5'
leaves 'a=1 b=2' '$ etcdctl put a 1' 'put b 2'

# Variables.
leaves 'a=x y b=z' 'K=a' 'export V="x y"' 'etcdctl put $K "$V"' 'K=b' 'put $K z'
leaves 'b=2' 'kill S2' 'export ETCDCTL_ENDPOINTS=127.0.0.1:22379' 'put a 1' 'unset ETCDCTL_ENDPOINTS' 'put b 2'

# Separators.
leaves 'a=1 b=2' 'put a 1; put b 2'
leaves 'a=1 b=2' 'why; put a 1' 'why;put b 2' 'why;'
leaves 'a=1' 'put a 1' 'why etcdserver: no leader; try again later' # the rest of the line is an error's text
is_rejected 'a line of its own' 'why etcdserver: no leader; put b 2'
leaves 'a=1 b=2' 'put a 1 && put b 2 || put c 3'
leaves 'c=3 d=4' 'put a 1 --lease=7 && put b 2 || put c 3; put d 4'
leaves 'b=2' 'put a || put b 2'
leaves 'a=1 c=3' 'put a 1' '#? Is revision 2 kept?' 'compact 2' 'get a --rev=1 && put b 2' '#? And now?' 'get a --rev=2 &&' 'put c 3'
leaves 'a=1' 'put a 1 && get a' '| OK' '| a' '| 1'

# Input.
leaves 'a=1 b=2\n c=3\n d=4' 'etcdctl txn <<EOF' '' 'put a 1' '' '' 'EOF' 'etcdctl put b <<< 2' 'echo 3 | etcdctl put c' \
	'printf 4 | etcdctl put d'

# sleep, and filters.
leaves 'b=2' 'lease grant 2' 'put a 1 --lease=1' 'sleep 5 && put b 2'
leaves 'a=YQ== b=2' 'put a YQ== | cat' 'get a | head -2 | tail -1 | base64 -d | hexdump -C' 'get a | grep a | wc -l; put b 2'

# Pasted output, also where it could be read as a command, or comes from another cluster.
leaves 'b=2 k=v' '$ etcdctl put k v' 'OK' '$ etcdctl get k' 'k' 'v' 'put b 2'
leaves 'a=del a' 'etcdctl put a "del a"' 'OK' 'etcdctl get a' 'a' 'del a'
leaves 'a=1' 'etcdctl put a 1' 'OK' 'etcdctl get a' 'a' 'del a'
leaves 'a=1' '$ etcdctl lease grant 60' 'lease 694d77aa9e38260f granted with TTL(60s)' '$ etcdctl version' 'etcdctl version: 3.5.0' \
	'API version: 3.5' '$ etcdctl put a 1'
leaves 'a=1 b=2' '```' '$ etcdctl put a 1' 'OK' '```' 'Then write another key:' '```' '$ etcdctl put b 2' '```'

# Keys and values of another cluster never run.
for key in version k lock env new quit; do
	for value in blue 'del a' new; do
		leaves 'a=1 b=2' '$ etcdctl put a 1' "\$ etcdctl get -w simple $key" "$key" "$value" '$ etcdctl put b 2'
	done
done
leaves 'a=1' '$ etcdctl put a 1' '$ etcdctl get n --prefix' 'n' 'del a' 'new' 'del a'
leaves 'a=1' '$ etcdctl put a 1' '$ etcdctl get "" --prefix' 'a' '1' 'b' '2' 'new' 'del a'
leaves 'help=1' '$ etcdctl put help 1' '$ etcdctl get "" --prefix' 'help' 'new' 'lock' 'new'
leaves 'b=2' '$ etcdctl get empty' 'empty' '' 'put b 2'
leaves 'b=2' '$ etcdctl get new --keys-only' 'new' 'put b 2'
leaves 'b=2' '$ etcdctl get p --prefix' 'put b 2'

# In a transcript, an invalid line is skipped with a note.
for line in 'ptu' 'hello world' 'but this is fine' 'Now write c:' "that's all" 'env' 'cat x | jq .'; do
	printf '%s\n' '$ etcdctl put a 1' 'put b 2' "$line" 'put d 4' >s.scope
	for mode in $modes; do
		play "$mode" || complain "$mode fails on: $line ($(cat err))"
		is "the store after $mode of: $line" "$(store)" 'a=1 b=2 d=4'
		grep -q 'note: skipped line 3 ' err || complain "$mode skips silently: $line"
	done
done
leaves 'a=1 c=3' 'etcdctl put a 1' 'Get the key' 'Step 2' 'ten' 'put c 3'
leaves 'a=1' '$ etcdctl put a 1' '$ etcdctl get other' 'other' 'bet 5'

# One note lists the skipped lines that are not the real output, and among prompts the lines without one that ran.
notes() # the note, and the lines of the script
{
	expected=$1
	shift
	printf '%s\n' "$@" >s.scope
	for mode in $modes; do
		(probe='# none' && play "$mode") || complain "$mode fails on: $* ($(cat err))"
		is "the note after $mode of: $*" "$(sed -n 's/.*note: //p' err)" "$expected"
	done
}
notes 'skipped line 2 (`Disconnect S1`)' 'etcdctl put a 1' 'Disconnect S1' 'etcdctl get a' a 1
notes '' '```' '  $ etcdctl put a 1' '  OK' '' '  $ etcdctl get a' '  a' '  1' '```'
notes 'skipped lines 4-5 (`b`), 8; ran lines 7, 9, which have no prompt' '$ etcdctl put a 1' OK '$ etcdctl get b' b new '' 'kil S3' hael heal

# Other programs and the values of a get are not mistyped.
leaves 'a=1 b=2' 'etcdctl put a 1' 'wget https://example.com/etcd.tar.gz' 'git pull' 'sed 1' 'etcdctl get x' x 'ptu a 2' \
	'etcdctl get x --print-value-only' 'bet 5' 'etcdctl get y' y 'put c 3' 'put b 2'
is_rejected 'unknown command "ptu"' 'etcdctl put a 1' 'etcdctl get a' a 1 'ptu a 2'
is_rejected 'unknown command "ptu"' 'etcdctl get a --print-value-only' '' 'ptu a 2'

# The next command of a shell ends a watch -i that has no end.
leaves 'a=1 b=2 c=3' '$ etcdctl watch -i' 'watch a' 'del a' '$ etcdctl put a 1' 'watch -i' 'etcdctl put b 2' txn '' 'put c 3' '' '' end
leaves '' 'watch -i' 'etcdctl put a 1' end

# The prompt of CLIENT, unless a shell's transcript quotes it.
leaves 'a=1 b=2' '> put a 1' OK '> txn' '' 'put b 2' '' '' end
leaves 'a=1' '$ etcdctl put a 1' OK '> del a'
leaves 'a=1 b=2' '$ etcdctl put a 1' '> txn' '> user add bob' '> watch what'\''s next' '$ etcdctl put b 2'
leaves 'a=1' '$ etcdctl put a 1' '  > etcdctl del a'
leaves 'a=1' '> V=1' '> put a $V'
leaves 'a=1' '> etcdctl put a 1' '> put a 2' '> etcdctl get a'
leaves 'b=2' '> # A lease:' '> lease grant 2' '> put a 1 --lease=1' '> sleep 5' '> member list' '> --endpoints=S2 put b 2'
is_rejected 'unknown command "ptu"' '> put a 1' '> ptu a 2'

# Root's prompt begins a comment, which is listed.  So is another program after a prompt.
notes 'skipped lines 1 (`# etcdctl put root 1`), 5' '# etcdctl put root 1' '# etcdctl get prints a key and its value' 'put a 1' '# etcdctl is a client' '# etcdctl member list'
leaves '' '# etcdctl put root 1'
notes 'skipped lines 1-3 (`$ git pull`), 5-6' '$ git pull' 'Already up to date.' '$ wget https://example.com/e.tgz' '$ etcdctl put a 1' '$ tar xf e.tgz' '$ cd e'
notes 'skipped lines 2-4 (`$ sudo apt install etcd`)' '$ etcdctl put a 1' '$ sudo apt install etcd' '$ cd e && ls' 'sudo make || sudo ls'
is_rejected '"cd"' '$ etcdctl put a 1' '$ cd e && del a'
is_rejected '"cd"' '$ etcdctl put a 1' '$ cd e && etcdctl del a'
is_rejected '"git"' 'git pull' 'put a 1'

# An indented recording must be a file.  Valid scripts keep their indentation.
modes=${all_modes#run repl }
leaves 'a=1 b=2' '   #? Why?' '   put a 1' '   | OK' '   txn' '' '   put b 2' '' '' '   end' '   | SUCCESS' '   |' '   # So.' '   | OK'
leaves 'a=1 b=2' '  watch -i' '  watch a' '  end' '  put a 1' '  etcdctl put b 2'
leaves 'a=x\n' '  etcdctl put a <<EOF' '  x' '  EOF'
leaves 'a=1' '  #? Why?' '  etcdctl put a 1'
leaves 'a=new' '  > put a new' '  OK' '  > get a --print-value-only' '  new'
modes='run repl'
is_rejected 'unexpected indentation' '  put a 1' '  | OK'
modes=$all_modes
for line in '#? Why?' '#= So.' '| OK' '~ 0.000 S1'; do
	is_rejected 'unexpected indentation' 'put a 1' "  $line" 'put b 2'
done
leaves 'b=1' '  watch -i' '  watch a' '  end' '  put a 1' end 'put b 1'
leaves 'b=1' 'watch -i' 'watch a' '  end' 'watch b' end 'put b 1'
leaves 'b=1' '  watch -i' 'watch a' '  end' 'watch b' end 'put b 1'
leaves 'b=1' txn '' '  end' 'put a 1' '' end 'put b 1'
leaves 'a=x\n  y' '  put a "x' '  y"'
leaves 'a=x\n  y' '  put a "x' '  y"' '  # recorded by etcdscope 0.5.0'
leaves 'a=x\n  | y' '  put a "x' '  | y"'

# A mistyped command is an error all the same.
for line in 'parition S1' 'ptu b c' 'Put b 2' 'dorp w1' 'shwo store' 'memebr list' 'lease grnat 5' 'as A gte a' 'put b 1; kil1 S2'; do
	is_rejected 'unknown command' 'etcdctl put a 1' 'put b 2' "$line"
	is_rejected 'unknown command' '$ etcdctl put a 1' 'OK' "$line"
done
printf '%s\n' 'etcdctl put a 1' 'tnx' '' 'put b 2' '' 'get a' 'end' >s.scope
for mode in $modes; do
	play "$mode" && complain "$mode accepts a mistyped txn"
	[ "$mode" = source ] || is "what $mode prints of a mistyped txn" "$(grep -c '^a$' out)" 0
done

is_rejected 'did you mean etcdctl?' 'etcdctl put a 1' 'etcdclt put b 2'

# The further lines of a mistyped command are no commands.
for first in 'etcdctl put a 1' '$ etcdctl put a 1'; do
	is_rejected 'unknown command "ptu"' "$first" OK 'ptu b \' 2
	for head in 'tnx <<EOF' "etcdclt txn << 'EOF'" 'kubctl apply -f - <<EOF' 'etcdclt txn'; do
		printf '%s\n' "$first" OK "$head" '' 'put b 2' '' 'get a' EOF >s.scope
		for mode in $modes; do
			play "$mode" && complain "$mode accepts: $head"
			[ "$mode" = source ] || is "what $mode prints of $head" "$(grep -c '^a$' out)" 0
		done
	done
done
for first in 'etcdctl put a 1' '$ etcdctl put a 1'; do
	for lines in 'ptu b "x|y"' "ptu b 'x|y'" "ptu b it's|y'" 'ptu b <<eof|eof' 'etcdclt put b "x|y"'; do
		printf '%s\n' "$first" OK "${lines%|*}" 'get a' "${lines#*|}" >s.scope
		for mode in $modes; do
			play "$mode" && complain "$mode accepts: $lines"
			is "what $mode prints of $lines" "$(grep -c '^a$' out)" 0
		done
	done
	is_rejected 'unterminated quote' "$first" OK 'ptu b "x'
	# An apostrophe opens no quote, and prose that never closes stands alone.
	leaves 'a=1 b=2 c=3' "$first" OK "It's stored" 'put b 2' "That's all" 'put c 3'
	leaves 'a=1 b=2 c=3' "$first" OK 'A 3" disk' 'etcdctl put b 2' 'Shift << left' 'put c 3'
	leaves 'a=1 b=2 c=3' "$first" OK 'A 3" disk' 'etcdctl put b 2' '| OK' 'A 5" disk' 'put c 3'
done
leaves 'a=1 b=2 c=3' '$ etcdctl put a 1' 'for example' 'put b 2' 'if so' 'put c 3'
leaves 'a=1 c=3' '$ etcdctl put a 1' 'for i in 1 2' 'do' 'put b 2' 'done' 'put c 3'
leaves 'a=1 b=2' '$ etcdctl put a 1' '$ etcdctl get x' x 'C:\' '$ etcdctl put b 2'

# Prose swallows no command and is no error.
modes='run repl source demo'
prompted()
{
	expected=$1
	shift
	leaves "$expected" '$ etcdctl put a 1' OK "$@"
}
for lines in "It's stored; see below.|That's all." 'A 3" disk|A 5" disk' "In the '90s|That's all." "in the '90s|it's over" \
	'for example|done' 'case closed|esac' "the key's value|the lease's ttl" 'Error: bad "x|Error: bad "y' \
	'Shift << left|left' "Use etcdctl when it's up|It's up" "what's next|but don't worry" "but it's fine|yet it's stored" \
	'but it is|yet another' "wait until it's done|get the key's value" "(see below|(it's fine)" \
	"Kill S1 and see what's left|Restart S1 now" "Watch /jobs and see what's sent|Get /a from S1's store" \
	"Txn doesn't print that.|Kill S1 and see what is left" "restart S1 once it's down|Resume w1 when it's back" \
	'Kill S1 (the leader)|Kill S1 & restart it' 'Kill S1; the others elect a leader|Restart S2 (optional)'; do
	prompted 'a=1 b=2 c=3' "${lines%|*}" 'put b 2' '$ etcdctl put c 3' OK "${lines#*|}"
done
leaves 'a=1 b=2' 'etcdctl put a 1' OK "the key's value" 'put b 2' "the lease's ttl"
# A line that may be prose or another program ends at a prompt.
prompted 'a=1 b=2' 'she said "yes' '$ etcdctl put b 2' OK 'and then no"'
prompted 'a=1 b=2' 'for example' 'do this' '$ etcdctl put b 2' OK 'done'

# The inside of another program's argument never runs.
for lines in "curl -d'|'" "psql -c'select|'" 'curl -H "a b" -d "x|"' "Rscript -e 'x|'" "PGUSER=u psql 'x|'" "psql db 'x|'" \
	"curl -d a' b|'" 'psql <<eof|eof' "if grep -q 'x|'; then :; fi"; do
	prompted 'a=1' "${lines%|*}" 'del a' "${lines#*|}"
done
prompted 'a=1 b=x\n$ del a\n' 'put b "x' '$ del a' '"'

# A command that is not finished is an error.
for line in 'put b "x' "put b it's fine" "del 'a" 'put b 2; put c "x'; do
	is_rejected 'unterminated quote' '$ etcdctl put a 1' OK "$line"
done
for line in 'Kill S1' 'Put /a hello' 'Resume w1' 'Put b 2 &' 'klil S2 leader'; do
	is_rejected 'unknown command' '$ etcdctl put a 1' OK "$line"
done
is_rejected 'unknown command "Put"' '$ etcdctl put a 1' OK 'Put b "x' 'del a' '"'

# A pipe answers the command after prose, although more input may follow.
mkfifo to from
for line in 'for example' 'while it runs' 'Shift << left' 'A 3" disk' 'Error: bad "x' "It's fine; go on"; do
	"$ETCDSCOPE" repl <to >from 2>/dev/null &
	exec 3>to
	printf '%s\n' '$ etcdctl put a 1' "$line" 'get a' quit >&3
	is "the answer after: $line" "$(tr '\n' ' ' <from)" 'OK a 1 '
	exec 3>&-
	wait
done

modes=$all_modes

# A block is read whole, also in a transcript.
for first in 'etcdctl put a 1' '$ etcdctl put a 1'; do
	leaves 'a=1 b=yes' "$first" txn 'value("a") = "1"' '' 'put b yes' '' 'del a' end
	leaves 'a=1' "$first" 'watch -i' 'watch a' 'del a' end
done
leaves 'a=txn b=2' 'etcdctl put a txn' 'etcdctl get a' txn '' 'put b 2' '' 'del a' end

# Commands that restart or end a script.
leaves 'b=2' 'K=b' 'put a 1' 'new' 'put $K 2'
leaves 'b=2' 'put a 1 && new && put b 2'
leaves 'a=1' 'put a 1' "$probe" 'quit' 'put b 2' 'ptu c 3'
leaves 'a=1' 'put a 1' "$probe; exit; put b 2"
leaves 'a=1 b=2' 'put a 1 || quit' 'put b 2'

is_rejected 'unknown command "ptu"' 'put a 1' 'ptu b 2'
is_rejected 'unknown command "ptu"' '$ etcdctl put a 1' '$ etcdctl ptu b 2'
is_rejected 'unknown command "ptu"' 'put a 1 && ptu b 2'
is_rejected '$(...) is not supported' 'etcdctl put a $(date)'
is_rejected 'unsupported shell syntax' 'for i in 1 2; do etcdctl put $i x; done'
is_rejected 'cannot be the condition' 'get a | grep x && put b 2'
is_rejected 'cannot pipe into "jq"' 'get a -w json | jq .'
leaves 'a=1' '> /dev/null' 'put a 1'
is_rejected 'the command is too large' "txn then$(printf ' put a @repeat(67108864,x)%.0s' 1 2 3 4 5)"

# A pipe cannot look ahead for the first prompt, and serve has neither steps back nor exercises.
modes='run source demo'
leaves 'a=1' 'An example session:' '$ etcdctl put a 1' 'OK'
leaves 'a=1' 'git pull' 'etcdctl put a 1'
leaves 'a=1' '> new in this release' '$ etcdctl put a 1'
leaves 'a=1 b=2' 'put b 2' 'and then:' '$ etcdctl put a 1' 'OK'
modes=repl
notes 'ran line 1, where `>` may mark a quotation' '> del a' '$ etcdctl get a'
modes='run repl source demo'
leaves 'a=1 c=3' 'set history on' 'put a 1' 'lease grant 60' 'back' 'put b 2 --lease=1 || put c 3'
leaves '/n=6 /other=x' 'exercise counter' 'S1> get /n' '/n' '5' 'S1> X=$VALUE;put /n $((X + 1))' 'OK'
is_rejected '&& and || are not allowed here' 'exercise counter' 'get /n && put /n 6'

# --grade and an exercise's set-up read in the same way.
printf '%s\n' '# Mine' '#! exercise mine make' '$ etcdctl put k v' 'OK' '$ etcdctl get k' 'k' 'v' 'put b 2 && put c 3' '#? Delete c.' \
	'#! allow get, del' '#! goal It is deleted.' '#!   response del c -> 1' >mine.scope
printf '%s\n' 'exercise mine' '$ etcdctl get k' 'k' 'v' 'get b && del c' >solution.txt
try run --grade --exercises=. solution.txt
has "$work/out" 'pass mine'

# So does open, which has commands of its own.
opened() # the status, the output, and the lines
{
	expected="$1 $2"
	shift 2
	got=$(printf '%s\n' "$@" | "$ETCDSCOPE" open s.db 2>err)
	is "open of: $* ($(cat err))" "$? $(printf '%s' "$got" | tr '\n' ' ')" "$expected"
}
printf '%s\n' 'put a 1' 'put b "x y"' 'snapshot save s.db --to-host' | "$ETCDSCOPE" run - >/dev/null 2>&1
opened 0 'a 1' 'K=a' 'get $K'
opened 0 'a 1' 'get \' 'a'
opened 0 'b x y' 'export K=b' 'get none &&' 'etcdctl get "$K"'
opened 0 'a 1 b x y' '$ etcdctl get a' 'a' '1' '# a comment' '$ etcdctl get b' '| b' '| x y'
opened 2 'b x y' txn '' 'get a' '' 'get a' end 'get b'
opened 2 '' 'F=out' 'get a > $F'

finish
