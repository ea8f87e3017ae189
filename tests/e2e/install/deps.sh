# The dependency script, on a machine of stand-ins: a compiler that knows the installed packages, apt-get, sudo and an ordinary user.
# The last cases use the real compiler, with libraries in other places.
. tests/e2e/cli/expect.inc
machine=$work/machine
mkdir "$machine"
for tool in sh env mktemp rm tail grep sed tr head cat; do
	ln -s "$(command -v $tool)" "$machine/$tool"
done

stand_in() # NAME SCRIPT
{
	printf '#!/bin/sh\n%s\n' "$2" >"$machine/$1"
	chmod +x "$machine/$1"
}

deps() # GOAL [VARIABLE=VALUE]; leaves $status, $work/out and $work/calls
{
	: >"$work/calls"
	env -i PATH="$machine" work="$work" ${2:+"$2"} src/tools/build/deps "$1" >"$work/out" 2>&1
	status=$?
}

lacks() { ! grep -qF -e "$2" "$1" || complain "$1 has: $2"; }

stand_in awk "exec $(command -v awk) \"\$1\" '$work/sources'" # debian-archive.sh reads apt's sources with it
stand_in id 'echo 1000'
stand_in cc 'grep -q gcc "$work/installed" && { ! grep -q "curses.h\|ev.h" || grep -q libncurses-dev "$work/installed"; }'
: >"$work/installed"
required='libncurses-dev libedit-dev libcjson-dev libmd-dev libyaml-dev'

deps run
is 'without a compiler' "$status $(cat "$work/out")" \
	'1 etcdscope cannot be built without a C compiler (cc); to fix that: on Debian, apt-get install gcc libc6-dev'

stand_in uname 'echo Darwin'
deps run
has "$work/out" 'without a C compiler (cc); to fix that: xcode-select --install'
echo gcc >"$work/installed"
deps run
has "$work/out" 'without ncurses; to fix that: put Homebrew (https://brew.sh) on the PATH, then brew install ncurses'
rm "$machine/uname"

# It knows no packages before its first update.
stand_in apt-get 'echo "apt-get $*" >>"$work/calls"
case $1 in
update) : >"$work/updated" ;;
install) [ -e "$work/updated" ] && echo "$*" >>"$work/installed" ;;
esac'
deps run CC=nocc
is 'a compiler that was asked for' "$status $(cat "$work/out" "$work/calls")" \
	'1 etcdscope cannot be built: the C compiler is not installed, or fails on an empty program: nocc'

# The real preprocessor, with the macros of other versions.
real_cc=$(command -v "${CC:-cc}")
for version in 16:0:0 4:22:0 4:21:1 15:0:1; do
	IFS=: read -r gcc clang is_rejected <<-END
		$version
	END
	stand_in other-cc "[ \$1 != -E ] || PATH='$PATH' '$real_cc' -undef -w -D__GNUC__=$gcc -D__clang_major__=$clang \"\$@\""
	deps build CC=other-cc
	is "GCC $gcc, clang $clang" "$status $(grep -c 'other-cc is too old: expected GCC 16, clang 22' "$work/out")" "$is_rejected $is_rejected"
done
mkdir "$work/built" && touch -t 200001010000 "$work/built/.libraries"
${MAKE:-make} -j4 B="$work/built" CC="$machine/other-cc" program >"$work/out" 2>&1 && complain 'an old compiler builds in a used tree'
has "$work/out" 'other-cc is too old'
lacks "$work/out" '  CC  '

echo gcc >"$work/installed"
deps build
is '`make` installs nothing' "$status $(head -n 1 "$work/out")$(cat "$work/calls")" \
	'1 etcdscope cannot be built without ncurses; to fix that: as root, apt-get install libncurses-dev'

stand_in sudo 'echo sudo >>"$work/calls"; exit 1'
deps check
is 'sudo refuses' "$status $(cat "$work/calls")" '1 sudo'
has "$work/out" 'cannot be built without ncurses;'

