# `make update` and `make man` use the quick build until `make` has built the optimised one.
. tests/e2e/cli/expect.inc
updater() { ${MAKE:-make} -n update B="$work/build" SERVE=no | sed -n 's/ run --update .*//p'; }

is 'the program of a fresh clone' "$(updater)" "$work/build/quick/etcdscope"
${MAKE:-make} -n man V=1 B="$work/build" SERVE=no | grep -qF "do $work/build/quick/man-tables " || complain 'make man does not use the quick build'
touch "$work/build/libetcdscope.a"
is 'the program after make' "$(updater)" "$work/build/etcdscope"
finish
