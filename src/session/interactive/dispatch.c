/* The dispatcher: typed lines, keys and clicks all reach their command's handler here. */
#include "base/text.h"
#include "commands/whatif/command.h"
#include "session/interactive/look_notes.h"
#include "shell/interpreter/pipes.h"
#include "shell/interpreter/screen_setting.h"
#include "session/exercise/edit.h"
#include "session/exercise/notes.h"
#include "session/player/lessons.h"
#include "session/player/live.h"
#include "session/player/outputs.h"
#include "session/script/rows.h"
#include "session/script/stage.h"
#include "session/run/to_host.h"
#include "session/interactive/host.h"
#include "session/interactive/session_state.h"
#include "session/interactive/typed.h"
#include "session/interactive/undo.h"

/* --- commands of the screen */

/* A sourced script does not control the screen. */
static struct app *screen_of(const struct session *s)
{
	return s->sourcing ? NULL : s->screen;
}

void session_annotate_lines(struct session *s, const char *mark, struct bytes text)
{
	scoped(buf) marked = {0};
	struct bytes line;

	while (scope_next_line(&text, &line)) {
		buf_clear(&marked);
		buf_printf(&marked, "%s ", mark);
		text_safe(&marked, line, false);
		session_annotate(s, buf_bytes(&marked));
	}
}

static enum session_result call_screen(struct session *s, const struct command_row *row,
				       const struct bytes *args, size_t nargs)
{
	scoped(buf) argument = {0};

	for (size_t i = 0; i < nargs; i++) {
		if (i)
			buf_putc(&argument, ' ');
		buf_put_bytes(&argument, args[i]);
	}
	if (row->annotates && argument.n)
		session_annotate_lines(s, row->annotates, buf_bytes(&argument));
	if (screen_of(s))
		row->on_screen(s->screen, buf_str(&argument));
	return SESSION_SCREEN;
}

/* Checks the arguments of a screen command against the usage and the choices in its row. */
static bool arguments_fit(const struct command_line *l)
{
	const char *choices = l->row->arguments;

	if (!l->nargs)
		return l->row->group != GROUP_KEYS || !strchr(l->row->usage, '<');
	return choices &&
	       (!strchr(choices, '|') || (l->nargs == 1 && choice_index(choices, l->args[0]) >= 0));
}

/* The screen takes its argument as a C string. */
static bool has_nul_argument(const struct command_line *l)
{
	for (size_t i = 0; i < l->nargs; i++)
		if (l->args[i].n && memchr(l->args[i].p, 0, l->args[i].n))
			return true;
	return false;
}

static void warn_of_no_screen(const char *name, struct buf *err)
{
	buf_printf(err, "warning: %s has no effect without the screen", name);
}

static enum session_result run_on_screen(struct session *s, const struct typed *t)
{
	const struct command_row *row = t->l->row;

	if (!s->screen && !s->sourcing && row->without_screen && !t->l->nargs) {
		if (!player_is_in_empty_branch(s->player) || !player_is_at_end(s->player))
			return session_run(s, bytes_of(row->without_screen), t->out, t->err);
		buf_puts(t->err, "already at the end: `continue` runs an undone command again");
		return SESSION_ERROR;
	}
	if (!screen_of(s) && row->group == GROUP_KEYS) {
		buf_printf(t->err, "%s%s works only when typed on the screen", row->name,
			   row->without_screen && !s->sourcing ? " with an argument" : "");
		return SESSION_ERROR;
	}
	if (screen_of(s) && !row->annotates && t->l->cut.npipes) {
		buf_printf(t->err, "Error: on the screen, %s takes no filter", row->name);
		return SESSION_ERROR;
	}
	if (screen_of(s) && !arguments_fit(t->l)) {
		typed_wrong(t);
		return SESSION_ERROR;
	}
	if (screen_of(s) && !row->annotates && has_nul_argument(t->l)) {
		buf_printf(t->err, "Error: on the screen, %s takes no NUL byte", row->name);
		return SESSION_ERROR;
	}
	if (!s->screen && !s->sourcing && !row->annotates)
		warn_of_no_screen(row->name, t->err);
	enum session_result result = call_screen(s, row, t->l->args, t->l->nargs);
	/* Narration is kept in the script, with or without a screen. */
	return row->annotates && t->l->nargs && !s->screen && !s->host ? SESSION_OK : result;
}

/* `set quiz on` is `quiz on`. */
static enum session_result set_on_screen(struct session *s, const struct screen_setting *setting,
					 struct bytes value, struct buf *err)
{
	if (!screen_setting_takes(setting, value, err))
		return SESSION_ERROR;
	return call_screen(s, command_row_of(bytes_of(setting->command)), &value, 1);
}

