# A picture that is exported without the screen follows --theme, and is dark without that option.
. tests/e2e/cli/expect.inc
cd "$work" || exit 1

export_to() # FILE ARGUMENT...
{
	file=$1
	shift
	printf 'put a 1\nexport %s\n' "$file" | "$ETCDSCOPE" "$@" >out 2>err || complain "$*: status $?"
}

for form in svg ans cast; do
	ETCDSCOPE_THEME=light export_to default.$form repl
	export_to dark.$form --theme=dark repl
	export_to light.$form --theme=light repl
	cmp default.$form dark.$form || complain "$form: the default is not dark"
	! cmp -s dark.$form light.$form || complain "$form: --theme is ignored"
done

export_to plain-dark.svg --plain
export_to plain-light.svg --plain --theme=light
! cmp -s plain-dark.svg plain-light.svg || complain '--plain ignores --theme'
finish
