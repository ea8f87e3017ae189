#!/bin/sh
# `make package`: what `make install` has put into DIR/root becomes a Debian package beside it: package.sh DIR [LLHTTP]
# LLHTTP is the directory of llhttp's sources, if they are compiled into the program.
#
# dpkg-deb alone does it: there is nothing to configure, so no scripts run when it is installed or removed.  A day of the history is a version,
# and an entry of the changelog.
set -eu
dir=$1 llhttp=${2-}
command -v dpkg-shlibdeps >/dev/null || { echo 'make package needs dpkg-deb and dpkg-shlibdeps (Debian: dpkg-dev)' >&2 && exit 1; }
program=$dir/root/usr/bin/etcdscope doc=$dir/root/usr/share/doc/etcdscope
release=$("$program" --version | cut -d ' ' -f 2)

history() # day, date, who, what; newest first
{
	git log --no-merges --date=format:%Y%m%d --format='%cd%x09%cD%x09%an <%ae>%x09%s' 2>/dev/null | grep . ||
		printf '%s\t%s\t%s\t%s\n' "$(date +%Y%m%d)" "$(date -R)" 'etcdscope <etcdscope@localhost>' 'Built without its history'
}

history | awk -F '\t' -v release="$release" '
function close_day() { if (day) print "\n -- " who "  " date "\n" }
$1 != day {
	close_day()
	day = $1
	date = $2
	who = $3
	print "etcdscope (" release "+" day ") unstable; urgency=medium\n"
}
{ print "  * " $4 }
END { close_day() }' >"$doc/changelog.Debian"
version=$(sed -n '1s/.*(\(.*\)).*/\1/p' "$doc/changelog.Debian")
maintainer=$(sed -n '/^ -- /{s/^ -- \(.*\)  .*/\1/p;q;}' "$doc/changelog.Debian")

cat >"$doc/copyright" <<END
Format: https://www.debian.org/doc/packaging-manuals/copyright-format/1.0/
Upstream-Name: etcdscope

Files: *
Copyright: the authors of etcdscope
License: Apache-2.0
Comment: NOTICE credits The etcd Authors and The Kubernetes Authors for the behaviour
 and texts that etcdscope reproduces, under the same license.

License: Apache-2.0
 On Debian systems its text is in /usr/share/common-licenses/Apache-2.0.
END

add_notices() # INSTALLED-FILE LICENCE-NAME TEXT
{
	printf '\nFiles: %s\nCopyright: the authors of etcdscope, and the holders named under %s\n' "$1" "$2"
	printf 'License: Apache-2.0 and %s\n\nLicense: %s\n' "$2" "$2"
	printf 'This code is compiled into %s:\n%s\n' "$1" "$3" | sed -e 's/^/  /' -e 's/^[[:space:].]*$/ ./'
} >>"$doc/copyright"

if [ -n "$llhttp" ]; then
	notices=$(sh "${0%/*}/notices.sh" llhttp "$llhttp")
	add_notices usr/bin/etcdscope llhttp "$notices"
fi
if [ -e "$dir/root/usr/share/etcdscope/page.html" ]; then
	notices=$(cat build/web/notices.txt) || { echo 'the page lacks its notices: run make web, or add WEB=no' >&2 && exit 1; }
	add_notices usr/share/etcdscope/page.html page-libraries "$notices"
fi
rm -f "$doc/LICENSE"
find "$dir/root/usr/share/man" "$doc/changelog.Debian" -type f -exec gzip -9n {} +
strip "$program"

# Which packages hold the libraries: dpkg-shlibdeps knows, and wants to see a source package.
mkdir -p "$dir/debian" "$dir/root/DEBIAN"
printf 'Source: etcdscope\n\nPackage: etcdscope\nArchitecture: any\n' >"$dir/debian/control"
needs=$(cd "$dir" && dpkg-shlibdeps -O root/usr/bin/etcdscope 2>/dev/null | sed -n 's/^shlibs:Depends=//p')
cat >"$dir/root/DEBIAN/control" <<END
Package: etcdscope
Version: $version
Architecture: $(dpkg --print-architecture)
Maintainer: $maintainer
Installed-Size: $(du -sk "$dir/root/usr" | cut -f 1)
Depends: $needs
Recommends: libssl3, libarchive13
Section: database
Priority: optional
Description: terminal visualiser of etcd's write, watch and lease paths
 etcdscope runs a deterministic, simulated etcd cluster. Type etcdctl commands,
 step forward and back through Raft replication and the MVCC store, and inject
 crashes and partitions. Demos for teaching are included.
END
(cd "$dir/root" && find usr -type f -exec md5sum {} + >DEBIAN/md5sums)
dpkg-deb --root-owner-group --build "$dir/root" "$dir" >/dev/null
ls "$dir"/*.deb
