# Help for the tests of the program: sourced, not run.  $ETCDSCOPE is the program, $work a folder of our own.
set -u
work=$(mktemp -d "${TMPDIR:-/tmp}/cli.XXXXXX")
trap 'rm -rf "$work"' EXIT
failed=0

# BSD's wc pads its counts with spaces.
wc() { command wc "$@" | sed 's/^ *//'; }

complain() # text
{
	printf '%s\n' "$1"
	failed=1
}

# Runs the program; leaves $status, $work/out, $work/err.
try()
{
	"$ETCDSCOPE" "$@" >"$work/out" 2>"$work/err" </dev/null
	status=$?
}

is() # what, got, wanted
{
	[ "$2" = "$3" ] || complain "$1: got
$2
instead of
$3"
}

has() # file, text
{
	grep -qF -e "$2" "$1" || complain "$1 lacks: $2
$(cat "$1")"
}

skip_without_libarchive() # call it in the top directory
{
	"$ETCDSCOPE" open tests/fixtures/recovery/compacted.tar.gz status 2>&1 | grep -q 'install libarchive' || return 0
	echo 'libarchive is not installed'
	exit 77
}

finish()
{
	exit $failed
}
