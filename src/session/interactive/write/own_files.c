/* A session writes over files that it wrote or opened itself and that nobody has changed since, and
 * over no others without being told.  What a user has written in such a file is copied first.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/os/replace.h"
#include "session/interactive/files.h"
#include "session/interactive/session_state.h"
#include "session/interactive/write/inclusion.h"
#include "session/script/release.h"

/* NULL: the session has neither written nor opened it. */
static struct own_file *find(const struct session *s, const char *path)
{
	scoped(buf) whole = {0};
	struct own_file *found = NULL;

	files_absolute(&whole, path);
	for (size_t i = 0; i < s->own_files.n && !found; i++)
		if (strcmp(s->own_files.v[i].path, buf_str(&whole)) == 0)
			found = &s->own_files.v[i];
	return found;
}

void session_owns(struct session *s, const char *path)
{
	struct own_file *own = find(s, path);
	scoped(buf) whole = {0};

	if (own) {
		own->stamp = files_stamp(path);
		own->is_hand_in = false;
		return;
	}
	files_absolute(&whole, path);
	vec_push(&s->own_files,
		 (struct own_file){.path = xstrdup(buf_str(&whole)), .stamp = files_stamp(path)});
}

void session_owns_hand_in(struct session *s, const char *path)
{
	session_owns(s, path);
	find(s, path)->is_hand_in = true;
}

void session_owns_authored(struct session *s, const char *path)
{
	session_owns(s, path);
	find(s, path)->is_authored = true;
}

bool session_is_authored(const struct session *s, const char *path)
{
	const struct own_file *own = find(s, path);

	return own && own->is_authored;
}

bool session_may_write(const struct session *s, const char *path, bool is_hand_in, struct buf *err)
{
	const struct own_file *own = find(s, path);
	struct stat st;

	if (own && own->is_hand_in != is_hand_in)
		own = NULL;
	if (s->restoring || stat(path, &st) != 0 || !S_ISREG(st.st_mode) || st.st_size == 0 ||
	    (own && files_unchanged(path, own->stamp)))
		return true;
	buf_printf(err, "%s %s: add --force to replace it", path,
		   own ? "was changed outside this session" : "already exists");
	return false;
}

static bool copy_authored(struct session *s, const char *path, struct bytes file, struct buf *err)
{
	scoped(buf) copy = {0};
	bool ok = backup_write_new(&copy, s->recording.next_backup, path, file, err);

	if (ok) {
		find(s, path)->is_authored = false;
		buf_printf(session_warning(s), "the previous %s is kept in %s", path, copy.p);
	}
	return ok;
}

static bool keep_authored(struct session *s, const char *path, struct bytes replacement,
			  struct buf *err)
{
	scoped(buf) file = {0};
	bool ok = backup_read(&file, path);

	if (!ok)
		buf_printf(err, "%s cannot be read: %s", path, strerror(errno));
	else if (!script_includes_authored(replacement, buf_bytes(&file)))
		ok = copy_authored(s, path, buf_bytes(&file), err);
	if (!ok)
		buf_printf(err, "; %s is not replaced without a copy", path);
	return ok;
}

bool session_replace_file(struct session *s, const char *path, struct bytes text, struct buf *err)
{
	bool needs_check = session_is_authored(s, path) && backup_is_possible(path);

	return (!needs_check || keep_authored(s, path, text, err)) && replace_file(path, text, err);
}

bool session_write_branch(struct session *s, const char *path, struct buf *err)
{
	uint64_t interrupts = player_interrupts(s->player);
	scoped(buf) text = {0};

	player_write_all(s->player, &text);
	release_stamp(&text);
	bool ok = session_replace_file(s, path, buf_bytes(&text), err);
	if (ok && player_interrupts(s->player) != interrupts)
		buf_printf(session_interruption(s, &s->warning),
			   "%s has all commands, but not all their output", path);
	return ok;
}

bool session_has_file_with(const struct session *s, struct bytes text)
{
	scoped(buf) content = {0};
	bool has = false;

	for (size_t i = 0; i < s->own_files.n && !has; i++) {
		const char *path = s->own_files.v[i].path;

		buf_clear(&content);
		has = files_stamp(path).size == (int64_t)text.n &&
		      buf_read_file(&content, path) == 0 && bytes_eq(buf_bytes(&content), text);
	}
	return has;
}

void session_free_own_files(struct session *s)
{
	for (size_t i = 0; i < s->own_files.n; i++)
		free(s->own_files.v[i].path);
	vec_free(&s->own_files);
}
