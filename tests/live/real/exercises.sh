#!/bin/sh
# Runs the reference solutions of the make and repair exercises on real clusters, and compares all output with the simulator's.
# usage: exercises.sh DIRECTORY [OPTIONS of real_cluster.py]
# Each script in DIRECTORY is an exercise's set-up, its solution, and the commands of its probes.
set -eu
scripts=$1
shift
rm -rf "$scripts"
mkdir -p "$scripts"

# A removed member responds for a moment, so the commands after the removal of S1 must not choose it.
avoid_removed_member()
{
	awk 'removed && /^(member list|put|get)( |$)/ && !/--endpoints/ { $0 = $0 " --endpoints=S2" }
	     $0 == "member remove S1" { removed = 1 }
	     { print }'
}

grep -lE '^#! exercise .* (make|repair)$' demos/exercises/*.scope | while read -r exercise; do
	name=$(sed -n '2s/^#! exercise \([^ ]*\).*/\1/p' "$exercise")
	script=$scripts/$name.scope
	{
		grep -v '^#' "$exercise" || :
		# A real cluster accepts a new member only after its members have been connected for 5 s.
		awk 'NR > 1 { print (/^member add/ ? "wait 6\n" : "") $0 }' demos/exercises/solutions/??-"$name".scope
		sed -n 's/^#!.* probe \(.*\) ->.*/\1/p' "$exercise" | awk '!seen[$0]++' | tr ';' '\n' | sed 's/^ *//'
	} | sed -E 's/^as [AB] (get|put) /\1 /' | avoid_removed_member >"$script"
	if grep -qE '^(drop|cut client|clock|stepping|kube) ' "$script"; then
		echo "$name is left out: the harness cannot inject its faults"
		rm "$script"
	elif grep -q -e --quota-backend-bytes "$script"; then
		echo "$name is left out: the write that exceeds a real quota depends on the time of the last commit"
		rm "$script"
	fi
done
exec tests/live/real/real_cluster.py "$@" "$scripts"/*.scope
