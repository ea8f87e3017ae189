#include "base/path.h"

#include "base/buf.h"

char *path_expand_home(const char *path)
{
	const char *home = getenv("HOME");
	struct buf expanded = {0};

	if (!home || path[0] != '~' || (path[1] && path[1] != '/'))
		return xstrdup(path);
	buf_printf(&expanded, "%s%s", home, path[1] ? path + 1 : "/");
	return expanded.p;
}
