/* Decompression is a separate stage, because libarchive alone misses corruption: it ignores gzip's
 * CRC, and it stops at the end of a tar archive, before the compressor's checksum.
 *
 *     zip      libarchive
 *     gzip     zlib        ->  libarchive (tar, or raw)
 *     others   libarchive  ->  libarchive (tar, or raw)
 */
#include "datadir/recovery/archive.h"

#include <errno.h>
#include <unistd.h>

#include "base/os/library.h"
#include "datadir/file/file_format.h"

enum { ARCHIVE_OK = 0, ARCHIVE_EOF = 1, ARCHIVE_WARN = -20, ARCHIVE_FORMAT_RAW = 0x90000 };
enum { READ_BLOCK = 64 << 10, ENTRIES_MAX = 100000 };

struct libraries {
	void *(*archive_read_new)(void);
	int (*archive_read_support_filter_bzip2)(void *archive);
	int (*archive_read_support_filter_xz)(void *archive);
	int (*archive_read_support_filter_zstd)(void *archive);
	int (*archive_read_support_format_tar)(void *archive);
	int (*archive_read_support_format_zip_seekable)(void *archive);
	int (*archive_read_support_format_raw)(void *archive);
	int (*archive_read_support_format_empty)(void *archive);
	int (*archive_read_open)(void *archive, void *arg, void *open,
				 ssize_t (*read)(void *archive, void *arg, const void **block),
				 void *close);
	int (*archive_read_open_fd)(void *archive, int fd, size_t block);
	int (*archive_read_next_header)(void *archive, void **entry);
	ssize_t (*archive_read_data)(void *archive, void *to, size_t n);
	int (*archive_read_free)(void *archive);
	int (*archive_format)(void *archive);
	const char *(*archive_error_string)(void *archive);
	const char *(*archive_entry_pathname)(void *entry);
	const char *(*archive_entry_symlink)(void *entry);
	const char *(*archive_entry_hardlink)(void *entry);
	void *(*gzdopen)(int fd, const char *mode);
	int (*gzread)(void *file, void *to, unsigned n);
	const char *(*gzerror)(void *file, int *code);
	int (*gzclose)(void *file);
};

/* A struct archive or a gzFile. */
struct decoder {
	const struct libraries *lib;
	void *handle;
};

struct extraction {
	struct libraries lib;
	struct spool *spool;
	struct archive_visitor visitor;
	struct stream decompressed;
	char block[READ_BLOCK];
	ssize_t peeked; /* bytes of the block that libarchive has not got yet */
};

/* zlib is a dependency of libarchive. */
static bool load_libraries(struct libraries *lib)
{
	static const char *const libarchive[] = {"libarchive.so.13", "libarchive.13.dylib",
						 "libarchive.2.dylib", NULL};
	static const char *const zlib[] = {"libz.so.1", "libz.1.dylib", NULL};
	const struct library_symbol libarchive_symbols[] = {
	    LIBRARY_SYMBOL(lib, archive_read_new),
	    LIBRARY_SYMBOL(lib, archive_read_support_filter_bzip2),
	    LIBRARY_SYMBOL(lib, archive_read_support_filter_xz),
	    LIBRARY_SYMBOL(lib, archive_read_support_filter_zstd),
	    LIBRARY_SYMBOL(lib, archive_read_support_format_tar),
	    LIBRARY_SYMBOL(lib, archive_read_support_format_zip_seekable),
	    LIBRARY_SYMBOL(lib, archive_read_support_format_raw),
	    LIBRARY_SYMBOL(lib, archive_read_support_format_empty),
	    LIBRARY_SYMBOL(lib, archive_read_open),
	    LIBRARY_SYMBOL(lib, archive_read_open_fd),
	    LIBRARY_SYMBOL(lib, archive_read_next_header),
	    LIBRARY_SYMBOL(lib, archive_read_data),
	    LIBRARY_SYMBOL(lib, archive_read_free),
	    LIBRARY_SYMBOL(lib, archive_format),
	    LIBRARY_SYMBOL(lib, archive_error_string),
	    LIBRARY_SYMBOL(lib, archive_entry_pathname),
	    LIBRARY_SYMBOL(lib, archive_entry_symlink),
	    LIBRARY_SYMBOL(lib, archive_entry_hardlink),
	    {0}};
	const struct library_symbol zlib_symbols[] = {LIBRARY_SYMBOL(lib, gzdopen),
						      LIBRARY_SYMBOL(lib, gzread),
						      LIBRARY_SYMBOL(lib, gzerror),
						      LIBRARY_SYMBOL(lib, gzclose),
						      {0}};

	return library_load(libarchive, libarchive_symbols) && library_load(zlib, zlib_symbols);
}

