#include "session/interactive/source.h"

#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/text.h"
#include "session/interactive/files.h"
#include "session/interactive/rows.h"
#include "session/interactive/session_state.h"
#include "session/player/live.h"
#include "session/player/long_runs.h"
#include "session/script/migrate.h"
#include "session/script/naming.h"
#include "session/script/rows.h"
#include "session/interactive/typed.h"
#include "session/interactive/write/commands.h"
#include "session/interactive/write/policy.h"
#include "session/script/request_names.h"
#include "session/script/script_file.h"
#include "session/script/unknown_lease.h"

struct sourced {
	char *path;
	struct buf text;
	struct scope scope;
	struct line_reader reader;
	struct request_names names;
	size_t next, line;   /* the next item, and the line of the current one */
	bool is_pending;     /* the reader's command has yet to run */
	bool confirmed;	     /* the user has allowed it to replace its files */
	bool declined;	     /* the user has skipped the previous command */
	struct buf question; /* empty: the script is not paused */
};

void sourced_drop(struct session *s)
{
	if (!s->sourced)
		return;
	line_reader_free(&s->sourced->reader);
	scope_free(&s->sourced->scope);
	buf_free(&s->sourced->text);
	buf_free(&s->sourced->question);
	free(s->sourced->path);
	free(s->sourced);
	s->sourced = NULL;
}

const char *sourced_question(const struct session *s)
{
	return s->sourced && s->sourced->question.n ? s->sourced->question.p : NULL;
}

/* Applies the policy to a command's files.  SESSION_MORE: the question is set. */
static enum session_result check_targets(struct session *s, const struct buf *paths, bool force,
					 struct buf *err)
{
	struct buf *question = &s->sourced->question;
	bool asks = !s->sourced->confirmed && isatty(STDIN_FILENO);

	for (size_t at = 0; at < paths->n; at += strlen(paths->p + at) + 1) {
		const char *path = paths->p + at;
		if (!script_may_write(path, err) ||
		    !(force || s->host || session_may_write(s, path, false, err)))
			return SESSION_ERROR;
		if (asks && access(path, F_OK) == 0) {
			buf_puts(question, question->n ? ", " : "Replace ");
			text_safe(question, bytes_of(path), false);
		}
	}
	if (!question->n)
		return SESSION_OK;
	buf_puts(question, "? (y/N) ");
	return SESSION_MORE;
}

static void move_to_warnings(struct session *s, struct buf *err)
{
	if (err->n)
		buf_put_bytes(session_warning(s), buf_bytes(err));
	buf_clear(err);
}

static enum session_result run_allowed(struct session *s, const struct command_line *l,
				       struct buf *out, struct buf *err)
{
	uint64_t interrupts = player_interrupts(s->player);

	player_show_progress(s->player);
	s->sourcing = true;
	enum session_result result = session_run_parsed(s, l, out, err);
	s->sourcing = false;
	player_poll_interrupt(s->player);
	if (result != SESSION_ERROR)
		move_to_warnings(s, err);
	if (player_interrupts(s->player) == interrupts)
		return result;
	buf_puts(session_interruption(s, err), "the rest of the script was not run");
	return SESSION_ERROR;
}

static enum session_result run_command(struct session *s, const struct command_line *l,
				       struct buf *out, struct buf *err)
{
	/* A repeated `set etcd` would become an empty step before the demo's first question. */
	if (s->sourced->scope.has_questions && session_repeats_version(s, l))
		return SESSION_OK;
	scoped(buf) paths = {0};
	bool force = session_write_targets(s, l, &paths);
	enum session_result result = check_targets(s, &paths, force, err);

	if (result == SESSION_OK)
		result = run_allowed(s, l, out, err);
	for (size_t at = 0; result == SESSION_OK && at < paths.n; at += strlen(paths.p + at) + 1)
		buf_printf(session_warning(s), "%s wrote %s", s->sourced->path, paths.p + at);
	return result;
}

enum session_result sourced_note_status(struct session *s, struct line_reader *r,
					enum session_result result, struct output printed)
{
	bool is_source = r->command.row == &cmd_source;
	bool is_handled =
	    result == SESSION_ERROR && !s->told_of_interrupt && script_status_is_handled(r);

	if (is_handled && session_succeeded(s))
		player_set_line_status(s->player, SCRIPT_STATUS_REJECTED);
	script_status_ran(r, player_line_status(s->player),
			  !is_source && player_line_is_usage_error(s->player),
			  output_slice(printed, is_source ? printed.text.n : 0, SIZE_MAX));
	return is_handled ? SESSION_OK : result;
}

