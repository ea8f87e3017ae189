#include "session/interactive/write/recording.h"

#include <stdio.h>

#include "base/os/replace.h"
#include "session/interactive/course.h"
#include "session/interactive/exercises.h"
#include "session/interactive/session_state.h"
#include "session/interactive/write/backup.h"
#include "session/interactive/write/inclusion.h"
#include "session/interactive/write/passwords.h"
#include "session/interactive/write/policy.h"
#include "session/interactive/write/typed_lesson.h"
#include "session/player/typed_steps.h"
#include "session/player/view.h"
#include "session/script/migrate.h"
#include "session/script/naming.h"
#include "session/script/release.h"

const char *session_recording(const struct session *s)
{
	return s->recording.path.n ? s->recording.path.p : NULL;
}

void recording_free(struct session_recording *r)
{
	buf_free(&r->path);
	backup_release(&r->backup);
}

/* An interrupt rewrites the input that it stops. */
static bool is_same_history(const struct session *s)
{
	const struct session_recording *r = &s->recording;

	return r->loads == s->loads && r->chosen_version == s->chosen_version &&
	       r->interrupts == player_interrupts(s->player) &&
	       r->rewrites == player_rewrites(s->player) &&
	       strcmp(r->branch, player_branch_name(s->player)) == 0;
}

bool session_unsaved(const struct session *s)
{
	return session_recording(s) &&
	       (!is_same_history(s) || s->recording.inputs != player_written_inputs(s->player));
}

static void warn_once_of_password(struct session *s)
{
	if (!s->recording.has_password)
		session_warn_of_password(s, s->recording.path.p, "contains");
	s->recording.has_password = true;
}

static bool write_whole(struct session *s, struct buf *err)
{
	struct session_recording *r = &s->recording;

	if (!session_write_branch(s, r->path.p, err))
		return false;
	snprintf(r->branch, sizeof r->branch, "%s", player_branch_name(s->player));
	r->branches = player_branches(s->player);
	r->loads = s->loads;
	r->chosen_version = s->chosen_version;
	r->interrupts = player_interrupts(s->player);
	r->rewrites = player_rewrites(s->player);
	r->inputs = player_written_inputs(s->player);
	r->commands = player_commands(s->player);
	r->stamp = files_stamp(r->path.p);
	r->appended = r->failed = false;
	session_wrote_file(s, r->path.p);
	if (branch_has_password(s->player, 0))
		warn_once_of_password(s);
	return true;
}

/* Reads the recording into *file.  Returns whether replacing it would lose a command or a comment. */
static bool file_has_more(const struct session *s, struct buf *file)
{
	scoped(buf) branch = {0}, recorded = {0};

	player_write(s->player, &branch, false);
	name_version(&branch, player_default_version(s->player));
	bool is_read = backup_read(file, s->recording.path.p);

	buf_put_bytes(&recorded, buf_bytes(file));
	migrate_version(&recorded);
	return is_read && !script_includes(buf_bytes(&branch), buf_bytes(&recorded));
}

static enum backup_result back_up(struct session *s, struct bytes text, const char *reason,
				  struct buf *err)
{
	struct session_recording *r = &s->recording;
	enum backup_result result = backup_write(&r->backup, r->next_backup, r->path.p, text, err);

	if (result == BACKUP_WRITTEN)
		buf_printf(session_warning(s), "%s %s; the recording so far is in %s", r->path.p,
			   reason, r->backup.path.p);
	return result;
}

/* A run of whatif repeats the commands that it examines, but only its parent has them as typed.  Returns
 * whether the present branch lacks such a command of branch i. */
static bool lacks_repeated_command(const struct player *p, size_t i)
{
	size_t parent = player_branch_line(p, i).parent;
	scoped(buf) present = {0}, typed = {0};

	if (parent == SIZE_MAX || !player_lacks_typed_of(p, parent))
		return false;
	player_write(p, &present, false);
	player_write_own(p, parent, &typed);
	return !script_includes(buf_bytes(&present), buf_bytes(&typed));
}

static bool left_typed_branch(const struct session *s)
{
	const struct session_recording *r = &s->recording;

	if (r->loads != s->loads)
		return false;
	/* A new branch may hold undone commands that the recorded one has lost. */
	for (size_t i = r->branches; i < player_branches(s->player); i++)
		if (player_lacks_typed_of(s->player, i))
			return true;
	for (size_t i = 0; i < player_branches(s->player); i++)
		if (strcmp(r->branch, player_branch_at(s->player, i)) == 0)
			return player_lacks_typed_of(s->player, i) ||
			       lacks_repeated_command(s->player, i);
	return false;
}

/* True if a branch was created since the last write, as by a command after a step back.  False after a
 * switch to an existing branch. */