/* Keeps the first error: that of the next stage is only its consequence. */
static void report_corruption(struct buf *err, const char *reason)
{
	if (!err->n)
		buf_printf(err,
			   "cannot unpack it (%.*s). If it is corrupt or truncated, unpack it "
			   "manually to recover what is left",
			   (int)strcspn(reason, "\n"), reason);
}

static bool fail(const struct decoder *d, struct buf *err)
{
	const char *reason = d->lib->archive_error_string(d->handle);

	report_corruption(err, reason ? reason : "invalid data");
	return false;
}

static struct decoder new_archive(const struct libraries *lib)
{
	struct decoder d = {lib, lib->archive_read_new()};

	check_that(d.handle);
	return d;
}

static ssize_t read_entry(void *decoder, void *to, size_t n, struct buf *err)
{
	const struct decoder *d = decoder;
	ssize_t got = d->lib->archive_read_data(d->handle, to, n);

	if (got < 0)
		fail(d, err);
	return got;
}

/* ---- entries ---- */

/* False: the entry is not a link. */
static bool visit_link(struct extraction *x, void *entry)
{
	const char *name = x->lib.archive_entry_pathname(entry),
		   *target = x->lib.archive_entry_symlink(entry);

	if (!target)
		target = x->lib.archive_entry_hardlink(entry);
	if (target && name && x->visitor.link)
		x->visitor.link(x->visitor.arg, name, target);
	return target != NULL;
}

static bool extract_entries(struct extraction *x, struct decoder *d)
{
	struct mapping content;
	void *entry;

	for (int i = 0; i < ENTRIES_MAX; i++) {
		int status = x->lib.archive_read_next_header(d->handle, &entry);
		if (status != ARCHIVE_OK && status != ARCHIVE_WARN)
			return status == ARCHIVE_EOF || fail(d, x->spool->err);
		if (visit_link(x, entry))
			continue;
		if (!spool_copy(x->spool, (struct stream){read_entry, d}, &content))
			return false;
		const char *name = x->lib.archive_entry_pathname(entry);
		bool has_name = name && x->lib.archive_format(d->handle) != ARCHIVE_FORMAT_RAW;
		x->visitor.visit(x->visitor.arg, has_name ? name : "", content);
	}
	buf_printf(x->spool->err, "it has more than %d entries", ENTRIES_MAX);
	return false;
}

/* Only the central directory shows that a zip file is complete. */
static bool extract_zip(struct extraction *x, int fd)
{
	struct decoder d = new_archive(&x->lib);

	x->lib.archive_read_support_format_zip_seekable(d.handle);
	bool ok = x->lib.archive_read_open_fd(d.handle, fd, READ_BLOCK) == ARCHIVE_OK
		      ? extract_entries(x, &d)
		      : fail(&d, x->spool->err);
	x->lib.archive_read_free(d.handle);
	return ok;
}

static ssize_t read_block(struct extraction *x)
{
	return x->decompressed.read(x->decompressed.arg, x->block, sizeof x->block, x->spool->err);
}