stand_in sudo '[ "$1" != -n ] || shift; [ "$1" = true ] || exec "$@"'
deps run INSTALL_DEPS=no
is 'INSTALL_DEPS=no without a library' "$status $(cat "$work/calls")" '1 '
has "$work/out" 'apt-get install libncurses-dev'
echo libncurses-dev >>"$work/installed"
deps check INSTALL_DEPS=no
is 'INSTALL_DEPS=no without the tools of the tests' "$status $(cat "$work/calls")" '0 '
has "$work/out" 'python3 mandoc'

# make passes the variable on to the scripts that download.
mkdir "$work/offline"
stand_in etcd 'exit 1'
cp "$machine/apt-get" "$machine/etcd" "$work/offline"
printf '%s\n' "downloads: ; -@tests/live/real-etcd.sh 3.4 '$work/etcd'; src/tools/build/debian-unpack.sh nginx '$work/nginx'" >"$work/test.mk"
make_downloads() { env work="$work" PATH="$work/offline:$PATH" ${MAKE:-make} -f Makefile -f "$work/test.mk" B="$work/build" SERVE=no downloads "$1" >"$work/out" 2>&1; }
make_downloads INSTALL_DEPS=no
is 'downloads that were left out' "$(grep -c 'forbids downloading' "$work/out") $(cat "$work/calls")" '2 '
for value in false 'no ' 'yes no'; do
	make_downloads INSTALL_DEPS="$value"
	has "$work/out" 'expected yes or no'
done
for value in False OFF n; do
	(export INSTALL_DEPS=$value && make_downloads V=)
	is "downloads with INSTALL_DEPS=$value in the environment" "$(grep -c 'forbids downloading' "$work/out") $(cat "$work/calls")" '2 '
done
(export INSTALL_DEPS=false && make_downloads -e)
is 'downloads with make -e' "$(grep -c 'forbids downloading' "$work/out") $(cat "$work/calls")" '2 '

# These scripts find only the stand-ins, so they cannot download anything even if they try.
ln -s "$(command -v mkdir)" "$machine/mkdir"
env -i PATH="$machine" work="$work" INSTALL_DEPS=no tests/live/serve/clients/install.sh "$work/clients" >"$work/out" 2>&1
is 'status without the clients' $? 1
has "$work/out" 'INSTALL_DEPS=no forbids downloading them'
: >"$work/clients/installed"
env -i PATH="$machine" INSTALL_DEPS=no tests/live/serve/clients/install.sh "$work/clients"
is 'status with the clients' $? 0
env -i PATH="$machine" INSTALL_DEPS=no tests/e2e/install/fresh-root unstable >"$work/out" 2>&1
has "$work/out" 'INSTALL_DEPS=no forbids'
rm "$machine/mkdir"

: >"$work/installed"
deps run
is 'status of the installation' $status 0
has "$work/out" "installing with apt-get: gcc libc6-dev $required"
is 'updates' "$(grep -c update "$work/calls")" 1

# As on Debian 13, libllhttp-dev exists, but apt knows that only after its first update.
stand_in apt-cache '[ ! -e "$work/updated" ] || echo "Package: $2"'
stand_in pkg-config '[ "$1" = --exists ] && grep -q libllhttp-dev "$work/installed"'
: >"$work/installed"
rm "$work/updated"
(cd "$work" && ln -s "$ROOT/src" . && deps run && rm src)
[ -e /usr/share/llhttp/llhttp.c ] || has "$work/installed" libllhttp-dev
lacks "$work/out" unpacking
rm "$machine/apt-cache" "$machine/pkg-config"

# Another program holds a lock of apt until the script has slept for long enough.
mv "$machine/apt-get" "$machine/idle-apt-get"
stand_in sleep 'echo $(($(cat "$work/slept") + $1)) >"$work/slept"'
with_lock() # APT-COMMAND SECONDS
{
	stand_in apt-get "[ \$1 = $1 ] && [ \$(cat '$work/slept') -lt $2 ] || exec idle-apt-get \"\$@\"
echo 'E: Could not get lock /var/lib/dpkg/lock-frontend. It is held by process 7 (apt-get)' >&2; exit 100"
	echo 0 >"$work/slept"
	: >"$work/installed"
	rm -f "$work/updated"
	deps run
	is "messages about the lock of $1" "$(grep -c 'waiting up to 60 s' "$work/out")" 1
}
lacks "$work/out" waiting
with_lock install 1000
is 'a lock that stays' "$status $(cat "$work/slept")" '1 60'
is "apt's error" "$(grep -c 'held by process 7' "$work/out")" 1
for locked in install update; do
	with_lock $locked 20
	is "a lock of $locked that is released" "$status $(cat "$work/slept")" '0 20'
