#include "datadir/recovery/spool.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/go/number.h"

enum { BLOCK = 64 << 10, MIB = 1 << 20, PROGRESS_STEP = 16 * MIB };

bool spool_begin(struct spool *s, struct buf *err)
{
	const char *text = getenv(SPOOL_LIMIT_VARIABLE);
	int64_t mib = SPOOL_DEFAULT_MIB;
	bool valid =
	    !text || (go_parse_int(bytes_of(text), 10, &mib, NULL) && mib > 0 && mib <= INT32_MAX);

	*s = (struct spool){.limit = (uint64_t)mib * MIB, .err = err};
	if (!valid)
		buf_puts(err, "invalid " SPOOL_LIMIT_VARIABLE ": expected a positive integer");
	return valid;
}

void spool_end(const struct spool *s)
{
	if (s->shown)
		fprintf(stderr, "\r%*s\r", (int)sizeof "etcdscope: unpacked 2147483647 MiB", "");
}

static bool count(struct spool *s, size_t n)
{
	s->bytes += n;
	if (s->bytes - s->shown >= PROGRESS_STEP && isatty(STDERR_FILENO)) {
		s->shown = s->bytes;
		fprintf(stderr, "\retcdscope: unpacked %" PRIu64 " MiB", s->bytes / MIB);
	}
	if (s->bytes > s->limit)
		buf_printf(s->err,
			   "it exceeds the limit of %" PRIu64 " MiB, which " SPOOL_LIMIT_VARIABLE
			   " sets",
			   s->limit / MIB);
	return s->bytes <= s->limit;
}

static const char *directory(void)
{
	const char *set = getenv("TMPDIR");

	return set && *set ? set : "/tmp";
}

static bool fail_writing(const struct spool *s)
{
	buf_printf(s->err, "cannot write to %s: %s; TMPDIR selects another directory", directory(),
		   strerror(errno));
	return false;
}

static int create_unlinked(void)
{
	scoped(buf) path = {0};

	buf_printf(&path, "%s/etcdscope-XXXXXX", directory());
	int fd = mkstemp(path.p);
	if (fd >= 0)
		unlink(path.p);
	return fd;
}

/* Zeros, which most of a WAL segment is, become a hole. */
static bool write_sparse(int fd, const char *block, size_t n, off_t at)
{
	if (!block[0] && memcmp(block, block + 1, n - 1) == 0)
		return true;
	for (size_t done = 0; done < n;) {
		ssize_t written = pwrite(fd, block + done, n - done, at + (off_t)done);
		if (written <= 0)
			return false;
		done += (size_t)written;
	}
	return true;
}

static bool fill(struct spool *s, struct stream from, int fd, off_t *size)
{
	char block[BLOCK];

	for (ssize_t n; (n = from.read(from.arg, block, sizeof block, s->err)) != 0; *size += n) {
		if (n < 0 || !count(s, (size_t)n))
			return false;
		if (!write_sparse(fd, block, (size_t)n, *size))
			return fail_writing(s);
	}
	return ftruncate(fd, *size) == 0 || fail_writing(s);
}

bool spool_copy(struct spool *s, struct stream from, struct mapping *file)
{
	int fd = create_unlinked();
	off_t size = 0;

	*file = (struct mapping){0};
	if (fd < 0)
		return fail_writing(s);
	bool filled = fill(s, from, fd, &size);
	if (filled && size)
		return mapping_adopt(file, fd, "the temporary file", s->err);
	close(fd);
	return filled;
}
