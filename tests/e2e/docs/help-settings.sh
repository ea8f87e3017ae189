# Help names the display settings, the simulated etcd versions and their default.
. tests/e2e/cli/expect.inc

say() { printf '%s\n' "$@" | "$ETCDSCOPE" repl 2>&1; }

for name in quiz layout motion keys; do
	say 'help set' | grep -qw $name || complain "help set omits $name"
	say "help set $name" | grep -q "^set $name <" || complain "help set $name does not describe the setting"
done
for theme in themes/*.json; do
	say 'help theme' | grep -qw "$(basename "$theme" .json)" || complain "help theme omits $theme"
done
for series in 3.4 3.5 3.6 3.7; do
	release=$(say "new --etcd=$series" 'endpoint status' | grep -o "$series\\.[0-9][0-9]*" | head -n 1)
	"$ETCDSCOPE" --help | grep -qF "${release:?}" || complain "--help does not name etcd $release"
done
"$ETCDSCOPE" --help | grep -q "The default is $(say 'set etcd')" || complain '--help names another default'
finish
