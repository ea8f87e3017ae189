#!/bin/sh
# A real etcd and etcdctl (from 3.5 on also etcdutl) to compare with, in a folder: real-etcd.sh 3.4|3.5|unstable|3.4.16 DIR
#
# They are the ones installed here if these are of that series, else Debian's packages (12 has 3.4.23, 13 has 3.5.16, unstable 3.5.30 or later), fetched by apt from the
# archive that this system uses already, and unpacked: nothing is installed and no service starts.  A second call finds them in DIR and is done.
# Debian has no 3.4.16, so that is conda-forge's, fetched by micromamba.
# Where that cannot be, one line says why, and the exit status is 77: a test that asks for it is skipped.
set -u
series=${1-} dir=${2-}
case $series in
3.4) release=bookworm programs='etcd etcdctl' ;;
3.5) release=trixie programs='etcd etcdctl etcdutl' ;;
unstable) release=sid programs='etcd etcdctl' ;;
3.4.16) release='' programs='etcd etcdctl' ;;
*) sed -n '2s/^.*: /usage: /p' "$0" >&2 && exit 2 ;;
esac
[ -n "$dir" ] || { sed -n '2s/^.*: /usage: /p' "$0" >&2 && exit 2; }

is_there() { for program in $programs; do [ -x "$1/$program" ] || return 1; done; }
skip() { echo "no etcd $series to compare with: $1" && exit 77; }

is_there "$dir" && exit 0
case $dir in
/*) ;;
*) dir=$PWD/$dir ;;
esac
work=$dir.$$
trap 'rm -rf "$work"' EXIT
mkdir -p "$work/bin" || exit 1

finish() # whoever asked at the same time may have been faster
{
	mkdir -p "$dir"
	for program in $programs; do
		[ -x "$dir/$program" ] || mv -f "$work/bin/$program" "$dir/"
	done
	is_there "$dir" || skip "$dir could not be written"
	exit 0
}

case $(etcd --version 2>/dev/null) in
"etcd Version: $series"[!0-9]*)
	installed=$(dirname "$(command -v etcd)")
	if is_there "$installed"; then
		for program in $programs; do ln -s "$installed/$program" "$work/bin/"; done
		finish
	fi
	;;
esac

[ "${INSTALL_DEPS-}" != no ] || skip "it is not installed, and INSTALL_DEPS=no forbids downloading it"
if [ -z "$release" ]; then
	command -v micromamba >/dev/null || skip 'downloading it needs micromamba'
	micromamba create -y -q -p "$work/conda" -c conda-forge "etcd=$series" >"$work/log" 2>&1 ||
		skip "micromamba: $(tail -n 1 "$work/log")"
	for program in $programs; do cp "$work/conda/bin/$program" "$work/bin/" || skip "the package has no $program"; done
	finish
fi
command -v apt-get >/dev/null && command -v dpkg-deb >/dev/null || skip "it is not installed, and this system has no apt to fetch Debian's with"
archive=$("$(dirname "$0")/../../src/tools/build/debian-archive.sh")
[ -n "$archive" ] || skip "apt knows no archive of Debian"

mkdir -p "$work/lists/partial" "$work/cache/archives/partial"
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $archive $release main" >"$work/sources"
fetch()
{
	(cd "$work" && apt-get -qq -o Dir::Etc::SourceList="$work/sources" -o Dir::Etc::SourceParts=/dev/null \
		-o Dir::State::Lists="$work/lists" -o Dir::Cache="$work/cache" -o APT::Sandbox::User=root \
		-o Acquire::Languages=none -o Acquire::Retries=3 -o APT::Update::Error-Mode=any "$@") >>"$work/log" 2>&1 ||
		skip "apt: $(grep -m 1 '^E:' "$work/log" || tail -n 1 "$work/log")"
}
fetch update
fetch download etcd-server etcd-client
for package in "$work"/*.deb; do
	dpkg-deb -x "$package" "$work/unpacked" || skip "$package cannot be unpacked"
done
for program in $programs; do
	cp "$work/unpacked/usr/bin/$program" "$work/bin/" || skip "Debian's packages hold no $program"
done
finish
