/* A library for LD_PRELOAD on Linux that acts like NFS over its quota: write succeeds but stores
 * nothing, and the next fsync or close fails with EDQUOT.
 *
 * This applies to the files whose paths match the pattern $QUOTA_FILES, once the file $QUOTA_MARK exists.
 */
#include <errno.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { DESCRIPTORS = 1024 };

static bool has_lost_data[DESCRIPTORS];

static bool is_over_quota(int fd)
{
	const char *files = getenv("QUOTA_FILES"), *mark = getenv("QUOTA_MARK");
	char link[32], path[PATH_MAX] = "";

	snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
	return files && mark && access(mark, F_OK) == 0 && fd < DESCRIPTORS &&
	       readlink(link, path, sizeof path - 1) > 0 && fnmatch(files, path, 0) == 0;
}

static int report_loss(int fd, long result)
{
	if (fd < 0 || fd >= DESCRIPTORS || !has_lost_data[fd])
		return (int)result;
	has_lost_data[fd] = false;
	errno = EDQUOT;
	return -1;
}

ssize_t write(int fd, const void *data, size_t n)
{
	if (!is_over_quota(fd))
		return syscall(SYS_write, fd, data, n);
	has_lost_data[fd] = true;
	return (ssize_t)n;
}

int fsync(int fd)
{
	return report_loss(fd, syscall(SYS_fsync, fd));
}

int close(int fd)
{
	return report_loss(fd, syscall(SYS_close, fd));
}
