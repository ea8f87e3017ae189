#include "base/path.h"

#include <ctype.h>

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

void path_put_for_shell(struct buf *out, const char *path)
{
	bool is_plain = true;

	for (const char *p = path; *p; p++)
		is_plain = is_plain && (isalnum((unsigned char)*p) || strchr("-_./", *p));
	buf_puts(out, path[0] == '-' ? "./" : "");
	buf_puts(out, is_plain ? "" : "'");
	for (const char *p = path; *p; p++)
		if (*p == '\'')
			buf_puts(out, "'\\''");
		else
			buf_putc(out, *p);
	buf_puts(out, is_plain ? "" : "'");
}