done
mv "$machine/idle-apt-get" "$machine/apt-get"

stand_in pkg-config '[ "$1" = --exists ]'
deps run
is 'nothing is missing' "$status $(cat "$work/out" "$work/calls")" '0 '

deps check
has "$work/calls" mandoc
lacks "$work/calls" valgrind
lacks "$work/calls" clang
echo 'deb http://mirror.test/ubuntu jammy main' >"$work/sources"
(cd "$work" && ln -s "$ROOT/src" . && deps web && is 'the page on Ubuntu' "$status $(cat "$work/calls")" '1 ' && finish) || failed=1
has "$work/out" 'only on Debian'
echo 'deb http://mirror.test/debian stable main' >"$work/sources"
deps web
has "$work/calls" emscripten
lacks "$work/calls" chromium
stand_in brew 'echo "brew $*" >>"$work/calls"'
rm "$machine/apt-get"
deps slow
has "$work/calls" 'brew install python3'
lacks "$work/calls" valgrind

# The real compiler: this ev.h hides the system's, so libev is missing unless a directory before it has one.
libev="$work/own prefix/opt/libev"
mkdir -p "$work/hide" "$libev/include" "$libev/lib"
echo '#error no libev' >"$work/hide/ev.h"
printf 'int own_ev_run(void);\n#define ev_run own_ev_run\n' >"$libev/include/ev.h"
echo 'int own_ev_run(void) { return 0; }' | ${CC:-cc} -c -x c -o "$work/ev.o" - && ar rcs "$libev/lib/libev.a" "$work/ev.o"
ln -s "$work/own prefix" "$work/homebrew"
lacks_libev() { env HOMEBREW_PREFIX=/nowhere "$@" src/tools/build/deps network | grep -cw libev; }
if [ ! -d /usr/local/opt/libev ]; then
	is 'a hidden header' "$(lacks_libev CPPFLAGS="-I$work/hide")" 1
	is 'a header without its library' "$(lacks_libev CPPFLAGS="-I'$libev/include'")" 1
	mkdir "$work/old"
	echo 'typedef struct editline EditLine;' | tee "$work/old/ev.h" >"$work/old/histedit.h"
	CPPFLAGS="-I$work/old" src/tools/build/deps network >"$work/out"
	has "$work/out" 'libev (too old)'
	CPPFLAGS="-I$work/old" src/tools/build/deps build 2>"$work/out" && complain 'an old libedit is accepted'
	[ "$(uname)" = Darwin ] || has "$work/out" 'the installed libedit is too old'
	is 'CPPFLAGS and LDFLAGS' "$(lacks_libev CPPFLAGS="-I'$libev/include'" LDFLAGS="-L'$libev/lib'")" 0

	make_without_libev() { HOMEBREW_PREFIX=/nowhere ${MAKE:-make} B="$work/build" CPPFLAGS="-I$work/hide" "$@" >"$work/out" 2>&1; }
	make_without_libev -o "$work/build/etcdscope" program
	has "$work/out" 'note: `serve` and `connect` are left out'
	make_without_libev --no-print-directory install FAST=no WEB=no DESTDIR="$work/root" MAKE='echo installing'
	is 'the last line of make install' "$(tail -n 1 "$work/out" | cut -d , -f 1)" 'note: `serve` and `connect` are left out'
	make_without_libev package && complain 'make package succeeds without libev'
	has "$work/out" libev
fi
is "Homebrew's prefix" "$(lacks_libev CPPFLAGS="-I$work/hide" HOMEBREW_PREFIX="$work/homebrew")" 0
finish
