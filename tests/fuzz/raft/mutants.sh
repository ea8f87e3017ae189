#!/bin/sh
# Changes one rule of src/etcd/raft at a time (tests/fuzz/raft/mutations) and shows that a test notices: rafttest first, then the
# scripts of whole clusters, then unit tests.  usage: mutants.sh BUILD-FOLDER [NUMBER...]
#
# LDLIBS has the libraries of the program.
# Only the changed file is compiled; the linker takes it in the place of the archive's.
b=${1:-build}
shift
cc=${CC:-cc}
tests=tests/fuzz/raft/mutations
dir=$b/mutants
suites='tests/conformance/raft/own tests/conformance/raft/extended'
cases=${ETCDSCOPE_RAFTTEST-}
[ -d "$cases" ] && suites="$cases/interaction $cases/quorum $cases/confchange $suites"
scripts='tests/golden/cluster/*.scope tests/golden/scripts/*.scope'
units='test_raft_rules test_sim'
noticed=0 escaped=0 broken=0

mkdir -p "$dir"
ask() {
	awk -v n="$1" -v what="$2" -f tests/fuzz/raft/mutants.awk $tests /dev/null
}

# Links with the mutant and runs; the exit status is that of the tests.
run() {
	out=$1
	shift
	$cc -o "$dir/$out" "$dir/mutant.o" "$@" $LDLIBS 2>"$dir/link" || return 99
	(ulimit -v 4000000; ulimit -t 30; "$dir/$out" $args) >"$dir/log" 2>&1
}

# Prints who notices: nothing if nobody does, "linker" if the mutant cannot even be linked.
who_notices() {
	args=$suites run rafttest "$b"/obj/tests/conformance/raft/*.o "$b/libetcdscope.a"
	case $? in
	0) ;;
	99) echo linker; return ;;
	*) echo rafttest; return ;;
	esac
	args="run --verify $scripts" run etcdscope "$b/obj/src/main.o" "$b/libetcdscope.a"
	case $? in
	0) ;;
	99) echo linker; return ;;
	*) sed -n 's/^--- tests.\(.*\)\.scope$/\1/p' "$dir/log" | grep -m 1 . || echo scripts; return ;;
	esac
	for t in $units; do
		args= run "$t" "$b/obj/tests/unit/$t.o" "$b/obj/tests/suite/main.o" "$b/obj/tests/unit/talk.o" "$b/libetcdscope.a" -lcmocka
		case $? in
		0) ;;
		99) echo linker; return ;;
		*) echo "$t"; return ;;
		esac
	done
}

total=$(ask 0 count)
[ $# -gt 0 ] || set -- $(seq "$total")
for n; do
	file=$(ask "$n" file)
	rule=$(ask "$n" rule)
	if ! awk -v n="$n" -v what=source -f tests/fuzz/raft/mutants.awk $tests "src/etcd/raft/$file" >"$dir/mutant.c" ||
		! $cc -std=c23 -D_GNU_SOURCE -Isrc -O1 -w -c -o "$dir/mutant.o" "$dir/mutant.c"; then
		echo "broken   $n $file: $rule"
		broken=$((broken + 1))
		continue
	fi
	who=$(who_notices)
	if [ "$who" = linker ]; then
		cat "$dir/link"
		echo "broken   $n $file: $rule"
		broken=$((broken + 1))
	elif [ -n "$who" ]; then
		echo "noticed  $n $file: $rule ($who)"
		noticed=$((noticed + 1))
	else
		echo "ESCAPED  $n $file: $rule"
		escaped=$((escaped + 1))
	fi
done
echo "$noticed noticed, $escaped escaped, $broken broken"
[ $((escaped + broken)) = 0 ]
