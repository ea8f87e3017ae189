#include "session/interactive/solutions.h"

#include <errno.h>

#include "base/os/replace.h"
#include "session/interactive/files.h"

static bool put_directory(struct buf *path)
{
	bool exists = files_data(path);

	buf_puts(path, "/solutions");
	return exists;
}

bool solutions_read(const char *name, struct buf *text)
{
	struct buf path = {0};
	bool found = put_directory(&path);

	buf_printf(&path, "/%s.scope", name);
	found = found && buf_read_file(text, path.p) == 0;
	buf_free(&path);
	return found;
}

/* With `~` for the home directory, the message fits beside the prompt. */
static void put_saved(struct buf *message, const char *path)
{
	const char *home = getenv("HOME");
	size_t n = home ? strlen(home) : 0;
	bool is_in_home = n && strncmp(path, home, n) == 0 && path[n] == '/';

	buf_printf(message, "Saved as %s%s", is_in_home ? "~" : "", path + (is_in_home ? n : 0));
}

void solutions_write(const char *name, struct bytes text, struct buf *message)
{
	struct buf path = {0}, err = {0};

	if (!put_directory(&path))
		buf_puts(&err, "HOME is not set");
	else if (files_make_folder(path.p) < 0)
		buf_printf(&err, "cannot create %s: %s", path.p, strerror(errno));
	buf_printf(&path, "/%s.scope", name);
	if (!err.n && replace_file(path.p, text, &err))
		put_saved(message, path.p);
	else
		buf_printf(message, "the solution was not kept (%s): type `save FILE`", err.p);
	buf_free(&path);
	buf_free(&err);
}
