# Each mode's man page lists the options that its --help describes, and no others.
set -u
status=0
for pair in etcdscope: etcdscope-open:open etcdscope-serve:'serve ctl' etcdscope-connect:connect etcdscope-sim:sim; do
	modes=${pair#*:}
	for mode in ${modes:-demo}; do "$ETCDSCOPE" "$mode" --help; done |
		sed -n 's/^  \(-., \)\{0,1\}\(--[a-z-]*\).*/\2/p' | sort -u >"$TMPDIR/help"
	sed -n '/begin options of/,/end options of/s/^\.It.* Fl \(-[a-z-]*\).*/-\1/p' "man/${pair%:*}.1" |
		sort -u >"$TMPDIR/manual"
	[ "$(wc -l <"$TMPDIR/help")" -gt 3 ] || { echo "no options were found for $pair" && status=1; }
	diff "$TMPDIR/help" "$TMPDIR/manual" || status=1
done
exit $status
