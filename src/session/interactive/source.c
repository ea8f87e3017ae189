#include "session/interactive/source.h"

#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/text.h"
#include "base/text_form.h"
#include "etcd/api/version.h"
#include "session/interactive/rows.h"
#include "session/interactive/session_state.h"
#include "session/script/player/long_runs.h"
#include "session/interactive/typed.h"
#include "session/interactive/write/commands.h"
#include "session/interactive/write/policy.h"

struct sourced {
	char *path;
	struct buf text;
	struct scope scope;
	size_t next;	     /* item */
	bool confirmed;	     /* the user has allowed that item to replace its files */
	struct buf question; /* empty: the script is not paused */
};

void sourced_drop(struct session *s)
{
	if (!s->sourced)
		return;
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
static enum session_result check_targets(struct session *s, const struct command_line *l,
					 const struct buf *paths, bool force, struct buf *err)
{
	struct buf *question = &s->sourced->question;
	bool asks = !s->sourced->confirmed && isatty(STDIN_FILENO);

	for (size_t at = 0; at < paths->n; at += strlen(paths->p + at) + 1) {
		const char *path = paths->p + at;
		if (!script_may_write(path, err) ||
		    !(force || s->host || session_may_write(s, path, l->row->name, err)))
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

static enum session_result run_allowed(struct session *s, const struct command_line *l,
				       struct buf *out, struct buf *err)
{
	uint64_t interrupts = player_interrupts(s->player);

	player_show_progress(s->player);
	s->sourcing = true;
	enum session_result result = session_run(s, l->text, out, err);
	s->sourcing = false;
	player_poll_interrupt(s->player);
	if (result != SESSION_ERROR && err->n) { /* a notice */
		buf_put_bytes(session_warning(s), buf_bytes(err));
		buf_clear(err);
	}
	if (player_interrupts(s->player) == interrupts)
		return result;
	buf_printf(err, "%sinterrupted: the rest of the script was not run", err->n ? "; " : "");
	return SESSION_ERROR;
}

static enum session_result run_command(struct session *s, struct bytes text, struct buf *out,
				       struct buf *err)
{
	struct command_line l = {0};
	struct buf paths = {0};
	enum session_result result = SESSION_ERROR;

	if (command_line_read(&l, text, err)) {
		bool force = session_write_targets(s, &l, &paths);
		result = check_targets(s, &l, &paths, force, err);
	}
	if (result == SESSION_OK)
		result = run_allowed(s, &l, out, err);
	for (size_t at = 0; result == SESSION_OK && at < paths.n; at += strlen(paths.p + at) + 1)
		buf_printf(session_warning(s), "%s wrote %s", s->sourced->path, paths.p + at);
	command_line_free(&l);
	buf_free(&paths);
	return result;
}

/* Runs to the end, an error or a question. */
static bool resume(struct session *s, struct buf *out, struct buf *err)
{
	struct sourced *script = s->sourced;
	enum session_result result = SESSION_OK;
	struct buf why = {0};

	player_batch_progress(s->player, true);
	while (script->next < script->scope.items.n &&
	       (result == SESSION_OK || result == SESSION_SCREEN)) {
		const struct scope_item *it = &script->scope.items.v[script->next];
		if (it->kind == ITEM_COMMAND)
			result = run_command(s, it->text, out, &why);
		if (result == SESSION_ERROR)
			scope_error(err, script->path, it->line, buf_str(&why));
		script->confirmed = false;
		script->next += result != SESSION_MORE;
	}
	player_batch_progress(s->player, false);
	if (result != SESSION_MORE)
		sourced_drop(s);
	buf_free(&why);
	return result != SESSION_ERROR;
}

enum session_result sourced_answer(struct session *s, struct bytes answer, struct buf *out,
				   struct buf *err)
{
	struct sourced *script = s->sourced;

	buf_clear(&script->question);
	script->confirmed =
	    bytes_is(answer, "y") || bytes_is(answer, "Y") || bytes_is(answer, "yes");
	if (!script->confirmed)
		buf_printf(session_warning(s), "%s:%zu: skipped", script->path,
			   script->scope.items.v[script->next++].line);
	bool ok = resume(s, out, err);
	session_sync(s, err);
	return ok ? SESSION_OK : SESSION_ERROR;
}

static bool read_script(struct session *s, struct sourced *script, struct buf *err)
{
	if (text_read_file(&script->text, script->path) == 0)
		return session_read_script(s, &script->scope, script->path,
					   buf_bytes(&script->text), err);
	buf_printf(err, "cannot read %s: %s", script->path, strerror(errno));
	return false;
}

/* A script that names no version expects the default of scripts, not that of terminals. */
static void use_version_of_scripts(struct session *s, const struct typed *t)
{
	struct bytes text = buf_bytes(&s->sourced->text);
	struct buf line = {0};
	struct config defaults;

	if (!session_has_default_cluster(s) || bytes_find(text, BYTES("set etcd ")))
		return;
	config_init(&defaults);
	buf_printf(&line, "set etcd %s", etcd_release(defaults.etcd_version)->name);
	s->sourcing = true;
	session_run(s, buf_bytes(&line), t->out, t->err);
	s->sourcing = false;
	buf_free(&line);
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
	s->sourced->path = typed_word(t, 0);
	if (read_script(s, s->sourced, t->err)) {
		use_version_of_scripts(s, t);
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
    .example = "source lesson.scope",
    .arguments = "@file",
    .on_session = run_source,
};