static bool has_new_branch(const struct session *s)
{
	return s->recording.loads == s->loads && player_branches(s->player) > s->recording.branches;
}

/* Like back_up, but the copy is a new file, and no later backup replaces it. */
static enum backup_result back_up_part(struct session *s, struct bytes text, const char *reason,
				       struct buf *err)
{
	backup_release(&s->recording.backup);
	enum backup_result result = back_up(s, text, reason, err);

	backup_release(&s->recording.backup);
	return result;
}

/* After several `undo` in a row, the copy that the first one made has the whole file. */
static bool is_in_backup(const struct session *s, struct bytes file)
{
	const struct buf *path = &s->recording.backup.path;
	scoped(buf) copy = {0};

	return path->n && !has_new_branch(s) &&
	       strcmp(s->recording.branch, player_branch_name(s->player)) == 0 &&
	       backup_read(&copy, path->p) && script_includes(buf_bytes(&copy), file);
}

static bool back_up_typed(struct session *s, struct buf *err)
{
	const char *reason = "now follows this branch";
	enum backup_result result = BACKUP_SKIPPED;
	scoped(buf) file = {0};

	if (file_has_more(s, &file) && !is_in_backup(s, buf_bytes(&file)))
		result = has_new_branch(s) ? back_up(s, buf_bytes(&file), reason, err)
					   : back_up_part(s, buf_bytes(&file), reason, err);
	return result != BACKUP_FAILED;
}

/* Like write_whole, but first copies a file that would lose typed commands or the user's edits. */
static bool rewrite(struct session *s, struct buf *err)
{
	struct session_recording *r = &s->recording;

	if (!files_unchanged(r->path.p, r->stamp))
		session_owns_authored(s, r->path.p); /* write_whole copies such a file */
	if (r->loads != s->loads)
		backup_release(&r->backup);
	bool needs_backup =
	    s->keeps_work && left_typed_branch(s) && !session_is_authored(s, r->path.p);

	return (!needs_backup || back_up_typed(s, err)) && write_whole(s, err);
}

static bool append_text(struct session *s, struct bytes text, struct buf *err)
{
	struct session_recording *r = &s->recording;

	if (!append_file(r->path.p, text, err))
		return false;
	r->stamp = files_stamp(r->path.p);
	session_owns(s, r->path.p);
	r->appended = true;
	return true;
}

static bool append(struct session *s, struct buf *err)
{
	struct session_recording *r = &s->recording;
	scoped(buf) text = {0};
	struct bytes repeated = player_write_from(s->player, r->inputs, s->has_annotations, &text);

	if (repeated.n && !remove_file_suffix(r->path.p, repeated))
		return rewrite(s, err);
	if (repeated.n)
		r->stamp = files_stamp(r->path.p);
	name_version_in_commands(&text, player_default_version(s->player));
	bool ok = append_text(s, buf_bytes(&text), err);
	if (ok) {
		if (branch_has_password(s->player, r->inputs))
			warn_once_of_password(s);
		for (; r->inputs < player_end(s->player).input; r->inputs++)
			r->commands += player_input_at(s->player, r->inputs).text != NULL;
	}
	return ok;
}

/* --- following the session */

void session_record_annotation(struct session *s, struct bytes line)
{
	struct session_recording *r = &s->recording;
	scoped(buf) text = {0}, ignored = {0};

	if (!session_recording(s))
		return;
	buf_put_bytes(&text, line);
	buf_putc(&text, '\n');
	if (!s->keeps_work || s->restoring || r->failed || session_unsaved(s) ||
	    !files_unchanged(r->path.p, r->stamp) || !append_text(s, buf_bytes(&text), &ignored))
		r->rewrites = UINT64_MAX; /* the next update rewrites the file, or says why not */
}

static void put_kept(const struct session *s, struct buf *message)
{
	const struct session_recording *r = &s->recording;

	if (files_stamp(r->path.p).size != r->stamp.size)
		return;
	if (is_same_history(s))
		buf_printf(message, "; it holds %zu of %zu commands", r->commands,
			   player_commands(s->player));
	else /* the file that could not be written may be the copy */
		buf_printf(message, "; %s holds %zu commands of an earlier state", r->path.p,
			   r->commands);
}

void session_update_recording(struct session *s)
{
	struct session_recording *r = &s->recording;
	scoped(buf) err = {0};

	/* In the web page, which keeps no work in files, each write would be a download. */
	if (!s->keeps_work || r->failed || !session_unsaved(s))
		return;
	bool at_end = player_at(s->player).input == player_end(s->player).input;
	bool only_grew = is_same_history(s) && at_end && files_unchanged(r->path.p, r->stamp);

	/* The line that names the version goes before the first command or question. */
	r->failed = !(only_grew && r->commands ? append(s, &err) : rewrite(s, &err));
	if (r->failed) {
		put_kept(s, &err);
		buf_printf(session_warning(s), "%s; `record FILE` continues elsewhere", err.p);
	}
}

