#include "datadir/file/file_format.h"

static const char unpack[] = "unpack it first";
static const char decrypt[] = "decrypt it, and pipe the result to `etcdscope open -`";
static const char download[] = "it may be the error page of a failed download";

static const struct file_format formats[] = {
    {"an archive (gzip)", unpack, GZIP_MAGIC, 0},
    {"an archive (zip)", unpack, ZIP_MAGIC, 0},
    {"an archive (tar)", unpack, "ustar", 257},
    {"an archive (xz)", unpack, "\3757zXZ", 0},
    {"an archive (zstd)", unpack, "\x28\xb5\x2f\xfd", 0},
    {"an archive (zstd)", unpack, "\x50\x2a\x4d\x18", 0}, /* a skippable frame, as from pzstd */
    {"an archive (bzip2)", unpack, "BZh", 0},
    {"a 7-Zip archive", "unpack it with `7z x`", "7z\xbc\xaf", 0},
    {"a RAR archive", "unpack it with `unrar x`", "Rar!", 0},
    {"compressed with lz4", "pipe `lz4 -dc` to `etcdscope open -`", "\x04\x22\x4d\x18", 0},
    {"an SQLite database", "k3s without etcd keeps its keys in table kine, which sqlite3 reads",
     "SQLite format 3", 0},
    {"a database of a big-endian machine, such as s390x",
     "only little-endian files can be read; use etcdutl on that machine", "\xed\x0c\xda\xed", 16},
    {"a database in base64", "pipe `base64 -d` to `etcdscope open -`", "AAAAAAAAAAAEAAAA", 0},
    {"gzip data in base64", "pipe `base64 -d` to `etcdscope open -`", "H4sI", 0},
    {"encrypted with age", decrypt, "age-encryption.org", 0},
    {"encrypted with OpenSSL", decrypt, "Salted__", 0},
    {"encrypted with PGP", decrypt, "-----BEGIN PGP", 0},
    {"XML or HTML", download, "<", 0},
    {"JSON", "expected the binary file that `etcdctl snapshot save` writes", "{", 0},
};

static bool has_magic(struct bytes file, size_t offset, const char *magic)
{
	return file.n > offset && bytes_starts(bytes_from(file, offset), bytes_of(magic));
}

const struct file_format *file_format_of(struct bytes file)
{
	for (size_t i = 0; i < sizeof formats / sizeof *formats; i++)
		if (has_magic(file, formats[i].offset, formats[i].magic))
			return &formats[i];
	return NULL;
}

bool file_is_packed(struct bytes file)
{
	const struct file_format *format = file_format_of(file);

	/* A script may have the letters of a magic number, but no NUL. */
	return format && format->advice == unpack && memchr(file.p, 0, file.n);
}

/* Every row of a database has a bare LF, which is the protobuf tag of its key. */
bool file_has_only_crlf(struct bytes file)
{
	enum { ENOUGH = 64 };
	const char *end = file.p + file.n;
	int found = 0;

	for (const char *p = file.p; found < ENOUGH && (p = memchr(p, '\n', (size_t)(end - p)));
	     p++, found++)
		if (p == file.p || p[-1] != '\r')
			return false;
	return found > 0;
}

bool file_is_database(struct bytes file)
{
	enum { PAGE_HEADER = 16 };

	return has_magic(file, PAGE_HEADER, "\xed\xda\x0c\xed");
}
