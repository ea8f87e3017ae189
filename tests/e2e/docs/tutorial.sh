# The commands of etcdscope-tutorial(7) print what the page shows.
# The first character of a literal block gives its type: > the session, $ the shell, # the reader's demo.
set -eu
page=$PWD/man/etcdscope-tutorial.7 course=$PWD/src/session/interactive/course.def
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"
export HOME="$dir/home"
mkdir "$HOME"
unset XDG_DATA_HOME

awk '
BEGIN { file[">"] = "session"; file["$"] = "shell"; file["#"] = "losing-quorum.scope" }
/^\.Bd -literal/ { inside = 1; type = ""; next }
/^\.Ed/ { inside = 0 }
inside {
	if (type == "")
		type = substr($0, 1, 1)
	gsub(/\\e/, "\\")
	print >file[type]
}' "$page"

sed -n 's/^> //p' session | "$ETCDSCOPE" repl >printed 2>&1
grep -v '^> ' session | diff -u - printed

{
	echo 'etcdscope() { "$ETCDSCOPE" "$@"; }'
	sed -n 's/^\$ //p' shell
} >commands
sh -e commands >printed
grep -v '^\$ ' shell | diff -u - printed

# After a correction of the demo, the same commands replace the exported files.
sed 's/\/a 2/\/corrected 2/' losing-quorum.scope >corrected
mv corrected losing-quorum.scope
sh -e commands >printed
grep -v '^\$ ' shell | diff -u - printed
grep -q corrected quorum.svg
grep -q corrected sheet.html

# In the directory of demos, the reader's demo is listed with its title, and opens by its file name.
rm losing-quorum.scope
"$ETCDSCOPE" demo list | grep -q 'losing-quorum.scope Losing quorum$'
[ "$("$ETCDSCOPE" demo losing-quorum.scope </dev/null | sed -n 1p)" = 'Losing quorum' ]

# The course is the program's, and each lesson has its own title.
sed -n '/^.Sh THE COURSE/,/^.El/p' "$page" | sed -n '/^.It /{s/^.It //;N;s/\n/; /p;}' >units
sed -n 's/^UNIT(\(.*\))$/\1/p' "$course" | tr -d '",' >expected
sed -E 's/; ([ei]?[0-9]+) [^;]*/ \1/g' units | diff -u expected -
cut -d ';' -f 2- units | tr ';' '\n' | while read -r lesson title; do
	"$ETCDSCOPE" demo "$lesson" </dev/null 2>&1 | grep -q "[0-9] $title" || { echo "$lesson is not $title" && exit 1; }
done
