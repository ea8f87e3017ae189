/* The file of a recording (recording.h). */
#include "modes/serve/recording.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/file_lock.h"
#include "base/die.h"
#include "base/minmax.h"
#include "session/interactive/files.h"

/* A new file of mode 0600; name gets an ending that no other file has. */
static int make_file(struct buf *name)
{
	buf_puts(name, ".tmp-XXXXXX");
	return mkostemp(name->p, O_CLOEXEC);
}

bool recording_open(struct recording *r, const char *near, struct buf *err)
{
	const char *set = getenv("TMPDIR"), *folder = set && *set ? set : "/tmp";
	scoped(buf) name = {0};

	buf_printf(&name, "%s%s", near ? near : folder, near ? "" : "/etcdscope");
	*r = (struct recording){.fd = make_file(&name)};
	if (r->fd < 0)
		buf_printf(err, "the recording cannot be written to %s (%s): %s",
			   near ? near : folder, strerror(errno),
			   near ? "give a writable file with --record=FILE"
				: "set TMPDIR to a writable directory");
	else
		unlink(name.p);
	return r->fd >= 0;
}

void recording_close(struct recording *r)
{
	if (r->fd >= 0)
		close(r->fd);
	free(r->path);
	buf_free(&r->unwritten);
}

void recording_remove(struct recording *r)
{
	char *real = realpath(r->path, NULL); /* a symbolic link stays */

	if (real && recording_is_at(r, real))
		unlink(real);
	free(real);
	free(r->path);
	r->path = NULL;
}

void recording_add(struct recording *r, struct bytes lines)
{
	size_t before = r->unwritten.n;

	if (r->end.waited_ms)
		buf_printf(&r->unwritten, "wait %" PRId64 "ms\n", r->end.waited_ms);
	buf_put_bytes(&r->unwritten, lines);
	if (lines.n && lines.p[lines.n - 1] != '\n')
		buf_putc(&r->unwritten, '\n');
	r->end.waited_ms = 0;
	r->end.offset += (int64_t)(r->unwritten.n - before);
}

void recording_comment(struct recording *r, const char *text)
{
	scoped(buf) line = {0};

	buf_printf(&line, "# %s", text);
	recording_add(r, buf_bytes(&line));
}

void recording_wait(struct recording *r, int64_t ms)
{
	r->end.waited_ms += ms;
}

static int64_t unwritten_offset(const struct recording *r)
{
	return r->end.offset - (int64_t)r->unwritten.n;
}

/* The size of the file, unless someone has just edited it. */
static off_t written(const struct recording *r)
{
	return unwritten_offset(r) + r->edited_growth;
}

static void note_own_write(struct recording *r)
{
	struct stat st;

	if (fstat(r->fd, &st) == 0)
		r->modified = files_written(&st);
}

/* Writes what is unwritten, or nothing: a full disk must not leave half a line. */
static bool write_rest(const struct recording *r, int fd)
{
	for (size_t done = 0; done < r->unwritten.n;) {
		ssize_t n = pwrite(fd, r->unwritten.p + done, r->unwritten.n - done,
				   written(r) + (off_t)done);
		if (n < 0 && errno != EINTR) {
			int why = errno;
			(void)!ftruncate(fd, written(r));
			errno = why;
			return false;
		}
		done += n > 0 ? (size_t)n : 0;
	}
	return true;
}

bool recording_flush(struct recording *r)
{
	recording_add(r, BYTES(""));
	r->error = write_rest(r, r->fd) ? 0 : errno;
	if (!r->error)
		buf_clear(&r->unwritten);
	note_own_write(r);
	return !r->error;
}

bool recording_can_cut(const struct recording *r, struct recording_mark at)
{
	return at.offset >= r->edited_at;
}

void recording_cut(struct recording *r, struct recording_mark at)
{
	r->unwritten.n = (size_t)max_i64(at.offset - unwritten_offset(r), 0);
	r->end = at;
	if (ftruncate(r->fd, written(r)) != 0)
		r->error = errno;
	note_own_write(r);
}

