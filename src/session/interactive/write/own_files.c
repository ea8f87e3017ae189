/* A session writes over files that it wrote or opened itself and that nobody has changed since, and
 * over no others without being told.
 */
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "session/interactive/files.h"
#include "session/interactive/session_state.h"

/* NULL: the session has neither written nor opened it. */
static struct own_file *find(const struct session *s, const char *path)
{
	struct buf whole = {0};
	struct own_file *found = NULL;

	files_absolute(&whole, path);
	for (size_t i = 0; i < s->own_files.n && !found; i++)
		if (strcmp(s->own_files.v[i].path, buf_str(&whole)) == 0)
			found = &s->own_files.v[i];
	buf_free(&whole);
	return found;
}

void session_owns(struct session *s, const char *path)
{
	struct own_file *own = find(s, path);
	struct buf whole = {0};

	if (own) {
		own->stamp = files_stamp(path);
		own->is_hand_in = false;
		return;
	}
	files_absolute(&whole, path);
	vec_push(&s->own_files,
		 (struct own_file){.path = xstrdup(buf_str(&whole)), .stamp = files_stamp(path)});
	buf_free(&whole);
}

void session_owns_hand_in(struct session *s, const char *path)
{
	session_owns(s, path);
	find(s, path)->is_hand_in = true;
}

bool session_may_write(const struct session *s, const char *path, const char *command,
		       struct buf *err)
{
	const struct own_file *own = find(s, path);
	struct stat st;

	if (own && own->is_hand_in != (strcmp(command, HAND_IN_COMMAND) == 0))
		own = NULL;
	if (s->restoring || stat(path, &st) != 0 || !S_ISREG(st.st_mode) || st.st_size == 0 ||
	    (own && files_unchanged(path, own->stamp)))
		return true;
	buf_printf(err, "%s %s: `%s %s --force` replaces it", path,
		   own ? "was changed outside this session" : "already exists", command, path);
	return false;
}

bool session_has_file_with(const struct session *s, struct bytes text)
{
	struct buf content = {0};
	bool has = false;

	for (size_t i = 0; i < s->own_files.n && !has; i++) {
		const char *path = s->own_files.v[i].path;

		buf_clear(&content);
		has = files_stamp(path).size == (int64_t)text.n &&
		      buf_read_file(&content, path) == 0 && bytes_eq(buf_bytes(&content), text);
	}
	buf_free(&content);
	return has;
}

void session_free_own_files(struct session *s)
{
	for (size_t i = 0; i < s->own_files.n; i++)
		free(s->own_files.v[i].path);
	vec_free(&s->own_files);
}
