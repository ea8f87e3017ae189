/* Lines as a person types them.
 *
 * Most are a command each.  Some commands read more: a transaction's parts, watchers, a password.
 * Such lines end as in etcdctl: an empty line ends each of the three parts of a transaction, Ctrl-D
 * the lines of watch -i.  A line `end`, as scripts have it, ends both at once.
 */
#include "shell/paste/paste.h"
#include "commands/etcdctl/rows.h"
#include "commands/faults/faults.h"
#include "session/script/from.h"
#include "session/script/open_watch.h"
#include "session/script/password_lines.h"
#include "session/player/live.h"
#include "session/script/unknown_lease.h"
#include "session/script/stage.h"
#include "session/interactive/host.h"
#include "session/interactive/rows.h"
#include "session/interactive/session_state.h"
#include "shell/interpreter/background.h"
#include "shell/interpreter/command.h"
#include "shell/interpreter/syntax/parse.h"
#include "session/interactive/source.h"

static enum shell_block open_block(const struct session *s)
{
	return s->lines.text.n ? s->lines.extent.block : BLOCK_NONE;
}

/* Which line of a password comes next, from 0. */
static int password_line(const struct session *s)
{
	int n = 0;

	for (size_t i = 0; i < s->lines.text.n; i++)
		n += s->lines.text.p[i] == '\n';
	return n;
}

const char *session_asks(const struct session *s)
{
	static const char *const parts[] = {
	    "compares: (an empty line ends them) ",
	    "success requests (get, put, del): (an empty line ends them) ",
	    "failure requests (get, put, del): (an empty line runs it all) "};
	size_t part = s->lines.extent.blank_lines;

	if (sourced_question(s))
		return sourced_question(s);
	if (!s->lines.text.n)
		return "";
	switch (open_block(s)) {
	case BLOCK_TXN:
		return parts[part < PASTED_TXN_PARTS ? part : PASTED_TXN_PARTS - 1];
	case BLOCK_WATCH:
		return "watch KEY ..., progress: (Ctrl-D ends them) ";
	case BLOCK_MANIFEST:
		return "manifest: (`end` or Ctrl-D ends it) ";
	case BLOCK_PASSWORD:
	case BLOCK_PASSWORD_TWICE:
		if (password_line(s))
			return "password, again: ";
		return session_asks_secret(s) ? "password: " : "password (shown and saved): ";
	default:
		return "(unfinished quote or line; Ctrl-C discards it) ";
	}
}

bool session_asks_secret(const struct session *s)
{
	return s->host && open_block(s) >= BLOCK_PASSWORD;
}

struct bytes session_unfinished_lines(const struct session *s)
{
	return session_asks_secret(s) ? BYTES("") : buf_bytes(&s->lines.text);
}

static void tell_host(const struct session *s, const char *error)
{
	if (s->host && s->host->line_ended)
		s->host->line_ended(s->host->arg, error);
}

void session_cancel_block(struct session *s)
{
	tell_host(s, "the line was discarded");
	sourced_drop(s);
	paste_forget(&s->paste);
	buf_clear(&s->lines.text);
	s->lines.may_end = false;
}

enum session_result session_exec_binding(struct session *s, const char *command, struct buf *out,
					 struct buf *err)
{
	buf_clear(&s->notice);
	if (!s->is_reporting) /* a typed screen command may run a binding */
		report_free(&s->report);
	return session_run(s, bytes_of(command), out, err);
}

/* --- the report */

/* A line begins a new report, unless it continues a paste or answers a question of `source`. */
static void begin_line(struct session *s)
{
	s->told_of_interrupt = false;
	s->warned_bytes = 0;
	if (!s->paste.at && !sourced_question(s))
		report_free(&s->report);
	s->is_reporting = s->screen && (s->paste.typed.n || sourced_question(s));
}

/* Moves what err still holds to the report.  `failed` is the command that has failed, or NULL. */
static void report_rest(struct session *s, enum session_result result,
			const struct command_line *failed, struct buf *err)
{
	if (result == SESSION_ERROR && !failed) /* the screen shows the unreadable line */
		report_next_command(&s->report);
	if (result != SESSION_ERROR)
		session_move_to_report(s, REPORT_WARNING, NULL, err);
	else if (!failed)
		session_move_to_report(s, REPORT_ERROR, NULL, err);
	else /* an error of `source` names its file and line */
		session_move_to_report(s, session_error_kind(failed),
				       failed->row == &cmd_source ? NULL : failed, err);
}

static enum session_result answer_source(struct session *s, struct bytes answer, struct buf *out,
					 struct buf *err)
{
	enum session_result result = sourced_answer(s, answer, out, err);

	session_move_to_report(s, REPORT_LISTED_ERROR, NULL, err);
	return result;
}

/* --- the commands of a line */