/* --- all commands */

/* What the journal needs to know about the state before a command. */
struct journaled {
	bool is;
	uint64_t interrupts;
	size_t branches;
	struct player_position at;
};

/* The journal has the command before it runs. */
static struct journaled begin_in_journal(struct session *s, const struct command_line *l)
{
	if (l->row && (l->row->layer == LAYER_SCREEN || l->row->unnoted))
		return (struct journaled){0};
	session_write_place(s);
	journal_begin(s->journal, l->text, &s->warning);
	s->executing = true;
	return (struct journaled){true, player_interrupts(s->player), player_branches(s->player),
				  player_at(s->player)};
}

/* A restore would run such a whatif to its end, and open its run. */
static bool is_stopped_whatif(const struct session *s, const struct command_line *l,
			      struct journaled before)
{
	return l->row == &cmd_whatif && player_interrupts(s->player) != before.interrupts &&
	       player_line_status(s->player) != 0;
}

/* Whether the line has printed an error instead of becoming an input. */
static bool is_rejected(const struct session *s, const struct command_line *l,
			struct journaled before)
{
	return l->row && stage_runs(l) && !player_only_looks(l) && !session_succeeded(s) &&
	       player_branches(s->player) == before.branches &&
	       position_cmp(player_at(s->player), before.at) == 0;
}

static void end_in_journal(struct session *s, const struct command_line *l, struct journaled before,
			   bool failed)
{
	if (!before.is)
		return;
	s->executing = false;
	s->was_rejected = is_rejected(s, l, before);
	/* A jump that failed or was stopped has moved, but not to where its line says. */
	bool fell_short = l->row && l->row->layer == LAYER_PLAYER &&
			  (failed || player_interrupts(s->player) != before.interrupts);
	journal_end(s->journal,
		    failed || s->was_rejected || fell_short || is_stopped_whatif(s, l, before),
		    &s->warning);
	if (fell_short)
		session_write_place(s);
	session_remember_place(s);
}

/* Writes the file of `snapshot save --to-host` before the command runs, so that no history claims a
 * file which could not be written. */
static bool write_to_host(struct session *s, const struct typed *t)
{
	if (s->restoring || !t->l->row || !t->l->row->writes_to_host ||
	    !command_line_has_argument(t->l, "--to-host"))
		return true;
	struct shell *sh = player_rehearse(s->player, t->l);
	scoped(buf) note = {0};
	bool ok = !sh || to_host_write(sh, t->l, &note, t->err);

	if (note.n && s->sourcing)
		buf_put_bytes(session_warning(s), buf_bytes(&note));
	if (sh)
		shell_free(sh);
	return ok;
}

static enum session_result result_of(bool ok)
{
	return ok ? SESSION_OK : SESSION_ERROR;
}

/* For a line that has succeeded, but probably not as it was meant. */
static void put_warning(const struct session *s, const struct command_line *l, struct buf *err)
{
	if (!s->screen && l->row->sets && l->nargs == 2 && bytes_is(l->args[0], "theme"))
		warn_of_no_screen("theme", err);
	else
		command_line_warn(l, err);
}

static bool run_on_cluster(struct session *s, const struct typed *t)
{
	if (t->l->row == &cmd_open_exercise)
		return session_open_exercise(s, t);
	if (t->l->row == &cmd_submit && attempt_takes_program(player_attempt(s->player)))
		return session_submit_program(s, t);
	if (command_edits_program(t->l->row))
		return session_edit_program(s, t);
	size_t begun = player_inputs_begun(s->player);
	bool ok = write_to_host(s, t) && player_line(s->player, t->l, t->out, t->err) == SHELL_OK;

	if (ok)
		look_notes_after_line(s, t->l, begun);
	if (ok && t->l->row == &cmd_new && session_succeeded(s)) {
		session_end_script_variables(s);
		buf_clear(&s->open_file);
	}
	return ok;
}

/* Without the screen, `submit` prints its verdict itself. */
static void put_verdict(struct session *s, bool is_reopened, struct buf *out)
{
	struct player_submission submitted = player_submission(s->player);
	const struct search_result *verdict = submitted.is_running ? NULL : submitted.result;

	if (verdict && (is_reopened || (s->screen && verdict != s->noted_verdict)))
		notes_put_search(out, player_exercise(s->player), verdict);
	s->noted_verdict = verdict;
}

