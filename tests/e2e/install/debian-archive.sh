#!/bin/sh
# debian-archive.sh finds Debian's archive in sample sources, which follow sources.list(5) and apt-transport-mirror(1).
. tests/e2e/cli/expect.inc
root="$work/a root" mirror=http://mirror.example/debian vendor=https://vendor.example/linux/debian
debian_key='Signed-By: /usr/share/keyrings/debian-archive-keyring.gpg'

write() # FILE LINE...
{
	file=$root/etc/apt/$1
	shift
	mkdir -p "${file%/*}"
	printf '%b\n' "$@" >>"$file"
}

stanza() # NAME ADDRESSES [LINE...]
{
	name=$1 addresses=$2
	shift 2
	write "sources.list.d/$name.sources" 'Types: deb deb-src' '# a comment' "URIs: $addresses" 'Suites: bookworm' 'Components: main' "$@" ''
}

finds() # CASE ADDRESS; removes the samples
{
	is "$1" "$(src/tools/build/debian-archive.sh "$root" 2>&1; echo "status $?")" "${2:+$2
}status 0"
	rm -rf "$root"
}

finds 'no apt' ''
write sources.list 'deb http://mirror.example/ubuntu noble main' "deb $vendor bookworm stable"
finds 'Ubuntu and a vendor' ''

write sources.list '# deb http://old.example/debian buster main' "deb $mirror-security bookworm-security main" \
	"deb [ arch=amd64 ]\t$mirror/ bookworm main" 'deb http://second.example/debian bookworm-updates main'
finds 'the first of two archives' $mirror/
write sources.list.d/backports.list "deb $mirror bookworm-backports main"
stanza debian http://second.example/debian "$debian_key"
finds 'backports in an earlier file' $mirror
stanza own "\n $mirror http://second.example/debian" 'Signed-By: /etc/apt/keyrings/copy.gpg'
finds 'a renamed key and a continued field' $mirror
write sources.list.d/company.list "deb $mirror bookworm main"
write sources.list.d/debian.list.bak 'deb http://old.example/debian bookworm-updates main'
stanza debian http://disabled.example/debian "$debian_key" 'Enabled: no'
finds 'sources that apt ignores' $mirror

for scheme in mirror+file:// mirror+file:; do
	write mirrors/security.list $mirror-security
	write mirrors/own.list '#http://old.example/debian' '' "$mirror\tpriority:1" http://second.example/debian
	stanza debian $scheme/etc/apt/mirrors/security.list "$debian_key"
	stanza debian $scheme/etc/apt/mirrors/own.list "$debian_key"
	finds "a list of mirrors after $scheme" $mirror
done
write mirrors/debian.list $mirror
write sources.list 'deb mirror+file:/etc/apt/mirrors/debian.list bookworm main'
finds 'a list of mirrors in sources.list' $mirror
write mirrors/debian.list http://unused.example/debian
stanza debian "mirror+file:///etc/apt/mirrors/missing.list $mirror"
finds 'an unused list and a missing one' $mirror

for line in "$vendor bookworm stable" "[arch=amd64 signed-by=/etc/apt/keyrings/vendor.asc] $vendor bookworm main"; do
	write sources.list "deb $line"
	stanza debian $mirror
	finds "the vendor $line in sources.list" $mirror
	write sources.list.d/a.list "deb $line"
	stanza own $mirror
	finds "the vendor $line in its own file" $mirror
done
write sources.list "deb [signed-by=/etc/apt/keyrings/copy.gpg] $mirror bookworm main"
stanza vendor $vendor
finds 'a renamed key, and a later vendor without a key' $mirror
stanza own $mirror
write sources.list.d/vendor.list "deb $vendor bookworm-backports main"
finds 'a later vendor with backports' $mirror
write sources.list "deb [signed-by=/own.gpg] $mirror bookworm main" "deb [signed-by=/own.gpg] $mirror bookworm-updates main" "deb $vendor bookworm main"
finds 'a mirror with its own key and updates, before a vendor' $mirror
stanza a $vendor
write sources.list.d/own.list "deb $mirror bookworm-updates main"
finds 'a mirror with updates, after a vendor without a key' $mirror
write sources.list.d/a.list "deb $vendor bookworm main"
stanza b $vendor 'Signed-By:' ' -----BEGIN PGP PUBLIC KEY BLOCK-----' ' .'
stanza debian $mirror
finds 'vendors in earlier files' $mirror
finish
