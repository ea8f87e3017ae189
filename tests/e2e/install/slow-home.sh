# `make install` and `make uninstall` touch only their own files, also below the HOME in which the program then runs.
. tests/e2e/cli/expect.inc
build=${WORK%/test} && build=${build#"$ROOT"/}
trap 'rm -rf "$work" "$build/for$work"' EXIT
unset XDG_DATA_HOME
set -- demos/*.scope demos/incidents/*.scope demos/exercises/*.scope
lessons=$#

run_make() { ${MAKE:-make} B="$build" FAST=no "$@" >"$work/log" 2>&1 || complain "make $*: $(tail "$work/log")"; }
contents() { (cd "$HOME" && find . -type f ! -path './.cache/*' -exec cksum {} + | sort -k 3); } # a compiler may have a cache
listed() { "$prefix/bin/etcdscope" demo list | wc -l; }

new_home() # NAME
{
	export HOME="$work/$1"
	mkdir "$HOME"
}

write_demos() # DIRECTORY: a new demo, and an edited copy of a built-in one
{
	(umask 077 && mkdir -p "$1")
	printf '# Demo 77: Mine\nput a 1\n' >"$1/mine.scope"
	sed '1s/.*/# Demo 8: Edited/' demos/08-leader-crash.scope >"$1/08-leader-crash.scope"
}

keeps_users_demos() # WHAT PREFIX DATA-HOME
{
	prefix=$2
	write_demos "$3/etcdscope/demos"
	before=$(contents)
	run_make install PREFIX="$prefix"
	is "$1: the user's directory" "$(cd "$3/etcdscope/demos" && echo *)" '08-leader-crash.scope mine.scope'
	is "$1: its mode" "$(ls -ld "$3/etcdscope/demos" | cut -c 1-10)" drwx------
	is "$1: lessons in the list" "$(listed)" $((lessons + 2))
	run_make uninstall PREFIX="$prefix"
	is "$1: files after uninstalling" "$(contents)" "$before"
}

new_home 'a student'
prefix=$HOME/.local data=$HOME/.local/share/etcdscope
run_make install PREFIX="$prefix"
is 'lessons of a new installation' "$(listed)" $lessons
printf 'get /password --rev=2\ncompact 4\n' | "$prefix/bin/etcdscope" demo e2 >"$work/out"
echo '{}' >"$data/themes/mine.json"
run_make uninstall PREFIX="$prefix"
is "the student's files" "$(contents | cut -d ' ' -f 3)" './.local/share/etcdscope/solutions/old-value.scope
./.local/share/etcdscope/themes/mine.json'
keeps_users_demos 'the default directory' "$prefix" "$HOME/.local/share"

# As under sudo, or in a shell with other variables.
for target in install uninstall; do
	run_make $target PREFIX="$prefix" HOME="$work/other" XDG_DATA_HOME="$work/other"
done
is 'files after make with another HOME' "$(contents)" "$before"

new_home linked
mkdir "$HOME/disk" && ln -s disk "$HOME/.local"
keeps_users_demos 'a link and a trailing slash' "$HOME/disk/" "$HOME/.local/share"

new_home xdg
export XDG_DATA_HOME="$HOME/opt/share"
keeps_users_demos XDG_DATA_HOME "$HOME/opt" "$XDG_DATA_HOME"

# Below DESTDIR the same prefix is nobody's own, so it gets the copies.  Other files in its directories stay.
staged=$HOME/stage$prefix/share/etcdscope docs="$HOME/my documents"
mkdir -p "$staged/demos/incidents" "$docs/src"
touch "$staged/demos/incidents/ours.scope" "$docs/src/notes"
before=$(contents)
run_make install PREFIX="$prefix" DESTDIR="$HOME/stage" docdir='/../my documents'
is 'the copies' "$(diff -r demos "$staged/demos")" "Only in $staged/demos/incidents: ours.scope"
has "$docs/LICENSE" Apache
for run in first second; do
	run_make uninstall PREFIX="$prefix" DESTDIR="$HOME/stage" docdir='/../my documents'
	is "files after the $run uninstall" "$(contents)" "$before"
done
is 'empty directories' "$(find "$staged" "$docs" -type d -empty)" ''
finish
