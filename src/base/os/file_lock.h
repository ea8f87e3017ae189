/* Advisory locks on files and directories.  POSIX has no flock, so a port changes this one
 * place. */
#ifndef BASE_OS_FILE_LOCK_H
#define BASE_OS_FILE_LOCK_H

/* Waits for an exclusive lock, which closing `fd` releases.  Returns false and sets errno on
 * failure. */
bool file_lock(int fd);
/* Takes an exclusive lock without waiting.  Returns false on failure; errno is EWOULDBLOCK if the
 * file is already locked. */
bool file_try_lock(int fd);

#endif
