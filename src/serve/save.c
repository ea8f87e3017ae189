/* The files of a served session: its recording, and the stand-ins for passwords beside it. */
#include <sys/stat.h>

#include "serve/serving.h"
#include "session/rows.h"

bool save_would_replace(const char *path)
{
	struct stat st;

	return stat(path, &st) == 0 && S_ISREG(st.st_mode) && st.st_size > 0;
}

bool save_to(struct serving *sv, const char *path, bool follow, struct buf *err)
{
	return recording_copy(&sv->feed.recording, path, follow, err) &&
	       passwords_save(&sv->passwords, path, err);
}

/* Time alone is not written until a client has learned something by it. */
void save_flush(struct serving *sv)
{
	struct recording *r = &sv->feed.recording;
	bool worked = !r->error;

	if (sv->passwords.unsaved && r->path) {
		sv->passwords.unsaved = false;
		if (!passwords_save(&sv->passwords, r->path, &sv->told))
			buf_putc(&sv->told, '\n');
	}
	if (!r->unwritten.n && sv->flushed_answers == sv->answers)
		return;
	sv->flushed_answers = sv->answers;
	if (!recording_flush(r) && worked)
		buf_printf(&sv->told,
			   "The recording cannot be written (%s): requests are refused until it "
			   "can. `record FILE` moves it elsewhere.\n",
			   strerror(r->error));
}

bool save_before_cut(struct serving *sv, struct buf *err)
{
	const char *path = sv->feed.recording.path;
	struct buf other = {0};
	unsigned number = 0;

	if (!path)
		return true;
	do {
		buf_clear(&other);
		buf_printf(&other, "%s.%u", path, ++number);
	} while (save_would_replace(other.p));
	bool ok = save_to(sv, other.p, false, err);
	if (ok)
		buf_printf(&sv->told, "The recording up to the old present is kept in %s.\n",
			   other.p);
	buf_free(&other);
	return ok;
}

static bool write_named(struct serving *sv, const struct command_row *row, const char *path,
			bool force, struct buf *err)
{
	bool ours =
	    recording_is_at(&sv->feed.recording, path) || strcmp(path, buf_str(&sv->saved)) == 0;

	if (!force && !ours && save_would_replace(path)) {
		buf_printf(err, "%s exists: `%s %s --force` replaces it", path, row->name, path);
		return false;
	}
	if (!save_to(sv, path, row == &cmd_record, err))
		return false;
	buf_clear(&sv->saved);
	buf_puts(&sv->saved, path);
	buf_printf(&sv->told, "%s %s (mode 0600: it holds every value, Secrets too)\n",
		   row == &cmd_record ? "recording to" : "saved the session to", path);
	return true;
}

bool save_command(struct serving *sv, const struct command_line *l, struct buf *err)
{
	struct buf path = {0};
	size_t names = 0;

	for (size_t i = 0; i < l->nargs; i++)
		if (!bytes_is(l->args[i], "--force") && names++ == 0)
			buf_put_bytes(&path, l->args[i]);
	bool ok = names == 1 && path.n && path.p[0] != '-' && strcmp(path.p, "off") != 0;
	if (!ok)
		buf_printf(
		    err,
		    "a served session has one branch and is always recorded: %s FILE [--force]",
		    l->row->name);
	ok = ok && write_named(sv, l->row, path.p, l->nargs > names, err);
	buf_free(&path);
	return ok;
}