/* Whether the next command of a line may run.  If not, err says so. */
static bool may_continue(struct session *s, uint64_t interrupts, struct buf *err)
{
	if (player_interrupts(s->player) != interrupts)
		buf_puts(session_interruption(s, err), "the remaining commands were not run");
	else if (sourced_question(s))
		buf_printf(err, "%sthe commands after source were not run", err->n ? "; " : "");
	else
		return true;
	session_move_to_report(s, REPORT_NOTE, NULL, err);
	return false;
}

/* Whether the command that began at `start` is one of etcdctl, and has failed.  On the screen, a command
 * that has run needs no note: CLIENT shows its flags, and the note would cover STORY. */
static bool needs_note_on_variables(const struct session *s, struct player_position start)
{
	const struct command_row *row = s->reader.command.row;
	bool is_shown = s->screen && position_cmp(player_at(s->player), start) != 0;

	return row && row->group == GROUP_ETCDCTL && !session_succeeded(s) && !is_shown;
}

/* The terminal's decoder writes U+FFFD for a byte that it does not know, which must not be stored. */
static bool is_misencoded(const struct session *s, const struct command_line *l, struct buf *err)
{
	if (!session_is_typed_at_terminal(s) || !l->row || l->row->group != GROUP_ETCDCTL ||
	    !bytes_find(l->text, BYTES("\xef\xbf\xbd")))
		return false;
	buf_puts(err, "Error: the line has U+FFFD, which replaces a byte in an unknown encoding: "
		      "expected UTF-8, or the character set that LANG names");
	return true;
}

/* A line is expanded before any of its commands runs. */
static bool misses_variables(struct session *s, struct bytes line, struct buf *err)
{
	const struct command_row *row = s->reader.command.row;

	if (!row || row->layer != LAYER_SHELL)
		return false;
	session_inherit_variables(s);
	if (!s->has_new_variables ||
	    !(s->reader.pasted.variables.of_etcdctl.n || bytes_find(line, BYTES("$"))))
		return false;
	buf_printf(err,
		   "%sthe script's variables change only from the next line: move %s to a line "
		   "of its own",
		   err->n ? "\n" : "", row->name);
	return true;
}

/* Whether the lines so far are a script of their own, which `run` could be given too. */
static bool is_piped_script(const struct session *s)
{
	return !s->reader.is_typed && !s->loads && !s->restored;
}

/* Runs the reader's current command.  Sets *names_variables if it needs the note on variables. */
static enum session_result run_command(struct session *s, bool *names_variables, struct buf *out,
				       struct buf *err)
{
	struct line_reader *r = &s->reader;
	struct player_position start = player_at(s->player);
	const struct command_line *l = &r->command;
	size_t printed = out->n;

	if (s->screen && (r->count > 1 || l->row == &cmd_source))
		s->is_reporting = true;
	s->warned_bytes = err->n;
	bool rejects =
	    is_misencoded(s, l, err) || !line_reader_check_host(r, player_shell(s->player), err) ||
	    (r->is_typed && kill_delays_client(player_shell(s->player), l, err)) ||
	    (r->is_typed && background_name_is_reserved(player_shell(s->player), l, err)) ||
	    (is_piped_script(s) &&
	     !request_names_check_piped(&s->piped_names, l, player_world(s->player), err));
	enum session_result result = rejects ? SESSION_ERROR : session_run_parsed(s, l, out, err);

	if (result == SESSION_ERROR && script_status_is_handled(r)) {
		tell_host(s, session_error(s, err));
		report_rest(s, result, &r->command, err);
	}
	result = sourced_note_status(s, r, result,
				     output_slice(session_output(s, out), printed, SIZE_MAX));
	*names_variables |= needs_note_on_variables(s, start);
	if (!s->host)
		unknown_lease_note(r, player_shell(s->player));
	if (s->after_command)
		s->after_command(s->after_command_arg, false);
	return result;
}

/* For a line that has not moved the player; see undo_obstacle in struct session. */
static const char *undo_obstacle(const struct session *s, enum session_result result, bool is_read,
				 bool sets_variable)
{
	bool has_failed = result == SESSION_ERROR || (s->reader.count && !session_succeeded(s));

	if (has_failed && !(is_read && s->reader.command.row == &cmd_back))
		return "the last line was rejected";
	return sets_variable ? "the last line only changed a variable" : NULL;
}

static void put_line_warnings(struct session *s, struct bytes line, bool names_variables,
			      struct buf *err)
{
	if (s->reader.is_typed)
		pasted_lookalikes(line, err);
	if (names_variables)
		variables_put_note(err, &s->reader.pasted.variables);
	if (bytes_is(line, "etcdctl"))
		buf_puts(err, "warning: etcdctl needs a command; `help` lists them");
}