void session_warn_of_difference(struct session *s, const char *path)
{
	size_t undone = player_undone_commands(s->player);
	size_t missing = player_omitted_steps(s->player);

	if (player_lost_question(s->player).branch)
		typed_lesson_put_loss(session_warning(s), s->player, path);
	if (!session_is_typed_at_terminal(s))
		return;
	if (undone)
		buf_printf(session_warning(s),
			   "%s includes %zu command%s that you have stepped back over", path,
			   undone, undone == 1 ? "" : "s");
	if (missing)
		buf_printf(session_warning(s), "%s lacks %zu later step%s of the branch main", path,
			   missing, missing == 1 ? "" : "s");
}

bool session_end_recording(struct session *s, struct buf *err)
{
	struct session_recording *r = &s->recording;

	/* Written as a whole it is synced to disk, and equals what `save` writes. */
	if (r->path.n && !s->restoring && (r->appended || session_unsaved(s)) && !rewrite(s, err)) {
		put_kept(s, err);
		return false;
	}
	if (r->path.n)
		session_warn_of_difference(s, r->path.p);
	buf_clear(&r->path);
	return true;
}

bool session_begin_recording(struct session *s, const char *path, struct buf *err)
{
	if (!s->recording.failed && !session_end_recording(s, err))
		return false;
	struct session_recording before = s->recording;
	s->recording = (struct session_recording){0};
	buf_puts(&s->recording.path, path);
	bool ok = s->restoring || write_whole(s, err);
	recording_free(ok ? &before : &s->recording);
	if (!ok)
		s->recording = before;
	return ok;
}

bool session_copy_recording(struct session *s, struct buf *err)
{
	const char *path = session_recording(s);
	bool has_typed = player_has_typed(s->player) || s->has_annotations;
	scoped(buf) text = {0};

	if (!path || s->restoring || !s->keeps_work || !has_typed || session_is_authored(s, path))
		return true;
	player_write_all(s->player, &text);
	release_stamp(&text);
	bool ok = back_up_part(s, buf_bytes(&text), "starts again", err) != BACKUP_FAILED;
	if (!ok)
		buf_printf(err, "; loading would replace %s: type `record off` first", path);
	return ok;
}

bool session_resume_recording(struct session *s, struct buf *err)
{
	const char *path = session_recording(s);

	if (!path)
		return true;
	struct buf file = {0};
	bool has_more = file_has_more(s, &file);
	buf_free(&file);
	if (!has_more) /* the journal does not say who wrote the file's lines */
		session_owns_authored(s, path);
	if (has_more)
		buf_printf(err,
			   "%s has lines that the restored session lacks, and is left as it is",
			   path);
	else if (write_whole(s, err))
		return true;
	buf_clear(&s->recording.path);
	return false;
}

void session_sync(struct session *s, struct buf *warnings)
{
	if (s->restoring || player_clock(s->player)) /* its `wait` is not final yet */
		return;
	session_write_place(s);
	session_update_recording(s);
	session_keep_solution(s);
	session_keep_progress(s);
	session_report_failures(s);
	session_move_to_report(s, REPORT_NOTE, NULL, &s->warning);
	if (s->sourcing || !s->warning.n)
		return;
	buf_printf(warnings, "%s%s", warnings->n ? "; " : "", s->warning.p);
	buf_clear(&s->warning);
}

bool session_annotate(struct session *s, struct bytes line)
{
	if (s->host || release_is_line(line))
		return false;
	session_write_place(s);
	journal_annotation(s->journal, line, &s->warning);
	player_annotate(s->player, line);
	s->has_annotations = true;
	s->undo_obstacle = NULL;
	session_record_annotation(s, line);
	if (scope_line_kind(line) == LINE_ANSWER && session_is_typed_at_terminal(s) &&
	    player_answers_past_question(s->player))
		buf_printf(
		    session_warning(s),
		    "This line joins step %zu, and not the next question: `undo` deletes it. "
		    "To correct an answer, edit the demo's file.",
		    player_step_number(s->player));
	return true;
}

bool session_remove_annotation(struct session *s, struct buf *out)
{
	scoped(buf) line = {0};
	bool is_removed = player_remove_annotation(s->player, &line);

	if (is_removed) {
		session_write_place(s);
		journal_annotation(s->journal, BYTES("-"), &s->warning);
	}
	if (is_removed && out)
		buf_printf(out, "Deleted: %s", line.p);
	return is_removed;
}
