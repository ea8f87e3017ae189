#!/bin/sh
# Runs make and shows its progress as "n of N": progress.sh MAKE ARGUMENT...
#
# A terminal gets one line that is rewritten, a log gets ten lines.  Diagnostics and the exit status are make's.
set -u
total=$("$@" -n | grep -c -e ' -c -o ')
[ -t 1 ] && terminal=1 || terminal=0
{
	"$@"
	echo "STATUS $?"
} | {
	n=0 shown=-1
	while read -r kind rest; do
		case $kind in
		CC)
			n=$((n + 1))
			[ "$n" -le "$total" ] || total=$n
			if [ $terminal = 1 ]; then
				printf 'compiling %d of %d\r' $n "$total" # a diagnostic then begins in the first column
			elif [ $((n * 10 / total)) != $shown ]; then
				echo "compiling $n of $total"
				shown=$((n * 10 / total))
			fi
			;;
		STATUS)
			[ $terminal = 0 ] || [ $n = 0 ] || echo
			exit "$rest"
			;;
		esac
	done
	exit 1
}