static ssize_t next_block(void *, void *extraction, const void **block)
{
	struct extraction *x = extraction;
	ssize_t peeked = x->peeked;

	*block = x->block;
	x->peeked = 0;
	return peeked ? peeked : read_block(x);
}

/* libarchive takes a zeroed first sector for the end of an empty tar archive. */
static bool may_be_tar(const struct extraction *x)
{
	static const char zeros[512];

	return x->peeked < (ssize_t)sizeof zeros || memcmp(x->block, zeros, sizeof zeros) != 0;
}

/* Reads the stream to its end, where its checksum is. */
static bool extract_stream(struct extraction *x, struct stream decompressed)
{
	struct decoder d = new_archive(&x->lib);
	struct mapping padding = {0};

	x->decompressed = decompressed;
	x->peeked = read_block(x);
	if (may_be_tar(x))
		x->lib.archive_read_support_format_tar(d.handle);
	x->lib.archive_read_support_format_raw(d.handle);
	x->lib.archive_read_support_format_empty(d.handle);
	bool ok = x->lib.archive_read_open(d.handle, x, NULL, next_block, NULL) == ARCHIVE_OK
		      ? extract_entries(x, &d)
		      : fail(&d, x->spool->err);
	x->lib.archive_read_free(d.handle);
	ok = ok && !x->spool->err->n && spool_copy(x->spool, decompressed, &padding);
	mapping_close(&padding);
	return ok;
}

/* ---- decompression ---- */

/* gzread reports a truncated file only through gzerror, whose text is "FILE: REASON". */
static ssize_t read_gzip(void *decoder, void *to, size_t n, struct buf *err)
{
	const struct decoder *d = decoder;
	int got = d->lib->gzread(d->handle, to, (unsigned)n), code;
	const char *text = d->lib->gzerror(d->handle, &code);

	if (!code)
		return got;
	const char *separator = strstr(text, ": ");
	report_corruption(err, separator ? separator + strlen(": ") : text);
	return -1;
}

static bool extract_gzip(struct extraction *x, int fd)
{
	struct decoder d = {&x->lib, x->lib.gzdopen(dup(fd), "rb")};

	if (!d.handle) {
		buf_puts(x->spool->err, strerror(errno));
		return false;
	}
	bool ok = extract_stream(x, (struct stream){read_gzip, &d});
	x->lib.gzclose(d.handle);
	return ok;
}

static bool extract_other(struct extraction *x, int fd)
{
	struct decoder d = new_archive(&x->lib);
	void *entry;

	x->lib.archive_read_support_filter_bzip2(d.handle);
	x->lib.archive_read_support_filter_xz(d.handle);
	x->lib.archive_read_support_filter_zstd(d.handle);
	x->lib.archive_read_support_format_raw(d.handle);
	x->lib.archive_read_support_format_empty(d.handle);
	int status = x->lib.archive_read_open_fd(d.handle, fd, READ_BLOCK);
	if (status == ARCHIVE_OK)
		status = x->lib.archive_read_next_header(d.handle, &entry);
	bool ok = status == ARCHIVE_OK ? extract_stream(x, (struct stream){read_entry, &d})
				       : status == ARCHIVE_EOF || fail(&d, x->spool->err);
	x->lib.archive_read_free(d.handle);
	return ok;
}

bool archive_extract(const struct mapping *packed, struct spool *spool,
		     struct archive_visitor visitor)
{
	struct extraction x = {.spool = spool, .visitor = visitor};

	if (!load_libraries(&x.lib)) {
		buf_printf(spool->err,
			   "it is %s: unpack it, or install libarchive (Debian: libarchive13)",
			   file_format_of(packed->bytes)->name);
		return false;
	}
	if (bytes_starts(packed->bytes, BYTES(ZIP_MAGIC)))
		return extract_zip(&x, packed->fd);
	if (bytes_starts(packed->bytes, BYTES(GZIP_MAGIC)))
		return extract_gzip(&x, packed->fd);
	return extract_other(&x, packed->fd);
}
