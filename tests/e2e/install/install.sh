# Installing into a folder of its own, using what was installed from somewhere else, and taking it away again.
set -eu
. tests/e2e/install/links.inc
dir=${TMPDIR:-/tmp}/install
other=build/install-test
rm -rf "$dir" "$other"
make="${MAKE:-make} FAST=no"
options="bindir=/opt/bin mandir=/opt/man docdir=/opt/doc"
$make install DESTDIR="$dir" $options >/dev/null
for file in opt/bin/etcdscope opt/man/man1/etcdscope.1 opt/man/man5/etcdscope-script.5 opt/man/man5/etcdscope-theme.5 \
	usr/local/share/etcdscope/demos/01-write-path.scope opt/doc/LICENSE opt/doc/NOTICE; do
	[ -f "$dir/$file" ] || { echo "$file was not installed" && exit 1; }
done
check_links "$dir/opt/doc"
[ "$(ls themes)" = "$(ls "$dir/usr/local/share/etcdscope/themes")" ] || { echo "themes differ" && exit 1; }
printf 'put /a 1\nget /a\n' | (cd / && "$dir/opt/bin/etcdscope" run -) >"$dir/out"
printf 'OK\n/a\n1\n' | cmp - "$dir/out"
# a file of somebody else's stays
: >"$dir/opt/bin/other"
$make uninstall DESTDIR="$dir" $options >/dev/null
rm "$dir/out" "$dir/opt/bin/other"
left=$(find "$dir" -type f)
[ -z "$left" ] || { echo "left behind: $left" && exit 1; }
# PREFIX reaches every path
for part in bin/etcdscope share/man/man1 share/etcdscope/demos share/doc/etcdscope; do
	$make -n install B="$other" PREFIX=/elsewhere | grep -q "'/elsewhere/$part'" || { echo "PREFIX does not reach $part" && exit 1; }
done
# A shell other than bash leaves the ~ to make.
$make -n install B="$other" 'PREFIX=~/.local' 'mandir=~' >"$dir/out"
grep -qF "'$HOME/.local/bin'" "$dir/out" && grep -qF "'$HOME/man1'" "$dir/out" || { echo 'a ~ is not expanded' && exit 1; }
! $make -n install B="$other" 'PREFIX=~root/.local' >/dev/null 2>&1 || { echo 'the ~ of another user is accepted' && exit 1; }
# The profile-guided build is installed only if it exists and is current.
installs_fast() { ${MAKE:-make} -n install B="$other" | grep -q -- "-m 755 $other/fast/"; }
! installs_fast || { echo 'make install starts the profile-guided build' && exit 1; }
mkdir -p "$other/fast" && touch "$other/fast/.built"
installs_fast || { echo 'make install ignores a current profile-guided build' && exit 1; }
touch -t 200001010000 "$other/fast/.built"
! installs_fast || { echo 'make install takes a stale profile-guided build' && exit 1; }