/* The stages of a typed line, once its block is complete. */
static enum session_result run_block(struct session *s, struct buf *out, struct buf *err)
{
	struct line_reader *r = &s->reader;
	scoped(buf) text = {0};
	uint64_t interrupts = player_interrupts(s->player);
	struct player_position before = player_at(s->player);

	from_record(&text, buf_bytes(&s->lines.text));
	buf_clear(&s->lines.text);
	session_inherit_variables(s);
	s->has_new_variables = false;
	bool has_returned = session_return_for_edit(s, buf_bytes(&text));
	bool is_read = line_reader_read(r, buf_bytes(&text), BYTES(""),
					attempt_takes_program(player_attempt(s->player)), err);
	enum session_result result = is_read ? SESSION_OK : SESSION_ERROR;
	bool names_variables = false, sets_variable = r->pasted.variables.committed.n > 0;

	session_journal_variables(s);
	while (result != SESSION_QUIT && result != SESSION_ERROR &&
	       line_reader_next(r, session_succeeded(s)) && may_continue(s, interrupts, err))
		result = misses_variables(s, buf_bytes(&text), err)
			     ? SESSION_ERROR
			     : run_command(s, &names_variables, out, err);
	if (result == SESSION_ERROR && player_interrupts(s->player) == interrupts &&
	    line_reader_excuse(r, buf_bytes(&text), BYTES(""), err))
		result = SESSION_OK;
	if (result == SESSION_ERROR)
		player_reject_line(s->player, r->status.last = SCRIPT_STATUS_REJECTED);
	bool has_moved = position_cmp(player_at(s->player), before) != 0;

	s->undo_obstacle = has_moved ? NULL : undo_obstacle(s, result, is_read, sets_variable);
	if (has_returned && r->count == 1) /* CLIENT now lists the program */
		s->bytes_after_steps = 0;
	line_reader_printed(r, buf_bytes(out));
	if (result != SESSION_ERROR)
		put_line_warnings(s, buf_bytes(&text), names_variables, err);
	tell_host(s, result == SESSION_ERROR ? session_error(s, err) : NULL);
	report_rest(s, result, is_read ? &r->command : NULL, err);
	if (is_read && result == SESSION_ERROR && r->next < r->count)
		session_add_to_report(s, REPORT_NOTE, "The rest of the line was not run.");
	return result;
}

const char *session_error(const struct session *s, const struct buf *err)
{
	const char *error = buf_str(err) + (s->warned_bytes < err->n ? s->warned_bytes : 0);

	return error + (*error == '\n');
}

void session_after_command(struct session *s, void (*notify)(void *arg, bool is_undo), void *arg)
{
	s->after_command = notify;
	s->after_command_arg = arg;
}

bool session_paste_has_exited(const struct session *s)
{
	return s->paste.has_exited;
}

bool session_misread(const struct session *s)
{
	return s->reader.is_misread;
}

/* The reader names an open quote.  A line that ends in a backslash runs as it is, as in a shell; if
 * it lacks arguments, the missing continuation is the reason. */
static enum session_result run_unfinished(struct session *s, struct buf *out, struct buf *err)
{
	bool is_continued = s->lines.text.n && s->lines.text.p[s->lines.text.n - 1] == '\\';
	const char *why = extent_error(&s->lines.extent);
	enum session_result result = run_block(s, out, err);

	if (!is_continued || result == SESSION_ERROR)
		return result;
	if (s->reader.count == 1 && player_line_status(s->player) == STATUS_BAD_ARGS)
		buf_clear(out);
	buf_printf(err, "%swarning: %s", err->n ? "\n" : "", why);
	return result;
}

static enum session_result end_block(struct session *s, struct buf *out, struct buf *err)
{
	enum shell_block kind = open_block(s);

	if (sourced_question(s))
		return answer_source(s, BYTES("no"), out, err);
	if (gather_give_up(&s->lines))
		return run_block(s, out, err);
	if (kind == BLOCK_WATCH || kind == BLOCK_MANIFEST) {
		buf_puts(&s->lines.text, "\nend");
		return run_block(s, out, err);
	}
	/* A line that ends in a backslash would run without its remaining arguments. */
	if (kind == BLOCK_NONE && command_mode() != IN_CONNECT)
		return run_unfinished(s, out, err);
	buf_puts(err, extent_error(&s->lines.extent));
	session_cancel_block(s);
	return SESSION_ERROR;
}

enum session_result session_end_block(struct session *s, struct buf *out, struct buf *err)
{
	begin_line(s);
	enum session_result result = end_block(s, out, err);

	report_rest(s, result, NULL, err);
	if (s->is_reporting) /* or the next line would continue the report */
		paste_forget(&s->paste);
	s->is_reporting = false;
	return result;
}

struct gathered *session_is_piped(struct session *s)
{
	s->reader.is_typed = false;
	return &s->lines;
}