void session_put_notes(struct session *s, struct buf *out)
{
	const struct exercise *e = player_exercise(s->player);
	bool is_new = e != s->noted.exercise;

	/* The attempt is empty while a counterexample is shown. */
	if (is_new || player_attempt(s->player)->exercise) {
		struct attempt now = *player_attempt(s->player);

		now.exercise = e;
		notes_put_changes(out, &s->noted, &now);
		s->noted = now;
	}
	put_verdict(s, is_new, out);
}

void session_defer_filters(struct session *s, struct last_filters *filters)
{
	s->last_filters = filters;
}

static void filter_output(struct session *s, const struct typed *t, size_t printed, bool has_loaded)
{
	const struct command_line *l = t->l;
	struct last_filters *last = s->sourcing ? NULL : s->last_filters;
	bool opens_exercise = l->row == &cmd_open_exercise;
	bool is_filtered = stage_runs(l) && !opens_exercise;

	if (opens_exercise && l->cut.npipes && !s->screen && !s->restoring)
		session_put_notes(s, t->out);
	if (last) {
		buf_clear(&last->text);
		buf_put_bytes(&last->text, l->cut.npipes ? l->cut.filters : BYTES(""));
		last->are_deferred = !is_filtered && s->reader.count == 1 &&
				     (has_loaded || opens_exercise ||
				      l->row->layer == LAYER_PLAYER || l->row->without_screen);
	}
	if (!is_filtered && !(last && last->are_deferred))
		pipes_filter_all(t->out, player_line_parts(s->player), printed, &l->cut);
}

enum session_result session_run_here(struct session *s, const struct command_line *l,
				     struct buf *out, struct buf *err)
{
	const struct typed t = {l, out, err};
	enum session_result result = SESSION_QUIT;
	size_t printed = out->n;
	unsigned loads = session_loads(s);

	output_cut(player_line_parts(s->player), printed);
	/* Such as a lone &.  In a program, it is an assignment. */
	if (!l->row && !attempt_takes_program(player_attempt(s->player)))
		return SESSION_OK;
	if (session_refuses_edit(s, &t))
		return SESSION_ERROR;
	struct journaled before = begin_in_journal(s, l);
	switch (l->row ? l->row->layer : LAYER_SHELL) {
	case LAYER_SHELL:
	case LAYER_STAGE:
		result = result_of(run_on_cluster(s, &t));
		break;
	case LAYER_PLAYER:
		result = result_of(l->row->on_player(s->player, l, out, err));
		break;
	case LAYER_SESSION:
		result = result_of(l->row->on_session(s, &t));
		break;
	case LAYER_SCREEN:
		result = run_on_screen(s, &t);
		break;
	case LAYER_QUIT:
		break;
	}
	end_in_journal(s, l, before, result == SESSION_ERROR);
	if (result == SESSION_OK)
		filter_output(s, &t, printed, session_loads(s) != loads);
	if (result == SESSION_OK && !s->restoring && !err->n && l->row)
		put_warning(s, l, err);
	if (!s->screen && !s->restoring)
		session_put_notes(s, out);
	session_sync(s, err);
	return result;
}

/* NULL unless the line sets a display setting that a screen applies, and there is one. */
static const struct screen_setting *screen_setting_of(const struct session *s,
						      const struct command_line *l)
{
	bool sets = s->screen && l->row && l->row->sets && l->nargs == 2;
	const struct screen_setting *setting = sets ? screen_setting(l->args[0]) : NULL;

	return setting && setting->command ? setting : NULL;
}

static enum session_result run_explicit(struct session *s, const struct command_line *l,
					struct buf *out, struct buf *err)
{
	output_cut(player_line_parts(s->player), out->n);
	player_set_line_status(s->player, 0); /* && and || must not test an earlier command */
	if (session_choose_stepping(s, l))
		session_run(s, BYTES(STEPPING_OFF), out, err);
	session_choose_unplayed(s, l);
	if (session_takes_version(s, l, err))
		return SESSION_OK;
	if (screen_setting_of(s, l))
		return set_on_screen(s, screen_setting_of(s, l), l->args[1], err);
	if (s->host && l->row)
		return s->host->run(s->host->arg, l, out, err);
	return session_run_here(s, l, out, err);
}

/* `err` may hold the warnings of the line's earlier commands.  Handlers take any message in their
 * buffer for their own, so each gets an empty one. */
static enum session_result run_parsed(struct session *s, const struct command_line *l,
				      struct buf *out, struct buf *err)
{
	scoped(command_line) explicit_line = {0};
	scoped(buf) text = {0}, message = {0};
	enum session_result result = SESSION_ERROR;
	struct undo_start start = {player_at(s->player), player_inputs_begun(s->player)};
	bool is_undone = undo_other_line(s, l, &message);

