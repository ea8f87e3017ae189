# Sourced by the tests of recordings from before 1.0.23, in which a named client's output has the label rN, or none in a set-up.

# Runs `run --verify`, and succeeds if the scripts' output differs in those labels and in nothing else.
verify_except_labels() # scripts
{
	report=$("$ETCDSCOPE" run --verify "$@")
	[ $? = 1 ] || return 1
	recorded=$(printf '%s\n' "$report" | sed -n 's/^-| \(r[0-9]*: \)\{0,1\}/| /p')
	actual=$(printf '%s\n' "$report" | sed -n -e 's/^+| [^ ]*: /| /p' -e 's/^+|/new/p')
	[ -n "$recorded" ] && [ "$recorded" = "$actual" ] && return
	printf '%s\n' "$report"
	return 1
}
