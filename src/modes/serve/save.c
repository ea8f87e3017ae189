/* The files of a served session: its recording, and the stand-ins for passwords beside it. */
#include <errno.h>
#include <sys/stat.h>

#include "modes/serve/serving.h"
#include "session/interactive/rows.h"
#include "session/interactive/write/backup.h"
#include "session/interactive/write/inclusion.h"

bool save_would_replace(const char *path)
{
	struct stat st;

	return stat(path, &st) == 0 && S_ISREG(st.st_mode) && st.st_size > 0;
}

/* Copies recording and stand-ins; follow: both go on there. */
static bool save_to(struct serving *sv, const char *path, bool follow, struct buf *err)
{
	return recording_copy(&sv->feed.recording, path, follow, err) &&
	       passwords_save(&sv->passwords, path, err);
}

/* Commands of the screen, comments at the ends of lines and what follows `quit` are not recorded. */
static bool keep_edits(struct serving *sv, const char *path, struct buf *err)
{
	struct buf file = {0}, recorded = {0}, copy = {0};
	bool ok = backup_read(&file, path) && recording_read(&sv->feed.recording, &recorded);

	if (!ok)
		buf_printf(err, "%s cannot be continued: %s", path, strerror(errno));
	else if (!script_includes_authored(buf_bytes(&recorded), buf_bytes(&file)))
		ok = backup_write_new(&copy, path, buf_bytes(&file), err);
	if (ok && copy.n)
		buf_printf(&sv->told, "The previous %s is kept in %s.\n", path, copy.p);
	buf_free(&file);
	buf_free(&recorded);
	buf_free(&copy);
	return ok;
}

bool save_name_recording(struct serving *sv, const char *path, struct buf *err)
{
	return (!save_would_replace(path) || keep_edits(sv, path, err)) &&
	       save_to(sv, path, true, err);
}

/* False: why says why they are not in their file. */
static bool flush_passwords(struct serving *sv, struct buf *why)
{
	const char *path = sv->feed.recording.path;

	if (sv->passwords.unsaved && path && !passwords_save(&sv->passwords, path, why))
		return false;
	sv->passwords.unsaved = false;
	return true;
}

/* Time alone is not written until a client has learned something by it.  An answer that the files
 * lack must not leave: its connection closes, as if the member had died. */
void save_flush(struct serving *sv)
{
	struct recording *r = &sv->feed.recording;
	bool answered = sv->flushed_answers != sv->answers;
	struct buf why = {0};

	sv->flushed_answers = sv->answers;
	if ((r->unwritten.n || answered) && !recording_flush(r))
		buf_printf(&why, "The recording cannot be written: %s", strerror(r->error));
	bool failed = why.n || !flush_passwords(sv, &why);
	if (failed && !sv->unrecorded)
		buf_printf(&sv->told,
			   "%s. Requests are rejected until it is writable; `record FILE` switches "
			   "to another file.\n",
			   why.p);
	sv->unrecorded = failed;
	for (struct list_link *k = sv->net.traffic.connections.first; failed && answered && k;
	     k = k->next)
		connection_break(k->owner);
	buf_free(&why);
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
		buf_printf(&sv->told, "The previous recording is kept in %s.\n", other.p);
	buf_free(&other);
	return ok;
}

static bool write_named(struct serving *sv, const struct command_row *row, const char *path,
			bool force, struct buf *err)
{
	bool ours = recording_is_at(&sv->feed.recording, path) || files_unchanged(path, sv->saved);

	if (!force && !ours && save_would_replace(path)) {
		buf_printf(err, "%s exists: `%s %s --force` replaces it", path, row->name, path);
		return false;
	}
	if (!save_to(sv, path, row == &cmd_record, err))
		return false;
	sv->saved = files_stamp(path);
	buf_printf(&sv->told, "%s %s (mode 0600: it holds every value, including Secrets)\n",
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