bool recording_read(struct recording *r, struct buf *out)
{
	return recording_flush(r) && lseek(r->fd, 0, SEEK_SET) == 0 && buf_read_fd(out, r->fd) == 0;
}

bool recording_is_at(const struct recording *r, const char *path)
{
	struct stat ours, named;

	return fstat(r->fd, &ours) == 0 && stat(path, &named) == 0 && ours.st_dev == named.st_dev &&
	       ours.st_ino == named.st_ino;
}

/* ---- changes by other programs ---- */

static bool ends_inside_line(int fd, off_t size)
{
	char last;

	return size > 0 && pread(fd, &last, 1, size - 1) == 1 && last != '\n';
}

bool recording_accept_edit(struct recording *r)
{
	struct stat st;

	if (fstat(r->fd, &st) != 0 ||
	    (st.st_size == written(r) && !files_later(files_written(&st), r->modified)))
		return false;
	r->modified = files_written(&st);
	r->edited_at = unwritten_offset(r);
	if (ends_inside_line(r->fd, st.st_size)) {
		buf_putc(&r->unwritten, '\n');
		memmove(r->unwritten.p + 1, r->unwritten.p, r->unwritten.n - 1);
		r->unwritten.p[0] = '\n';
	}
	r->edited_growth = st.st_size - unwritten_offset(r);
	return true;
}

bool recording_is_replaced(const struct recording *r)
{
	struct stat st;

	if (recording_is_at(r, r->path))
		return false;
	return stat(r->path, &st) == 0 || (fstat(r->fd, &st) == 0 && st.st_nlink == 0);
}

/* ---- copies ---- */

/* NULL: it may be replaced. */
static const char *why_kept(const char *path)
{
	struct stat st;

	if (stat(path, &st) != 0)
		return NULL;
	if (!S_ISREG(st.st_mode))
		return "it is not a file";
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return strerror(errno);
	bool locked = !file_try_lock(fd) && errno == EWOULDBLOCK;
	close(fd);
	return locked ? "another etcdscope serve records there" : NULL;
}

static bool copy_to(const struct recording *r, int fd)
{
	char block[65536];

	for (off_t at = 0; at < written(r);) {
		off_t left = written(r) - at;
		errno = EIO; /* if the file ends early: somebody has cut it */
		ssize_t n = pread(r->fd, block,
				  left < (off_t)sizeof block ? (size_t)left : sizeof block, at);
		if (n > 0)
			n = write(fd, block, (size_t)n);
		if (n <= 0 && errno != EINTR)
			return false;
		at += n > 0 ? n : 0;
	}
	return write_rest(r, fd) && fsync(fd) == 0;
}

/* The descriptor of the new file, or -1 with errno.  A symbolic link stays, and leads to it. */
static int replace(const struct recording *r, const char *path)
{
	char *real = realpath(path, NULL);
	scoped(buf) name = {0};

	buf_puts(&name, real ? real : path);
	int fd = make_file(&name);
	bool ok = fd >= 0 && copy_to(r, fd) && rename(name.p, real ? real : path) == 0;
	int why = errno;
	if (!ok && fd >= 0) {
		close(fd);
		unlink(name.p);
	}
	free(real);
	errno = why;
	return ok ? fd : -1;
}

bool recording_copy(struct recording *r, const char *path, bool follow, struct buf *err)
{
	if (recording_flush(r) && recording_is_at(r, path))
		return true;
	const char *kept = recording_is_at(r, path) ? strerror(r->error) : why_kept(path);
	int fd = kept ? -1 : replace(r, path);
	if (fd < 0) {
		buf_printf(err, "%s cannot be written: %s", path, kept ? kept : strerror(errno));
		return false;
	}
	if (!follow) {
		close(fd);
		return true;
	}
	close(r->fd);
	free(r->path);
	r->fd = fd;
	r->path = xstrdup(path);
	r->error = 0;
	buf_clear(&r->unwritten);
	file_try_lock(fd);
	note_own_write(r);
	return true;
}
