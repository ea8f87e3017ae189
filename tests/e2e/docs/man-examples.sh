# The examples in the manual pages reach the reader unchanged, and do what they say.
. tests/e2e/cli/expect.inc
command -v mandoc >/dev/null || { echo 'mandoc is not installed' && exit 77; }

render() # PAGE [WIDTH]
{
	mandoc -Tutf8 -Owidth="${2:-78}" "$1" | sed "s/.$(printf '\b')//g"
}

# roff removes quotes and backslashes in silence.  Generated pictures are left out.
for page in man/*.[1-9]; do
	render "$page" 1000 | tr -s ' \t' ' ' >"$work/rendered"
	awk '/^\.Ed/ { block = 0 } block || sub(/^\.Dl /, ""); /^\.Bd -literal/ { block = 1 }' "$page" | grep -vF '\[u' |
		sed 's/"\\&\(.*\)"$/\1/; s/\\&//g; s/\\-/-/g; s/\\(dq/"/g; s/\\(ga/`/g; s/\\(aq/'"'"'/g; s/\\e/\\/g' | tr -s ' \t' ' ' >"$work/examples"
	while read -r line; do
		grep -qF -- "$line" "$work/rendered" || complain "$page does not show: $line"
	done <"$work/examples"
done

# In etcdscope(1) and etcdscope-why(1), each command of a shell or of the prompt goes to N.sh or N.typed, and its output to N.shown.
for page in etcdscope.1 etcdscope-why.1; do render man/$page 200; done | awk -v dir="$work" '
!/[^ ]/ { margin = 0 }
!margin && match($0, /^ +(\$|S1>) /) { margin = match($0, /[^ ]/); n++ }
!margin { next }
{ line = substr($0, margin) }
line ~ /^\$ / { print substr(line, 3) >(dir "/" n ".sh"); next }
line ~ /^S1> / { print substr(line, 5) >(dir "/" n ".typed"); next }
{ print line >(dir "/" n ".shown") }'
awk -v dir="$work" '
/^\.Sh/ { inside = /EXAMPLES/ }
inside && /^\.Bd -literal/ { n++; block = 1; next }
/^\.Ed/ { block = 0 }
block { gsub(/\\e/, "\\"); print >(dir "/" n ".scope") }' man/etcdscope-script.5
for page in kubernetes.7 kubectl.7 theme.5; do
	awk '/^\.Ed/ { block = 0 } block { gsub(/\\e/, "\\"); print } /^\.Bd -literal/ { block = 1 }' man/etcdscope-$page >"$work/$page"
done
sim=$(render man/etcdscope-sim.1 200 | sed -n 's/^ *etcdscope \(sim --seeds=1\.\.1\)0000/\1/p')
ln -s "$PWD/demos" "$work/demos"
cd "$work" || exit 1

etcdscope() { "$ETCDSCOPE" "$@"; }
for script in [0-9]*.sh; do
	command=$(cat "$script")
	case $command in kubectl*) continue ;; esac # it needs a real cluster
	printed=$(eval "$command" 2>&1 </dev/null) || complain "$command failed: $printed"
	[ ! -e "${script%sh}shown" ] || is "$command" "$printed" "$(cat "${script%sh}shown")"
done
for typed in [0-9]*.typed; do
	is "$typed" "$(etcdscope repl <"$typed" 2>&1)" "$(cat "${typed%typed}shown")"
done
for script in [0-9]*.scope; do
	if grep -q '^|' "$script"; then verify=--verify=all; else verify=--check=step; fi
	etcdscope run $verify "$script" >out 2>&1 || complain "$(cat "$script" out)"
done
for page in kubernetes.7 kubectl.7; do
	if ! etcdscope run $page >out 2>&1 || grep -qi '^error' out; then complain "$page: $(cat out)"; fi
done
cp theme.5 mine.json
etcdscope theme --check ./mine.json >out 2>&1 || complain "theme.5: $(cat out)"
# shellcheck disable=SC2086
etcdscope ${sim:?} >out 2>&1 || complain "$sim: $(cat out)"
finish
