#!/bin/sh
# usage: gcc-14.2.sh DIRECTORY
#
# Writes the command DIRECTORY/bin/gcc-14.2, which runs an installed GCC 14.2, or else conda-forge's.  A download replaces DIRECTORY/conda.
# If it can get neither, it prints the reason, and the exit status is 77.
#
# This version is Debian 13's, and has a bug that 14.4 lacks: see `change` in src/sim/invariants/model.c.
set -u
case $#:${1-} in
1:[!-]*) ;;
*) sed -n '2s/^# //p' "$0" >&2 && exit 2 ;;
esac
mkdir -p "$1/bin" && directory=$(CDPATH='' cd "$1" && pwd) || exit 1
wrapper=$directory/bin/gcc-14.2
conda_gcc=conda/bin/x86_64-conda-linux-gnu-gcc

skip() { echo "GCC 14.2 is not installed, and $1" && exit 77; }

is_gcc_14_2()
{
	case $("$1" -dumpfullversion 2>/dev/null) in
	14.2.*) return 0 ;;
	*) return 1 ;;
	esac
}

write_wrapper() # WORD...: a command, as shell code
{
	printf '#!/bin/sh\nexec %s "$@"\n' "$*" >"$wrapper" && chmod +x "$wrapper"
}

fetch_conda_gcc()
{
	[ "${INSTALL_DEPS-}" != no ] || skip 'INSTALL_DEPS=no forbids downloading it'
	command -v micromamba >/dev/null || skip 'downloading it needs micromamba'
	rm -rf "$directory/conda"
	micromamba create -y -q -p "$directory/conda" -c conda-forge gcc_impl_linux-64=14.2 >"$directory/log" 2>&1 &&
		is_gcc_14_2 "$directory/$conda_gcc" || skip "micromamba cannot install it: see $directory/log"
}

for installed in gcc-14 gcc cc; do
	if is_gcc_14_2 $installed; then
		write_wrapper "'$(command -v $installed)'"
		exit
	fi
done

is_gcc_14_2 "$directory/$conda_gcc" || fetch_conda_gcc
# The system's libraries need the system's C library, instead of the older one that comes with this compiler.
multiarch=x86_64-linux-gnu
write_wrapper "\"\${0%/*}/../$conda_gcc\"" --sysroot=/ -isystem /usr/include/$multiarch \
	-B/usr/lib/$multiarch -Wl,-rpath-link,/usr/lib/$multiarch
