# Each example of the exercises' manual page is solved by the commands that the rendered page gives, and not by an empty attempt.
# Of the attempts under "Testing", only the first passes.  Each example of a condition means what its sentence says.
set -eu
command -v mandoc >/dev/null || { echo 'mandoc is not installed' && exit 77; }
page=$PWD/man/etcdscope-exercises.7
cd "$TMPDIR"
mkdir mine solved empty
mandoc -Tascii -Owidth=500 "$page" | sed "s/.$(printf '\b')//g" | expand >rendered

# An example is indented below a sentence that ends with its solution in quotes.
awk '
/^[A-Z]/ { is_example = /EXAMPLES/; next }
!is_example || !NF { next }
match($0, /`[^`]*.:$/) { solution = substr($0, RSTART + 1, RLENGTH - 3); file = ++count ".scope"; margin = 0; next }
!margin { margin = match($0, /[^ ]/) }
match($0, /[^ ]/) >= margin { print substr($0, margin) >("mine/" file) }
$1 == "#!" && $2 == "exercise" {
	print "exercise " $3 >("empty/" file)
	print "exercise " $3 "\n" solution >("solved/" file)
}' rendered

"$ETCDSCOPE" run --grade --exercises=mine solved | grep -x '4 passed, 0 failed, 0 rejected'
"$ETCDSCOPE" run --grade --exercises=mine empty | grep -x '0 passed, 4 failed, 0 rejected'

sed -n '/^ *Testing$/,/^ *Handing out$/p' rendered >testing
sed -n '/^ *exercise no-quorum$/{N;p;}' testing >attempts.scope
grading=$(sed -n 's/^ *etcdscope \(run --grade\)/\1/p' testing)
eval "\"\$ETCDSCOPE\" $grading" | tee verdicts | grep -x '1 passed, 3 failed, 0 rejected'
head -n 1 verdicts | grep ': pass '
grep 'fail no-quorum: S1 must keep running' verdicts

# The text that only this example of a condition has, the kind of exercise, and a right and a wrong attempt.
sed -n '/^ *Conditions$/,/^ *Patterns$/p' rendered >conditions
while IFS=: read -r text kind right wrong; do
	rm -f mine/*
	{
		printf '# Example\n#! exercise example %s\n#? Do it.\n' "$kind"
		if [ "$kind" = predict ]; then echo 'get /a'; else echo '#! allow put, faults'; fi
		echo '#! goal It holds.'
		awk -v RS= -v text="$text" '/^ *#!/ && index($0, text) { print; exit }' conditions | sed 's/^ *//'
	} >mine/example.scope
	printf 'exercise example\n%s\n' "$right" "$wrong" >attempts.scope
	"$ETCDSCOPE" run --grade --exercises=mine attempts.scope | tee verdicts | grep -x '1 passed, 1 failed, 0 rejected'
	head -n 1 verdicts | grep ': pass '
done <<'EOF'
response put /a:make:put /a 1:put /b 1
trace S3:make:put /a 1:partition S3; put /a 1
probe get:make:put /a 1:put /a 2
undisturbed:safe:put /a 1:put /a 2
answer:predict:submit YES:submit no
then response:make:kill S2; put /a 1:put /a 1; kill S2
EOF
