/* Advisory locks on files and folders.  POSIX has no flock, so a port changes this one place. */
#ifndef BASE_OS_FILE_LOCK_H
#define BASE_OS_FILE_LOCK_H

#include <stdbool.h>

/* Waits until nobody else has the lock; closing fd gives it back.  False: errno says why. */
bool file_lock(int fd);
/* The same without waiting.  False with errno EWOULDBLOCK: somebody else has it. */
bool file_try_lock(int fd);

#endif
