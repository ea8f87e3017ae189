#include "session/interactive/exercise_files.h"

#include <dirent.h>
#include <errno.h>

#include "base/split.h"
#include "session/interactive/builtin.h"
#include "session/interactive/files.h"
#include "session/exercise/open.h"
#include "session/script/scope.h"
#include "session/script/script_file.h"

void exercises_add_builtin(struct catalog *c)
{
	for (size_t i = 0; builtin_demo(i); i++) {
		const struct builtin *file = builtin_demo(i);
		struct bytes text = {file->text, file->length};

		if (!exercise_is_text(text))
			continue;
		struct exercise *e = exercise_parse(file->name, text, false);
		e->number = (int)strtol(file->name, NULL, 10);
		const struct builtin *solution = builtin_solution(file->name);
		if (solution && e->kind != EXERCISE_PREDICT) {
			e->solution = (struct bytes){solution->text, solution->length};
			bytes_split(&e->solution, '\n', &text); /* exercise NAME */
		}
		catalog_add(c, e);
	}
}

static int is_script(const struct dirent *entry)
{
	return entry->d_name[0] != '.' && scope_has_extension(entry->d_name);
}

/* An empty `err` gets the reason if the file cannot be read. */
static void add_file(struct catalog *c, const char *directory, const char *name, struct buf *err)
{
	scoped(buf) path = {0}, text = {0};
	struct stat st;

	buf_printf(&path, "%s/%s", directory, name);
	if (stat(path.p, &st) < 0 || (S_ISREG(st.st_mode) && script_read_file(&text, path.p) < 0)) {
		if (!err->n)
			buf_printf(err, "cannot read %s: %s", path.p, text_read_error(errno));
	} else if (exercise_is_text(buf_bytes(&text))) {
		catalog_add(c, exercise_load(path.p, buf_bytes(&text)));
	}
}

void exercises_add_directory(struct catalog *c, const char *path, struct buf *err)
{
	struct dirent **entries;
	int n = scandir(path, &entries, is_script, alphasort);

	if (n < 0) {
		buf_printf(err, "cannot read the exercises in %s: %s", path, strerror(errno));
		return;
	}
	for (int i = 0; i < n; i++) {
		add_file(c, path, entries[i]->d_name, err);
		free(entries[i]);
	}
	free(entries);
}

void exercises_add_all(struct catalog *c)
{
	scoped(buf) directory = {0}, ignored = {0};

	exercises_add_builtin(c);
	if (files_data(&directory)) {
		buf_puts(&directory, "/demos");
		exercises_add_directory(c, directory.p, &ignored);
	}
}

void exercises_put_names(struct buf *out)
{
	scoped(catalog) c = {.fill = exercises_add_all};

	for (size_t i = 0; i < catalog_count(&c); i++)
		buf_printf(out, "%s\n", c.all.v[i]->name);
}
