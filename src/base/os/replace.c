#include "base/os/replace.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/die.h"
#include "base/os/write_all.h"

/* Closes fd after writing to it; NFS may report a full disk only then.  Returns false if the writing
 * or the close has failed, with the first failure in errno. */
static bool close_written(int fd, bool is_written)
{
	int why = errno;
	bool is_closed = close(fd) == 0;

	if (!is_written)
		errno = why;
	return is_written && is_closed;
}

/* Writes and closes fd, which is -1 after a failed open.  like: a file whose mode it gets, whatever
 * the umask is; it need not be there. */
static bool write_file(int fd, const char *like, struct bytes text)
{
	struct stat st;

	if (fd < 0)
		return false;
	if (stat(like, &st) == 0)
		fchmod(fd, st.st_mode & 07777); /* some file systems know no modes */
	return close_written(fd, write_all_bytes(fd, text) && fsync(fd) == 0);
}

static bool overwrite(const char *path, struct bytes text)
{
	return write_file(open(path, O_WRONLY | O_CLOEXEC | O_TRUNC), path, text);
}

/* Creates a file beside target, under a name that is free.  Returns its descriptor, or -1. */
static int create_temporary(const char *target, struct buf *name)
{
	for (unsigned i = 0;; i++) {
		buf_clear(name);
		buf_printf(name, "%s.tmp-%ld", target, (long)getpid());
		if (i)
			buf_printf(name, "-%u", i);
		int fd = open(name->p, O_WRONLY | O_CLOEXEC | O_CREAT | O_EXCL, 0666);
		if (fd >= 0 || errno != EEXIST)
			return fd;
	}
}

/* The file that a symbolic link leads to is replaced, not the link. */
static void follow_links(const char *path, struct buf *out)
{
	char *real = realpath(path, NULL);

	buf_puts(out, real ? real : path);
	free(real);
}

static bool is_something_else(const char *path)
{
	struct stat st;

	return stat(path, &st) == 0 && !S_ISREG(st.st_mode);
}

/* A file with several names is written where it lies, or the others would keep the old text.  temp has the whole text meanwhile. */
static bool take_place(const char *temp, const char *target, struct bytes text)
{
	struct stat st;

	if (stat(target, &st) == 0 && st.st_nlink > 1 && overwrite(target, text))
		return unlink(temp) == 0;
	return rename(temp, target) == 0;
}

static bool replace(const char *path, struct bytes text, struct buf *err)
{
	struct buf target = {0}, temp = {0};

	if (is_something_else(path)) {
		buf_printf(err, "%s is not a file: give the name of a file", path);
		return false;
	}
	follow_links(path, &target);
	int fd = create_temporary(buf_str(&target), &temp);
	bool ok = write_file(fd, buf_str(&target), text) &&
		  take_place(buf_str(&temp), buf_str(&target), text);
	/* A file that is itself mounted, as in a container, cannot be replaced, but written. */
	if (!ok && errno == EBUSY) {
		unlink(buf_str(&temp));
		ok = overwrite(buf_str(&target), text);
	}
	if (!ok) {
		int why = errno;
		if (fd >= 0)
			unlink(buf_str(&temp));
		buf_printf(err, "%s cannot be written: %s", path, strerror(why));
	}
	buf_free(&target);
	buf_free(&temp);
	return ok;
}

/* Signals that end the program wait until the temporary file is gone.  A terminal that closes can cause
 * several SIGHUPs, and one may arrive during the last write of a recording. */
bool replace_file(const char *path, struct bytes text, struct buf *err)
{
	sigset_t ending, before;

	sigemptyset(&ending);
	sigaddset(&ending, SIGHUP);
	sigaddset(&ending, SIGINT);
	sigaddset(&ending, SIGTERM);
	sigprocmask(SIG_BLOCK, &ending, &before);
	bool ok = replace(path, text, err);
	sigprocmask(SIG_SETMASK, &before, NULL);
	return ok;
}

bool append_file(const char *path, struct bytes text, struct buf *err)
{
	int fd = open(path, O_WRONLY | O_APPEND | O_CLOEXEC);
	off_t length = fd < 0 ? -1 : lseek(fd, 0, SEEK_END);
	bool ok = fd >= 0 && close_written(fd, length >= 0 && write_all_bytes(fd, text));

	if (!ok)
		buf_printf(err, "%s cannot be written: %s", path, strerror(errno));
	if (!ok && length >= 0 && truncate(path, length) != 0)
		buf_puts(err, ", and its last line may be incomplete");
	return ok;
}

bool remove_file_suffix(const char *path, struct bytes suffix)
{
	int fd = open(path, O_RDWR | O_CLOEXEC);

	if (fd < 0)
		return false;
	char *end = xmalloc(suffix.n);
	off_t length = lseek(fd, -(off_t)suffix.n, SEEK_END);
	bool ok = length >= 0 && read(fd, end, suffix.n) == (ssize_t)suffix.n &&
		  bytes_eq((struct bytes){end, suffix.n}, suffix) && ftruncate(fd, length) == 0;

	free(end);
	close(fd);
	return ok;
}
