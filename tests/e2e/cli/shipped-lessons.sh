# The shipped lessons name no release, so a line that a user adds to a copy is read by today's rules.
. tests/e2e/cli/expect.inc

is 'lessons with a release line' "$(grep -rl '^# recorded by' demos)" ''

{ cat demos/03-compaction.scope && echo 'del /app/ –prefix'; } >"$work/copy.scope"
try run "$work/copy.scope"
is 'status with a typographic dash' $status 2
has "$work/err" 'retype its dash'

# The commands of `make update` that name a demo correct its output, and add no line.
demo=$work/stale.scope
sed 's/^| OK$/| KO/' demos/03-compaction.scope >"$demo"
has "$demo" '| KO'
# shellcheck disable=SC2016
${MAKE:-make} -n update B="$work/build" SERVE=no demos="$demo" incidents= own_scripts= |
	grep -F "$demo" | sed 's/ [^ ]*\/etcdscope / "$ETCDSCOPE" /' >"$work/recipe"
sh -e "$work/recipe" || complain "the recipe failed: $(cat "$work/recipe")"
cmp "$demo" demos/03-compaction.scope || complain 'make update has not restored the demo'
finish
