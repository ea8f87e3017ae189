#include "base/os/new_file.h"

#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

#include "base/os/write_all.h"

/* Returns 0 or the errno of the failure. */
static int write_and_close(int fd, struct bytes content)
{
	int error = write_all_bytes(fd, content) ? 0 : errno;

	if (!error && fsync(fd) < 0 && errno != EINVAL)
		error = errno;
	return close(fd) < 0 && !error ? errno : error;
}

bool new_file(const char *path, struct bytes content, struct buf *err)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	int error = fd < 0 ? errno : write_and_close(fd, content);

	if (error && fd >= 0)
		unlink(path);
	if (error == EEXIST)
		buf_printf(err, "%s exists and is left alone: name a new file", path);
	else if (error)
		buf_printf(err, "%s cannot be written: %s", path, strerror(error));
	return !error;
}
