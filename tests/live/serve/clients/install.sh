#!/bin/sh
# install.sh DIRECTORY: unpacks the clients of `make real-clients` there.  Needs apt and npm; installs nothing system-wide.
set -eu
mkdir -p "$1" && cd "$1"
[ ! -e installed ] || exit 0
[ "${INSTALL_DEPS-}" != no ] || { echo "the Node and Python clients, Patroni and promtool are missing, and INSTALL_DEPS=no forbids downloading them" >&2 && exit 1; }
for tool in apt-get npm curl openssl /usr/bin/python3; do
	command -v $tool >/dev/null || { echo "make real-clients needs $tool" >&2 && exit 1; }
done

clients='python3-etcd3 python3-etcd3gw python3-etcd patroni python3-oslotest'
missing=$(apt-get install --simulate --no-install-recommends $clients | awk '$1 == "Inst" { print $2 }')
promtool=$(apt-cache show promtool 2>/dev/null | grep -q . && echo promtool || echo prometheus)
apt-get -qq download $clients $missing "$promtool"
for package in *.deb; do
	dpkg-deb -x "$package" . && rm "$package"
done
npm install --silent --ignore-scripts --no-audit --no-fund --prefix . etcd3@1.1.2
touch installed
