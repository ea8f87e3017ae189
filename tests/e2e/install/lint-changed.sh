# `make lint TIDY_SINCE=COMMIT` leaves no new code out.
. tests/e2e/cli/expect.inc
command -v git >/dev/null || { echo 'git is not installed' && exit 77; }
changed=$PWD/src/tools/lint/changed.sh
mkdir -p "$work/tree/src" "$work/tree/obj/src" && cd "$work/tree" || exit 1

compile() { for name; do ${CC:-cc} -MM "src/$name.c" >"obj/src/$name.d"; done; }
selects() # situation, files; then the tree is as committed again
{
	is "$1" "$("$changed" "$since" obj src/*.c | xargs)" "$2"
	git reset -q --hard && git clean -qf src
}

echo 'int plain;' >src/a.c
echo '#include "outer.h"' | tee src/b.c >src/c.c
echo '#include "../src/inner.def"' >src/outer.h
touch src/inner.def .clang-tidy
compile a b c
git init -q . && git add src .clang-tidy && git -c user.name=test -c user.email=test@localhost commit -qm release || exit 1
since=HEAD

selects 'no change' ''
echo 'int more;' >>src/c.c
selects 'a changed file' src/c.c
git mv src/a.c src/d.c && compile d
selects 'a renamed file' src/d.c
echo 'int more;' >src/e.c && compile e
selects 'an untracked file' src/e.c
echo 'int more;' >>src/inner.def
selects 'a header of a header' src/b.c
echo 'int more;' | tee -a src/outer.h >>src/c.c
selects 'a header of a changed file' src/c.c
echo 'Checks: "*"' >.clang-tidy
selects 'other checks' 'src/a.c src/b.c src/c.c'
echo '# a comment' >.clang-tidy
selects 'the same checks with a new comment' ''
rm obj/src/a.d
selects 'a file whose headers are unknown' src/a.c
since=ff96ca87
selects 'an unknown commit' 'src/a.c src/b.c src/c.c'
finish
