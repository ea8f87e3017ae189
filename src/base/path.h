/* Slash-separated paths. */
#ifndef BASE_PATH_H
#define BASE_PATH_H

#include <string.h>

/* Returns the part of `path` after its last slash, or all of it if it has no slash. */
static inline const char *base_name(const char *path)
{
	const char *slash = strrchr(path, '/');

	return slash ? slash + 1 : path;
}

/* Returns a copy of `path` in which "~" or a leading "~/" names the directory $HOME; the caller frees
 * it.  If HOME is not set, the copy is unchanged. */
char *path_expand_home(const char *path);

#endif
