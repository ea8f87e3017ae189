#include "session/interactive/solutions.h"

#include <dirent.h>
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

bool solutions_write(const char *name, struct bytes text, struct buf *err)
{
	struct buf path = {0};
	bool ok = false;

	if (!put_directory(&path)) {
		buf_puts(err, "HOME is not set");
	} else if (files_make_folder(path.p) < 0) {
		buf_printf(err, "cannot create %s: %s", path.p, strerror(errno));
	} else {
		buf_printf(&path, "/%s.scope", name);
		ok = replace_file(path.p, text, err);
	}
	buf_free(&path);
	return ok;
}

static int is_solution(const struct dirent *entry)
{
	const char *dot = strrchr(entry->d_name, '.');

	return entry->d_name[0] != '.' && dot && strcmp(dot, ".scope") == 0;
}

void solutions_put_names(struct buf *out)
{
	struct buf path = {0};
	struct dirent **entries = NULL;
	int n = put_directory(&path) ? scandir(path.p, &entries, is_solution, alphasort) : 0;

	for (int i = 0; i < n; i++) {
		buf_add(out, entries[i]->d_name, strlen(entries[i]->d_name) - strlen(".scope"));
		buf_putc(out, '\0');
		free(entries[i]);
	}
	free(entries);
	buf_free(&path);
}