	s->undo_obstacle = NULL;
	if (is_undone) {
		player_set_line_status(s->player, 0);
		session_sync(s, &message);
		result = SESSION_OK;
	} else if (!session_make_explicit(s, l, &text)) {
		result = run_explicit(s, l, out, &message);
	} else if (command_line_read(&explicit_line, buf_bytes(&text), &message)) {
		result = run_explicit(s, &explicit_line, out, &message);
	}
	if (result == SESSION_OK && !is_undone)
		result = undo_finish(s, l, start, &message);
	buf_put_on_new_line(err, buf_bytes(&message));
	return result;
}

/* --- the report */

static bool handles_files(const struct command_line *l)
{
	return l->row && (l->row->layer == LAYER_SESSION || l->row->writes_to_host);
}

enum report_kind session_error_kind(const struct command_line *l)
{
	return handles_files(l) ? REPORT_LISTED_ERROR : REPORT_ERROR;
}

void session_put_advice(struct session *s, struct output *following, struct buf *advice)
{
	struct output line;

	if (output_first_kind(*following) == OUTPUT_NOTE && output_next_line(following, &line)) {
		buf_puts(advice, "Note: ");
		buf_put_bytes(advice, output_slice(line, strlen("note: "), SIZE_MAX).text);
	} else {
		player_explain_line(s->player, advice);
	}
}

/* Reports the first error in a command's output, if it has one. */
static void report_printed_error(struct session *s, enum report_kind kind,
				 const struct command_line *l, struct output printed)
{
	scoped(buf) message = {0}, advice = {0};
	size_t from;
	struct output error = output_find_error(printed, &from), line;
	struct output following = output_slice(printed, from + error.text.n, SIZE_MAX);

	if (!output_next_line(&error, &line) || !line.text.n)
		return;
	buf_put_bytes(&message, line.text);
	session_put_advice(s, &following, &advice);
	if (advice.n)
		buf_printf(&message, "%s %s", message.p[message.n - 1] == '.' ? "" : ".", advice.p);
	session_move_to_report(s, kind, l, &message);
}

/* A step of the simulator shows its own error, unless the command should have written a file. */
static enum report_kind printed_error_kind(const struct command_line *l, bool is_step)
{
	bool writes_file = handles_files(l) && command_line_has_argument(l, "--to-host");

	return is_step && !writes_file ? REPORT_STEP_ERROR : session_error_kind(l);
}

/* SESSION_ERROR leaves its message in err, for the caller may still excuse or extend it. */
enum session_result session_run_parsed(struct session *s, const struct command_line *l,
				       struct buf *out, struct buf *err)
{
	struct player_position before = player_at(s->player);
	size_t printed = out->n, after_steps = s->bytes_after_steps;

	report_next_command(&s->report);
	s->bytes_after_steps = 0; /* the commands of a sourced file count their own */
	enum session_result result = run_parsed(s, l, out, err);
	bool is_step = !s->host && position_cmp(player_at(s->player), before) != 0;

	if (!is_step)
		s->bytes_after_steps = after_steps + out->n - printed;
	if (!s->is_reporting)
		return result;
	if (result != SESSION_SCREEN)
		session_move_to_report(s, REPORT_NOTE, NULL, &s->notice);
	if (result == SESSION_ERROR)
		return result;
	/* Of the session's commands only `source` prints errors, which its commands have reported. */
	if (!l->row || l->row->layer != LAYER_SESSION)
		report_printed_error(s, printed_error_kind(l, is_step), l,
				     output_slice(session_output(s, out), printed, SIZE_MAX));
	session_move_to_report(s, handles_files(l) ? REPORT_NOTE : REPORT_WARNING, NULL, err);
	return result;
}

enum session_result session_run(struct session *s, struct bytes text, struct buf *out,
				struct buf *err)
{
	scoped(command_line) l = {0};

	return command_line_read(&l, text, err) ? session_run_parsed(s, &l, out, err)
						: SESSION_ERROR;
}

bool session_succeeded(const struct session *s)
{
	return player_line_status(s->player) == 0;
}

struct output session_output(const struct session *s, const struct buf *out)
{
	return output_of(out, player_line_parts(s->player));
}

struct output session_output_after_steps(const struct session *s, const struct buf *out)
{
	size_t n = s->bytes_after_steps;

	return output_slice(session_output(s, out), n < out->n ? out->n - n : 0, SIZE_MAX);
}

void session_set_host(struct session *s, const struct session_host *host)
{
	s->host = host;
}

const struct session_host *session_host(const struct session *s)
{
	return s->host;
}
