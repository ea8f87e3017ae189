# gcc-14.2.sh takes an installed GCC 14.2, or else downloads it, or says why it cannot.  The compilers and micromamba are mocks.
. tests/e2e/cli/expect.inc
unset INSTALL_DEPS
mkdir "$work/path"
for tool in chmod cp mkdir rm; do
	ln -s "$(command -v $tool)" "$work/path"
done
directory="$work/my build"

mock() # FILE CODE
{
	printf '#!/bin/sh\n%s\n' "$2" >"$work/$1" && chmod +x "$work/$1"
}

mock_compiler() # FILE VERSION
{
	mock "$1" "[ \"\$1\" = -dumpfullversion ] && echo $2 || printf '%s|' $1 \"\$@\""
}

expect_skip() # REASON [VARIABLE=VALUE]
{
	env PATH="$work/path" ${2-} src/tools/build/gcc-14.2.sh "$directory" >"$work/out"
	is "the status if $1" $? 77
	has "$work/out" "$1"
}

expect_compiler() # FILE
{
	PATH=$work/path src/tools/build/gcc-14.2.sh "$directory" || complain "$1 is not found"
	call=$(PATH=$directory/bin gcc-14.2 'a b.c')
	case $call in
	"$1"*'|a b.c|') ;;
	*) complain "expected a call of $1: $call" ;;
	esac
}

mock_compiler path/cc 12.2.0
mock_compiler path/gcc-14 14.4.0
expect_skip 'downloading it needs micromamba'
mock path/micromamba 'exit 1'
expect_skip 'micromamba cannot install it'

mock path/micromamba 'mkdir -p "$5/bin" && cp "${0%/*}/../download" "$5/bin/x86_64-conda-linux-gnu-gcc"'
mock_compiler download 14.4.0
expect_skip 'micromamba cannot install it'
mock_compiler download 14.2.0
expect_skip 'INSTALL_DEPS=no forbids' INSTALL_DEPS=no
expect_compiler download
rm "$work/path/micromamba"
expect_compiler download

for name in cc gcc gcc-14; do
	mock_compiler path/$name 14.2.0
	expect_compiler path/$name
done
finish
