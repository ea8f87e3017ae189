# Exercises and demos are found whatever the case of their files' extension.
. tests/e2e/cli/expect.inc
export XDG_DATA_HOME="$work/data"
own=$XDG_DATA_HOME/etcdscope/demos
mkdir -p "$own" "$work/class"
cd "$work" || exit 1
printf '%s\n' 'exercise hw' 'put a 1' >solution.scope

for name in HW.SCOPE Hw.Scope; do
	printf '%s\n' '# Homework' '#! exercise hw make' '#? Put a.' '#! allow put' '#! goal a is 1.' '#!   probe get a -> a 1' >"class/$name"
	try run --grade --exercises=class solution.scope
	has out ': pass hw: '
	mv "class/$name" "$own"
	echo exercise | "$ETCDSCOPE" repl >out
	has out Homework
	rm "$own/$name"
done

printf '%s\n' '# My talk' '#? Does it succeed?' 'put a 1' >"$own/TALK.SCOPE"
echo demo | "$ETCDSCOPE" repl >out
has out 'My talk'
finish
