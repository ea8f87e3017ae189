#include "base/os/file_lock.h"

#include <errno.h>
#include <sys/file.h>

bool file_lock(int fd)
{
	while (flock(fd, LOCK_EX) != 0)
		if (errno != EINTR)
			return false;
	return true;
}

bool file_try_lock(int fd)
{
	return flock(fd, LOCK_EX | LOCK_NB) == 0;
}
