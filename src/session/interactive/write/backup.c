#include "session/interactive/write/backup.h"

#include <sys/stat.h>

#include "base/os/replace.h"
#include "session/interactive/write/inclusion.h"

bool backup_read(struct buf *text, const char *path)
{
	struct stat st;

	return stat(path, &st) == 0 && S_ISREG(st.st_mode) && buf_read_file(text, path) == 0;
}

static bool has_same_script(const char *path, struct bytes text)
{
	scoped(buf) file = {0};

	return backup_read(&file, path) && script_includes(buf_bytes(&file), text) &&
	       script_includes(text, buf_bytes(&file));
}

/* Sets `copy` to the first numbered name that is free, and returns true.  Returns false if a name
 * before it already has the script `same`, which may be NULL. */
static bool choose_path(struct buf *copy, enum backup_kind kind, const char *path,
			const struct bytes *same)
{
	const char *dot = strrchr(path, '.');
	size_t stem = dot && strcmp(dot, ".scope") == 0 ? (size_t)(dot - path) : strlen(path);
	struct stat st;

	for (unsigned number = 1;; number++) {
		buf_clear(copy);
		buf_printf(copy, "%.*s-%u.scope%s", (int)stem, path, number,
			   kind == BACKUP_UNDONE ? ".bak" : "");
		if (lstat(copy->p, &st) != 0)
			return true;
		if (same && has_same_script(copy->p, *same))
			return false;
	}
}

bool backup_is_possible(const char *path)
{
	bool is_device = bytes_starts(bytes_of(path), BYTES("/dev/std")) ||
			 bytes_starts(bytes_of(path), BYTES("/dev/fd/"));
	struct stat st;

	return !is_device && stat(path, &st) == 0 && S_ISREG(st.st_mode);
}

/* The copy is as private as the original. */
static bool write_copy(const char *copy, const char *path, struct bytes text, struct buf *err)
{
	struct stat st;
	mode_t allowed = stat(path, &st) == 0 ? st.st_mode : 0;
	mode_t mask = umask(~allowed & (S_IRWXG | S_IRWXO));
	bool ok = replace_file(copy, text, err);

	umask(mask);
	return ok;
}

bool backup_write_new(struct buf *copy, enum backup_kind kind, const char *path, struct bytes text,
		      struct buf *err)
{
	choose_path(copy, kind, path, NULL);
	return write_copy(copy->p, path, text, err);
}

void backup_release(struct backup *b)
{
	buf_free(&b->path);
	*b = (struct backup){0};
}

static bool is_replaceable(const struct backup *b)
{
	return b->path.n && files_unchanged(b->path.p, b->stamp);
}

enum backup_result backup_write(struct backup *b, enum backup_kind kind, const char *path,
				struct bytes text, struct buf *err)
{
	if (!backup_is_possible(path))
		return BACKUP_SKIPPED;
	if (b->kind != kind)
		backup_release(b);
	b->kind = kind;
	if (!is_replaceable(b) && !choose_path(&b->path, kind, path, &text)) {
		backup_release(b);
		return BACKUP_SKIPPED;
	}
	bool ok = write_copy(b->path.p, path, text, err);

	b->stamp = files_stamp(b->path.p);
	return ok ? BACKUP_WRITTEN : BACKUP_FAILED;
}
