# `export` draws at the size asked for, animates an SVG, and rejects options that would have no effect.
set -u
dir=${TMPDIR:-/tmp}
status=0
fail() { echo "$1" && status=1; }
run() { printf 'put a 1\nexport %s\n' "$*" | "$ETCDSCOPE" 2>&1; }

run "$dir/wide.txt" --size=200x55 >/dev/null
[ "$(wc -l <"$dir/wide.txt")" -eq 55 ] || fail 'the picture does not have 55 rows'
run "$dir/wide.cast" --size 132x43 >/dev/null
grep -q '"width": 132, "height": 43' "$dir/wide.cast" || fail 'the recording has another size'
run "$dir/moving.svg" --animate >/dev/null
grep -q '<animate' "$dir/moving.svg" || fail 'the SVG does not move'

for size in '' 80 80x 80x24x 39x24 80x9 401x24 4294967376x24 -80x24; do
	run "$dir/none.txt" "--size=$size" | grep -q 'invalid --size' || fail "--size=$size is accepted"
done
run "$dir/none.txt" --animate | grep -q 'invalid format for --animate' || fail 'text is animated'
run "$dir/none.scope" --size=80x24 | grep -q 'invalid format for --size' || fail 'a script has a size'
if [ -e "$dir/none.txt" ] || [ -e "$dir/none.scope" ]; then fail "a rejected export wrote a file"; fi

# Messages to a paused member pile up.  They must not fill every later page of the timeline.
printf 'partition S3\npause-member S1\nwait 60\nexport %s --whole\n' "$dir/paused.txt" | "$ETCDSCOPE" >/dev/null 2>&1
[ "$(grep -c '^ clients' "$dir/paused.txt")" -le 60 ] || fail 'a minute with a paused member takes over 60 pages'
exit $status
