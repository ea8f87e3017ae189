/* The files of a served session: its recording, and the stand-ins for passwords beside it. */
#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/message.h"
#include "base/path.h"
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
	scoped(buf) file = {0}, recorded = {0}, copy = {0};
	bool ok = backup_read(&file, path) && recording_read(&sv->feed.recording, &recorded);

	if (!ok)
		buf_printf(err, "%s cannot be continued: %s", path, strerror(errno));
	else if (!script_includes_authored(buf_bytes(&recorded), buf_bytes(&file)))
		ok = backup_write_new(&copy, BACKUP_SCRIPT, path, buf_bytes(&file), err);
	if (ok && copy.n)
		buf_printf(&sv->told, "The previous %s is kept in %s.\n", path, copy.p);
	return ok;
}

bool save_name_recording(struct serving *sv, const char *path, struct buf *err)
{
	sv->continues_recording = save_would_replace(path);
	return (!sv->continues_recording || keep_edits(sv, path, err)) &&
	       save_to(sv, path, true, err);
}

void save_remove_new_recording(struct serving *sv)
{
	struct recording *r = &sv->feed.recording;

	if (r->path && !sv->continues_recording)
		recording_remove(r);
}

/* Sets `name` to the first of PATH.1, PATH.2 ... that has no content. */
static void find_free_name(struct buf *name, const char *path)
{
	unsigned number = 0;

	do {
		buf_clear(name);
		buf_printf(name, "%s.%u", path, ++number);
	} while (save_would_replace(name->p));
}

/* The descriptor still leads to the whole recording, so it is copied to a new name. */
static bool leave_replaced_file(struct serving *sv, struct buf *err)
{
	struct recording *r = &sv->feed.recording;
	scoped(buf) other = {0};
	char *path = xstrdup(r->path);

	find_free_name(&other, path);
	bool ok = recording_copy(r, other.p, true, err);
	if (ok)
		buf_printf(&sv->told,
			   "%s was replaced or deleted: the whole recording continues in %s.\n",
			   path, other.p);
	sv->passwords.unsaved |= ok;
	free(path);
	return ok;
}

static void notice_edit(struct serving *sv)
{
	struct recording *r = &sv->feed.recording;

	if (r->path && recording_accept_edit(r))
		buf_printf(
		    &sv->told,
		    "%s was edited. Recording continues at its end, but requests that arrived "
		    "during the edit may be missing.\n",
		    r->path);
}

/* Writes the unwritten lines, without overwriting what another program has done to the file.
 * False: why says why they are not in a file. */
static bool flush_recording(struct serving *sv, struct buf *why)
{
	struct recording *r = &sv->feed.recording;

	notice_edit(sv);
	if (r->path && recording_is_replaced(r))
		return leave_replaced_file(sv, why);
	if (!recording_flush(r))
		buf_printf(why, "%s cannot be written: %s", r->path ? r->path : "The recording",
			   strerror(r->error));
	return !r->error;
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
	bool answered = sv->flushed_answers != sv->answers;
	bool is_due = sv->feed.recording.unwritten.n || answered || sv->unrecorded;
	scoped(buf) why = {0};

	sv->flushed_answers = sv->answers;
	bool failed = (is_due && !flush_recording(sv, &why)) || !flush_passwords(sv, &why);
	if (failed && !sv->unrecorded)
		buf_printf(&sv->told,
			   "%s. Requests are rejected until it is writable; `record FILE` switches "
			   "to another file.\n",
			   why.p);
	sv->unrecorded = failed;
	for (struct list_link *k = sv->net.traffic.connections.first; failed && answered && k;
	     k = k->next)
		connection_break(k->owner);
}

bool save_finish(struct serving *sv)
{
	const struct recording *r = &sv->feed.recording;
	scoped(buf) why = {0};

	if (!r->path)
		return true;
	if (flush_recording(sv, &why) && flush_passwords(sv, &why) && fsync(r->fd) != 0)
		buf_printf(&why, "%s cannot be written: %s", r->path, strerror(errno));
	if (sv->told.n)
		message_printf("%.*s", (int)sv->told.n - 1, sv->told.p);
	bool whole = !why.n;
	if (!whole)
		message_printf("the end of the session is not saved: %s", why.p);
	return whole;
}

bool save_can_cut(struct serving *sv, struct buf *err)
{
	const struct feed *f = &sv->feed;

	notice_edit(sv);
	if (recording_can_cut(&f->recording, f->marks.v[player_at(f->player).input]))
		return true;
	buf_puts(err, "the recording was edited after this point, so this past cannot be changed: "
		      "`continue` returns to the present");
	return false;
}

bool save_before_cut(struct serving *sv, struct buf *err)
{
	const char *path = sv->feed.recording.path;
	scoped(buf) other = {0};

	if (!path)
		return true;
	find_free_name(&other, path);
	bool ok = save_to(sv, other.p, false, err);
	if (ok)
		buf_printf(&sv->told, "The previous recording is kept in %s.\n", other.p);
	return ok;
}

static bool write_named(struct serving *sv, const struct command_row *row, const char *path,
			bool force, struct buf *err)
{
	bool ours = recording_is_at(&sv->feed.recording, path) || files_unchanged(path, sv->saved);

	if (!force && !ours && save_would_replace(path)) {
		buf_printf(err, "%s exists: add --force to replace it", path);
		return false;
	}
	notice_edit(sv);
	if (!save_to(sv, path, row == &cmd_record, err))
		return false;
	sv->saved = files_stamp(path);
	buf_printf(&sv->told, "%s %s (mode 0600: it holds every value, including Secrets)\n",
		   row == &cmd_record ? "recording to" : "saved the session to", path);
	return true;
}

bool save_command(struct serving *sv, const struct command_line *l, struct buf *err)
{
	scoped(buf) path = {0};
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
	char *expanded = path_expand_home(buf_str(&path));
	ok = ok && write_named(sv, l->row, expanded, l->nargs > names, err);
	free(expanded);
	return ok;
}
