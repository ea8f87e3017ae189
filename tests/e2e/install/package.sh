# `make package`: installed with dpkg into a system of its own, the program plays a demo that was installed; removed, it leaves nothing behind.
set -eu
. tests/e2e/install/links.inc
command -v dpkg-shlibdeps >/dev/null || { echo 'dpkg-dev is not installed' && exit 77; }
package=$(${MAKE:-make} --no-print-directory package FAST=no 2>&1 | tail -n 1) || { echo "$package" && exit 1; }
package=$(echo "$package" | tail -n 1)

# Outside of this tree, where the program would find the tree's demos.
system=$(mktemp -d /tmp/etcdscope-package.XXXXXX)
trap 'rm -rf "$system"' EXIT
mkdir -p "$system/var/lib/dpkg/updates" "$system/var/lib/dpkg/info" "$system/tmp"
: >"$system/var/lib/dpkg/status"
manage() { dpkg --root="$system" --log=/dev/null --force-not-root --force-depends "$@" >"$system/log" 2>&1 || { cat "$system/log" && exit 1; }; }
manage --install "$package"
for file in bin/etcdscope share/man/man1/etcdscope.1.gz share/doc/etcdscope/copyright share/doc/etcdscope/NOTICE share/doc/etcdscope/changelog.Debian.gz \
	share/bash-completion/completions/etcdscope share/zsh/vendor-completions/_etcdscope; do
	[ -s "$system/usr/$file" ] || { echo "$file is missing" && exit 1; }
done
zcat "$system/usr/share/man/man1/etcdscope.1.gz" | grep -q '^.It Pa /usr/share/etcdscope' || { echo 'the manual names another folder' && exit 1; }
check_links "$system/usr/share/doc/etcdscope"

copyright=$system/usr/share/doc/etcdscope/copyright
credits() { grep -qF "$1" "$copyright" || { echo "copyright does not name $1" && exit 1; }; }
# llhttp is compiled in if the program has one of its messages.
! grep -q 'Invalid method encountered' "$system/usr/bin/etcdscope" || credits 'Fedor Indutny'
if [ -e "$system/usr/share/etcdscope/page.html" ]; then
	for holder in 'Dave Gamble' 'Kirill Simonov' 'Aaron D. Gifford' 'Igor Pavlov' 'Rich Felker' 'Ville Laurikari' Emscripten; do
		credits "$holder"
	done
fi
perl -MDpkg::Control -e '1 while Dpkg::Control->new->parse(*STDIN, "copyright")' <"$copyright"

if unshare -r true 2>/dev/null; then
	ldd "$system/usr/bin/etcdscope" | grep -o '/[^ ]*' | while read -r library; do
		mkdir -p "$system${library%/*}"
		cp "$library" "$system$library"
	done
	sed '1s/.*/# Demo 3: Installed - and found/' demos/03-compaction.scope >"$system/usr/share/etcdscope/demos/03-compaction.scope"
	unshare -r env -i "$(command -v chroot)" "$system" /usr/bin/etcdscope demo 3 </dev/null >"$system/tmp/out" 2>&1 || { cat "$system/tmp/out" && exit 1; }
	grep -q '^Demo 3 Installed' "$system/tmp/out" || { head "$system/tmp/out" && exit 1; }
fi

manage --remove etcdscope
left=$(find "$system" -name '*etcdscope*' ! -path "$system")
[ -z "$left" ] || { echo "left behind: $left" && exit 1; }

package=$(${MAKE:-make} --no-print-directory package FAST=no WEB=no | tail -n 1)
dpkg-deb --contents "$package" >"$system/log"
! grep page.html "$system/log" || { echo 'WEB=no does not leave the page out' && exit 1; }
! dpkg-deb --fsys-tarfile "$package" | tar -xO ./usr/share/doc/etcdscope/copyright | grep page.html || { echo 'copyright names an absent page' && exit 1; }