/* Runs the commands that remain of the current line. */
static enum session_result run_line(struct session *s, struct buf *out, struct buf *err)
{
	struct sourced *script = s->sourced;
	enum session_result result = SESSION_OK;
	size_t from = out->n;

	while ((result == SESSION_OK || result == SESSION_SCREEN) &&
	       (script->is_pending ||
		line_reader_next(&script->reader, !script->declined && session_succeeded(s)))) {
		size_t printed = out->n;

		if (!request_names_check(&script->names, &script->reader.command, err) ||
		    !line_reader_check_host(&script->reader, player_shell(s->player), err))
			return SESSION_ERROR;
		result = run_command(s, &script->reader.command, out, err);
		result =
		    sourced_note_status(s, &script->reader, result,
					output_slice(session_output(s, out), printed, SIZE_MAX));
		if (result == SESSION_OK)
			move_to_warnings(s, err);
		if (!s->host)
			unknown_lease_note(&script->reader, player_shell(s->player));
		script->is_pending = result == SESSION_MORE;
		script->confirmed = script->declined = false;
	}
	line_reader_printed(&script->reader, bytes_from(buf_bytes(out), from));
	return result;
}

static enum session_result run_item(struct session *s, const struct scope_item *it, struct buf *out,
				    struct buf *err)
{
	struct sourced *script = s->sourced;
	struct line_reader *r = &script->reader;
	struct bytes following = scope_following(&script->scope, it->text);
	uint64_t interrupts = player_interrupts(s->player);

	script->line = it->line;
	line_reader_at(r, it->line);
	bool is_read = line_reader_read(r, it->text, following,
					attempt_takes_program(player_attempt(s->player)), err);
	enum session_result result = is_read ? run_line(s, out, err) : SESSION_ERROR;
	script_status_recorded(&r->status, it->output);
	if (result == SESSION_ERROR && player_interrupts(s->player) == interrupts &&
	    line_reader_excuse(r, it->text, following, err))
		result = SESSION_OK;
	return result;
}

static bool has_later_command(const struct sourced *script)
{
	for (size_t i = script->next; i < script->scope.items.n; i++)
		if (script->scope.items.v[i].kind == ITEM_COMMAND)
			return true;
	return false;
}

/* Returns the line of a comment, question or answer, with its mark. */
static struct bytes marked_line(const struct scope *scope, struct bytes text)
{
	while (text.p > scope->text.p && text.p[-1] != '\n')
		text = (struct bytes){text.p - 1, text.n + 1};
	return text;
}

/* Keeps an item that is no command.  `#!` lines are left out, because they would turn the saved session
 * into an invalid exercise. */
static void keep_text(struct session *s, const struct scope_item *it)
{
	struct sourced *script = s->sourced;

	if (it->kind == ITEM_QUESTION)
		request_names_ask(&script->names, player_world(s->player));
	if (it->kind == ITEM_NARRATION)
		transcript_note_comment(&script->reader.note, it->line, it->text);
	struct bytes line = marked_line(&script->scope, it->text);

	if (it->kind != ITEM_BLANK && !bytes_starts(line, BYTES("#!")))
		session_annotate(s, line);
}

/* Keeps the text before the next command or item of kind `end`.  Returns false if neither follows. */
static bool read_until(struct session *s, enum item_kind end)
{
	struct sourced *script = s->sourced;

	for (; script->next < script->scope.items.n; script->next++) {
		const struct scope_item *it = &script->scope.items.v[script->next];

		if (it->kind == ITEM_COMMAND || it->kind == end)
			return true;
		keep_text(s, it);
	}
	return false;
}

/* Runs to the end, an error or a question. */
static bool resume(struct session *s, struct buf *out, struct buf *err)
{
	struct sourced *script = s->sourced;
	scoped(buf) why = {0};

	player_batch_progress(s->player, true);
	enum session_result result = run_line(s, out, &why);
	while ((result == SESSION_OK || result == SESSION_SCREEN) && read_until(s, ITEM_COMMAND))
		result = run_item(s, &script->scope.items.v[script->next++], out, &why);
	if (script->reader.status.exit) {
		buf_printf(&why, "the script exited with status %d", script->reader.status.exit);
		result = SESSION_ERROR;
	}
	if (result == SESSION_ERROR)
		scope_error(err, script->path, script->line, buf_str(&why));
	if (result == SESSION_ERROR && !s->told_of_interrupt && has_later_command(script))
		session_add_to_report(s, REPORT_NOTE, "The rest of the file was not run.");
	player_batch_progress(s->player, false);
	if (result != SESSION_MORE) {
		transcript_note_put(&s->warning, &script->reader.note, script->path);
		int status = script_status_of(&script->reader.status);

		if (status || result == SESSION_ERROR)
			player_set_line_status(s->player, status ? status : SCRIPT_STATUS_REJECTED);
		if (status && !script_status_is_handled(&s->reader))
			s->script_exit = status;
		session_set_variables(s, &script->reader.pasted.variables);
		sourced_drop(s);
	}
	return result != SESSION_ERROR;
}

