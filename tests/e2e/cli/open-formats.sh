# `etcdscope open`: pipes, archives, other formats and encrypted Secrets.
. tests/e2e/cli/expect.inc
db=tests/fixtures/history.db
mkdir "$work/tmp"
export TMPDIR="$work/tmp"

needs() # the library that the last command may have missed
{
	grep -q "$1" "$work/err" && [ $failed = 0 ] || return 0
	echo "$1 is not installed"
	exit 77
}

try open --help
has "$work/out" 'usage: etcdscope open'
is 'a pipe' "$(cat $db | "$ETCDSCOPE" open - get a --print-value-only)" again
try $db
has "$work/out" 'snapshot of etcd 3.4'
is 'a command without `open`' "$("$ETCDSCOPE" $db get a --print-value-only)" again
for key in open --wal-dir; do
	try $db get -- $key
	is "a key named $key" "$status $(cat "$work/err")" '0 '
done
try open tests/fixtures/recovery
has "$work/err" 'for example tests/fixtures/recovery/'
base64 <$db >"$work/text"
try open "$work/text"
has "$work/err" 'is a database in base64'
printf 'SQLite format 3\0' >"$work/state.db"
try open "$work/state.db"
has "$work/err" 'SQLite'
printf 'get %s --print-value-only > %s\n' a "$work/value" b "$work/value" | "$ETCDSCOPE" open $db 2>"$work/err"
is 'a redirection, which replaces nothing' "$(cat "$work/value")" again
is 'a quoted >' "$(echo 'get a "a > b" --keys-only' | "$ETCDSCOPE" open $db)" a

try open tests/fixtures/recovery/compacted.tar.gz status
needs libarchive
has "$work/out" 'data directory of etcd 3.5'
for pack in 'gzip -c' 'xz -c' 'zstd -qc' 'bzip2 -c' 'zip -q -' 'tar cf -'; do
	command -v "${pack%% *}" >/dev/null || continue
	$pack $db >"$work/packed"
	is "$pack" "$("$ETCDSCOPE" open "$work/packed" get a --print-value-only)" again
done
# The padding puts the compressor's checksum far after the end of the tar archive.
tar -b 500 -cf "$work/padded.tar" $db
for compressor in gzip xz zstd bzip2; do
	command -v $compressor >/dev/null || continue
	for file in $db "$work/padded.tar"; do
		$compressor -1 <"$file" >"$work/packed"
		try open "$work/packed" verify
		is "$compressor $file" $status 0
		printf XXXX | dd of="$work/packed" bs=1 seek=$(($(wc -c <"$work/packed") - 7)) conv=notrunc 2>/dev/null
		try open "$work/packed" verify
		is "$compressor $file with a wrong trailer" $status 2
		has "$work/err" 'cannot unpack it'
	done
done
(head -c 5000 $db | gzip && tail -c +5001 $db | gzip) >"$work/parts.gz"
try open "$work/parts.gz" verify
has "$work/out" 'its SHA-256 is right'
is 'two snapshots in a piped archive' "$(tar czf - $db tests/fixtures/plain.db README.md | "$ETCDSCOPE" open - verify | grep -c 'no damage')" 2
has "$work/out" 'yes, after unpacking'
# A compressed file whose first sector is zeroed
(head -c 512 /dev/zero && tail -c +513 $db) >"$work/zeroed.db"
gzip -c "$work/zeroed.db" >"$work/zeroed.gz"
try open "$work/zeroed.gz" history a
has "$work/out" 'put a again'
: >"$work/empty.db"
echo text >"$work/text.db"
for bad in zeroed.db empty.db text.db; do
	tar cf "$work/two.tar" $db -C "$work" $bad
	for format in simple json; do
		try open "$work/two.tar" verify -w $format
		is "$bad beside a sound file" $status 1
		has "$work/out" $bad
	done
done
gzip -c $db | head -c 600 >"$work/cut.gz"
try open "$work/cut.gz"
has "$work/err" 'cannot unpack it'
ETCDSCOPE_UNPACK_MIB=1 "$ETCDSCOPE" open tests/fixtures/recovery/promoted-35.tar.gz status 2>"$work/err"
has "$work/err" 'exceeds the limit of 1 MiB'
is 'temporary files' "$(ls -A "$TMPDIR")" ''

# A real kube-apiserver has encrypted these with the key 00 01 .. 1f.
values=tests/fixtures/kubernetes
key=/registry/secrets/shop/aesgcm # which aesgcm authenticates
for provider in aescbc aesgcm secretbox; do
	printf 'put %s "%s"\n' $key "$(base64 -d <$values/secret-$provider.b64 | od -An -v -tx1 | tr -d ' \n' | sed 's/../\\x&/g')"
done | sed "\$a\\
snapshot save $work/secrets.db --to-host" | "$ETCDSCOPE" run - >/dev/null

decrypt() # secret, revision
{
	cat >"$work/keys.yaml" <<END
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [secrets]
  providers:
  - aescbc: {keys: [{name: key1, secret: $1}]}
  - aesgcm: {keys: [{name: key1, secret: $1}]}
END
	try open "$work/secrets.db" --encryption-provider-config="$work/keys.yaml" get $key --rev="$2" -o yaml
	needs OpenSSL
}
right=AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=
for revision in 2 3; do
	decrypt $right $revision
	is 'a decrypted Secret' "$(sed '/^kind/q' "$work/out")" "$(sed '/^kind/q' $values/secret.yaml)"
	decrypt B${right#A} $revision
	has "$work/err" 'a different secret for that key name'
done
decrypt $right 4
has "$work/err" 'cannot decrypt secretbox, key key1: only the providers aescbc and aesgcm are supported'
finish
