/* Slash-separated paths. */
#ifndef BASE_PATH_H
#define BASE_PATH_H

#include <string.h>

struct buf;

/* Returns the part of `path` after its last slash, or all of it if it has no slash. */
static inline const char *base_name(const char *path)
{
	const char *slash = strrchr(path, '/');

	return slash ? slash + 1 : path;
}

/* Returns a copy of `path` in which "~" or a leading "~/" names the directory $HOME; the caller frees
 * it.  If HOME is not set, the copy is unchanged. */
char *path_expand_home(const char *path);
/* Appends a path as one argument of a POSIX shell's command, in quotes only if it needs them. */
void path_put_for_shell(struct buf *out, const char *path);

#endif