void session_end_input(const struct session *s)
{
	if (!s->reader.is_typed)
		transcript_note_tell(&s->reader.note, NULL);
}

/* --- one line */

/* The prompt of a host does not say whether its lines are piped. */
static bool is_at_terminal(const struct session *s)
{
	return s->screen || (s->reader.is_typed && !s->host);
}

static bool has_operands(struct bytes line)
{
	scoped(pasted_commands) commands = {0};
	scoped(command_line) l = {0};
	scoped(buf) ignored = {0};
	size_t flags = 0, width;

	if (pasted_read(NULL, line, &commands, &ignored) && commands.v.n &&
	    command_line_peek(&l, pasted_command(&commands, commands.v.n - 1)))
		while ((width = flag_width(l.row, l.args + flags, l.nargs - flags)) > 0)
			flags += width;
	return flags < l.nargs;
}

/* Such a txn fails whatever its block holds.  Other input must still read that block, so that none of
 * its lines runs. */
static bool is_mistaken_txn(const struct session *s)
{
	return is_at_terminal(s) && open_block(s) == BLOCK_TXN &&
	       s->lines.text.n == s->lines.extent.head && has_operands(buf_bytes(&s->lines.text));
}

static enum session_result refuse_txn(struct session *s, struct buf *err)
{
	buf_printf(err, "txn on one line needs `if` or `then` first, as in `%s`", cmd_txn.example);
	session_move_to_report(s, REPORT_ERROR, NULL, err);
	session_cancel_block(s);
	return SESSION_ERROR;
}

/* The screen shows these lines nowhere else.  In a paste, they would crowd out the errors. */
static void annotate(struct session *s, struct bytes line, struct buf *err)
{
	if (session_annotate(s, line) && s->screen && !s->is_reporting)
		buf_printf(&s->notice, "Added: %.*s", (int)line.n, line.p);
	session_sync(s, err);
}

static enum session_result take_line(struct session *s, struct bytes line, struct buf *out,
				     struct buf *err)
{
	bool opened = s->lines.text.n > 0;
	enum line_kind kind = scope_line_kind(line);

	if (!opened && (kind == LINE_NARRATION || kind == LINE_QUESTION || kind == LINE_ANSWER))
		annotate(s, line, err);
	if (!opened && kind == LINE_QUESTION && is_piped_script(s))
		request_names_ask(&s->piped_names, player_world(s->player));
	if (!opened && kind == LINE_OUTPUT)
		script_status_recorded(&s->reader.status, line);
	if (!opened && bytes_is(line, "=") && player_exercise(s->player)) /* the screen's key */
		line = BYTES("hint");
	enum gather_result result = gather_line(&s->lines, &s->reader, line);

	if (result == GATHER_COMPLETE)
		return run_block(s, out, err);
	return result == GATHER_MORE ? SESSION_MORE : SESSION_OK;
}

/* Returns whether the unfinished command ends before this line.  A terminal cannot wait to see whether
 * the `end` of a watch follows, and only a pipe can read a line again (gather.h). */
static bool ends_block(const struct session *s, struct bytes line)
{
	const struct gathered *g = &s->lines;

	if (!g->text.n)
		return false;
	if (s->reader.is_typed && password_ends_before(&g->extent, buf_bytes(&g->text), line))
		return true;
	return is_at_terminal(s) && open_watch_may_end(&g->extent, line);
}

static enum session_result exec_line(struct session *s, struct bytes line, struct buf *out,
				     struct buf *err)
{
	if (sourced_question(s))
		return answer_source(s, line, out, err);
	if (ends_block(s, line) && run_block(s, out, err) == SESSION_ERROR)
		return SESSION_ERROR;
	bool is_in_paste = paste_take_line(&s->paste, &s->reader, line);
	enum session_result result = take_line(s, line, out, err);

	if (result == SESSION_QUIT && paste_is_at_shell_exit(&s->paste, &s->reader)) {
		paste_exit(&s->paste, &s->reader, err);
		return SESSION_OK;
	}
	if (result == SESSION_MORE && !is_in_paste && is_mistaken_txn(s))
		return refuse_txn(s, err);
	if (result != SESSION_MORE)
		paste_end_command(&s->paste, &s->reader, err);
	return result;
}

enum session_result session_exec(struct session *s, struct bytes line, struct buf *out,
				 struct buf *err)
{
	uint64_t interrupts = player_interrupts(s->player);

	line = gather_without_cr(line);
	buf_clear(&s->notice);
	begin_line(s);
	enum session_result result = exec_line(s, line, out, err);

	session_move_to_report(s, REPORT_NOTE, NULL, err); /* the note on a paste's skipped lines */
	if (s->is_reporting && player_interrupts(s->player) != interrupts)
		paste_forget(&s->paste); /* the screen drops its other lines */
	s->is_reporting = false;
	return result;
}