enum session_result sourced_answer(struct session *s, struct bytes answer, struct buf *out,
				   struct buf *err)
{
	struct sourced *script = s->sourced;

	buf_clear(&script->question);
	script->confirmed =
	    bytes_is(answer, "y") || bytes_is(answer, "Y") || bytes_is(answer, "yes");
	script->is_pending = script->confirmed;
	script->declined = !script->confirmed;
	if (script->declined)
		buf_printf(session_warning(s), "%s:%zu: skipped", script->path, script->line);
	bool ok = resume(s, out, err);
	session_sync(s, err);
	return ok ? SESSION_OK : SESSION_ERROR;
}

static struct line_reader new_reader(const struct sourced *script)
{
	struct line_reader r = {.path = script->path, .commands.of_lesson = true};

	line_reader_set_release(&r, script->scope.release);
	return r;
}

/* Reads ahead, so that nothing runs if a line has unsupported shell syntax.  Lines that may be a
 * transcript's output or an exercise's program are judged when they are reached. */
static bool check_syntax(const struct sourced *script, struct buf *err)
{
	const struct scope *scope = &script->scope;
	scoped(line_reader) r = new_reader(script);
	scoped(buf) why = {0};
	bool ok = true, ends = false;

	for (size_t i = 0; ok && !ends && i < scope->items.n; i++) {
		const struct scope_item *it = &scope->items.v[i];
		bool may_be_output = r.pasted.prompted && line_reader_needs_output(&r, it->text);

		if (it->kind != ITEM_COMMAND)
			continue;
		buf_clear(&why);
		line_reader_at(&r, it->line);
		struct bytes following = scope_following(scope, it->text);
		ok = line_reader_read(&r, it->text, following, false, &why) ||
		     line_reader_excuse(&r, it->text, following, &why) || !r.is_misread ||
		     may_be_output;
		if (!ok)
			scope_error(err, script->path, it->line, buf_str(&why));
		while (line_reader_next(&r, true))
			ends = ends || r.has_quit || r.command.row == &cmd_open_exercise;
	}
	return ok;
}

static bool read_script(struct sourced *script, struct buf *err)
{
	if (script_read_file(&script->text, script->path) == 0)
		return scope_parse(&script->scope, script->path, buf_bytes(&script->text), err) &&
		       check_syntax(script, err);
	int error = errno;

	script_put_read_error(err, script->path, error, buf_bytes(&script->text));
	buf_puts(err, error == ENOENT ? files_advice_if_missing : "");
	return false;
}

static void use_old_default(struct session *s, const struct typed *t)
{
	const struct scope *script = &s->sourced->scope;

	if (!script_has_old_default(script->text) || !script_lacks_version(script) ||
	    player_world(s->player)->cfg.etcd_version == ETCD_OLD_DEFAULT)
		return;
	s->sourcing = true;
	session_run(s, BYTES(SET_OLD_DEFAULT), t->out, t->err);
	s->sourcing = false;
}

static bool run_source(struct session *s, const struct typed *t)
{
	if (s->sourced) {
		buf_puts(t->err,
			 "source does not nest: type its commands, or source the files one by one");
		return false;
	}
	if (t->l->nargs != 1)
		return typed_wrong(t);
	s->sourced = xcalloc(1, sizeof *s->sourced);
	s->sourced->path = typed_path(t, 0);
	if (read_script(s->sourced, t->err)) {
		s->sourced->reader = new_reader(s->sourced);
		s->sourced->names.is_in_set_up = s->sourced->scope.has_questions;
		read_until(s, ITEM_QUESTION); /* the version goes below the title, and in no step */
		use_old_default(s, t);
		return resume(s, t->out, t->err);
	}
	sourced_drop(s);
	return false;
}

const struct command_row cmd_source = {
    .name = "source",
    .group = GROUP_SESSION,
    .layer = LAYER_SESSION,
    .unnoted = true,
    .usage = "source <file>",
    .summary = "Runs the commands of a script",
    .description = "They run in the current cluster. The script begins without variables, and the "
		   "prompt inherits those that it sets. "
		   "Narration, questions and answers are kept for "
		   "`save`, but the set-up becomes a step: `demo FILE` continues a demo as it is.",
    .example = "source lesson.scope",
    .arguments = "@file",
    .on_session = run_source,
};
