#include "session/interactive/solutions.h"

#include <dirent.h>
#include <errno.h>

#include "base/os/replace.h"
#include "base/vec.h"
#include "session/interactive/files.h"
#include "session/script/migrate.h"

/* --- in memory */

struct held_solution {
	char *name;
	struct buf text;
};

/* Like the directory, they belong to the user and not to a session. */
static VEC(struct held_solution) held;

static struct held_solution *find_held(const char *name)
{
	for (size_t i = 0; i < held.n; i++)
		if (strcmp(held.v[i].name, name) == 0)
			return &held.v[i];
	return NULL;
}

static void drop_held(const char *name)
{
	struct held_solution *solution = find_held(name);

	if (!solution)
		return;
	free(solution->name);
	buf_free(&solution->text);
	vec_remove(&held, (size_t)(solution - held.v));
}

bool solutions_hold(const char *name, struct bytes text)
{
	struct held_solution solution = {.name = xstrdup(name)};

	buf_put_bytes(&solution.text, text);
	drop_held(name);
	vec_push(&held, solution);
	return true;
}

/* --- in files */

static bool put_directory(struct buf *path)
{
	bool exists = files_data(path);

	buf_puts(path, "/solutions");
	return exists;
}

const char solutions_hand_in_action[] = "`save --solutions`";

bool solutions_read(const char *name, struct buf *text)
{
	const struct held_solution *solution = find_held(name);

	if (solution) {
		buf_put_bytes(text, buf_bytes(&solution->text));
		return true;
	}
	scoped(buf) path = {0};
	bool found = put_directory(&path);

	buf_printf(&path, "/%s.scope", name);
	found = found && buf_read_file(text, path.p) == 0;
	migrate_solution(text);
	return found;
}

bool solutions_write(const char *name, struct bytes text, struct buf *err)
{
	scoped(buf) path = {0};
	bool ok = false;

	if (!put_directory(&path)) {
		buf_puts(err, "HOME is not set");
	} else if (files_make_folder(path.p) < 0) {
		buf_printf(err, "cannot create %s: %s", path.p, strerror(errno));
	} else {
		buf_printf(&path, "/%s.scope", name);
		ok = replace_file(path.p, text, err);
	}
	if (ok)
		drop_held(name);
	return ok;
}

static int is_solution(const struct dirent *entry)
{
	const char *dot = strrchr(entry->d_name, '.');

	return entry->d_name[0] != '.' && dot && strcmp(dot, ".scope") == 0;
}

void solutions_put_names(struct buf *out)
{
	scoped(buf) path = {0};
	struct dirent **entries = NULL;
	int n = put_directory(&path) ? scandir(path.p, &entries, is_solution, alphasort) : 0;

	for (int i = 0; i < n; i++) {
		char *name = entries[i]->d_name;

		name[strlen(name) - strlen(".scope")] = '\0';
		if (!find_held(name))
			buf_add(out, name, strlen(name) + 1);
		free(entries[i]);
	}
	for (size_t i = 0; i < held.n; i++)
		buf_add(out, held.v[i].name, strlen(held.v[i].name) + 1);
	free(entries);
}
