/* Hands typed lines and the commands of keys to the session, and shows the result. */
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "session/player/whatif.h"
#include "shell/interpreter/syntax/command_line.h"
#include "tui/app/app.h"
#include "tui/app/rows.h"

/* ---- the line ---- */

/* One BACKSPACE too many deletes nothing; only a line that was just opened is left by it. */
static void do_leave(struct app *a, const char *when)
{
	if (!a->opened && strcmp(when, "unused") == 0)
		return;
	app_leave_line(a);
	a->has_left_prompt = true;
}

static void do_type(struct app *a, const char *text)
{
	char start[sizeof a->loop.prefill];

	if (a->v.typing && !text[0])
		return;
	snprintf(start, sizeof start, "%s%s", text, text[0] ? " " : "");
	if (a->v.typing)
		memcpy(a->loop.prefill, start, sizeof start);
	app_type(a, start);
}

/* ---- typed lines ---- */

/* Adds the advice if both fit three rows, or two on a narrow screen, with room to wrap. */
static void show_short_error(struct app *a, struct bytes error, const struct buf *advice)
{
	size_t columns = (size_t)a->canvas.columns;
	size_t room = (columns >= COLUMNS_STANDARD ? 3 : 2) * (columns - columns / 12);
	struct buf text = {0};

	buf_put_bytes(&text, error);
	if (advice->n && text.n + advice->n <= room)
		buf_printf(&text, "%s %s", text.p[text.n - 1] == '.' ? "" : ".", advice->p);
	app_notice(a, buf_str(&text));
	buf_free(&text);
}

/* A short error is shown above the prompt, which stays open for the next try. */
static void show_output(struct app *a, const char *line, struct output out)
{
	enum { FITS = 150 }; /* two rows of 80 columns */
	struct output rest = out, error = {0};
	struct buf advice = {0};
	bool is_error = output_is_error(output_first_kind(out)) && output_next_line(&rest, &error);

	if (is_error)
		session_put_advice(a->session, &rest, &advice);
	if (!is_error || error.text.n >= FITS || rest.text.n)
		app_show_text(a, line, out.text);
	else if (!session_report(a->session)->errors.n)
		show_short_error(a, error.text, &advice);
	buf_free(&advice);
}

/* A request waits because a lesson has switched stepping on, and nothing else says so. */
static bool is_held(const struct app *a)
{
	return player_left_script(a->p) && player_world(a->p)->cfg.stepping &&
	       player_shell(a->p)->held;
}

/* If the line has made a table of whatif or opened one of its runs, shows that instead of its output. */
static bool show_whatif(struct app *a)
{
	enum whatif_news news = player_take_whatif_news(a->p);

	if (news == WHATIF_NO_NEWS || player_line_status(a->p) ||
	    (news == WHATIF_MADE_TABLE && !player_whatif(a->p)))
		return false;
	a->v.typing = a->v.zoom = false;
	a->v.focus = PANE_STAGE;
	a->v.overlay = OVERLAY_NONE;
	if (news == WHATIF_OPENED_RUN) {
		struct buf text = {0};

		buf_printf(&text, "Branch %s replays this run; %s returns to the table.",
			   player_branch_name(a->p), a->v.page ? "Leave run" : "r");
		app_notice(a, buf_str(&text));
		buf_free(&text);
	}
	return true;
}

static void show_success(struct app *a, const char *line, const struct buf *out)
{
	struct output printed = session_output_after_steps(a->session, out);

	if (show_whatif(a) || !printed.text.n)
		return;
	bool is_reported =
	    output_is_error(output_first_kind(printed)) && session_report(a->session)->errors.n;

	if (a->v.clients && !is_reported && strcspn(out->p, "\n") + 1 >= out->n)
		app_notice(a, out->p); /* the client pane is soon about a real client again */
	else
		show_output(a, line, printed);
}

/* Shows what became of a line. */
static void show_result(struct app *a, const char *line, enum session_result r,
			const struct buf *out, const struct buf *err)
{
	a->p = session_player(a->session);
	if (r != SESSION_SCREEN && r != SESSION_MORE)
		app_moved(a);
	if (r == SESSION_QUIT)
		app_quit(a);
	else if (r == SESSION_OK)
		show_success(a, line, out);
	app_add_notice(a, buf_str(err));
	if (r != SESSION_SCREEN) /* its handler has shown that */
		app_add_notice(a, session_notice(a->session));
	if (r == SESSION_OK && !a->v.notice.n && is_held(a))
		app_notice(a, "Stepping is on: SPACE runs the next event; stepping off ends that.");
}

static bool is_rejection(enum session_result r, struct output out)
{
	return r == SESSION_OK ? out.text.n && output_is_error(output_first_kind(out))
			       : r == SESSION_ERROR;
}

static void show_rejection(struct app *a, const char *line)
{
	snprintf(a->v.rejected, sizeof a->v.rejected, "%s", line);
	if (player_program_branch(a->p))
		app_add_notice(a, "You are outside your program; `edit` returns to it.");
}

/* line NULL: the input has ended. */
static void run_line(struct app *a, const char *line)
{
	app_end_motion(a); /* a pasted line comes without a key */
	app_stop_clock(a);
	buf_clear(&a->report);
	buf_clear(&a->v.notice);
	struct buf out = {0}, err = {0};
	const struct player *player = a->p;
	struct animation_start start = animation_start_here(a->p);
	size_t steps = player_steps(a->p);
	unsigned loads = session_loads(a->session);
	bool in_block = session_asks(a->session)[0]; /* the line may be a password */
	enum session_result r = SESSION_ERROR;

	if (!line)
		r = session_end_block(a->session, &out, &err);
	else if (app_accepts_answer(a, line, &err))
		r = session_exec(a->session, bytes_of(line), &out, &err);
	show_result(a, line && !in_block ? line : "", r, &out, &err);
	app_show_report(a);
	a->has_quit_in_line = a->loop.quit;
	if (line && !in_block && !a->v.clients && position_cmp(start.at, player_at(a->p)) == 0 &&
	    a->p == player && is_rejection(r, session_output_after_steps(a->session, &out)))
		show_rejection(a, line);
	else if (r == SESSION_OK)
		a->v.welcome = false;
	/* Only a command that has just been added: not `goto`, `source` or `demo`. */
	if (r == SESSION_OK && session_loads(a->session) == loads && !a->animation.p &&
	    player_steps(a->p) <= steps && player_at(a->p).input == start.at.input + 1)
		app_begin_motion(a, &start);
	buf_free(&out);
	buf_free(&err);
}

void app_run_binding(struct app *a, const char *command)
{
	const struct command_row *row = command_row_of(bytes_of(command));
	struct buf out = {0}, err = {0};

	buf_clear(&a->report);
	if (!row || row->layer != LAYER_SCREEN || !row->looks)
		app_stop_clock(a);
	if (!row || !row->keeps_menu)
		a->v.menu_line = 0;
	uint64_t interrupts = player_interrupts(a->p);
	bool had_named_lesson = a->has_named_lesson;

	show_result(a, command, session_exec_binding(a->session, command, &out, &err), &out, &err);
	if (had_named_lesson) /* only the very next key can start that lesson */
		a->has_named_lesson = false;
	if (player_interrupts(a->p) != interrupts)
		app_notice(a, "Stopped. END continues.");
	app_look_at_clients(a);
	if (!a->animation.p)
		app_settle(a);
	buf_free(&out);
	buf_free(&err);
}

void app_end_block(struct app *a)
{
	run_line(a, NULL);
}

/* Does the line stay open for the next command?  Not if a key had asked for this one, and not if the
 * command opened something that wants the keys: a page, a menu. */
static bool stays_open(const struct app *a, enum pane_number focus, bool zoom)
{
	const struct view *v = &a->v;

	return session_asks(a->session)[0] || a->opened ||
	       ((!a->asked || a->awaited_student) && v->overlay == OVERLAY_NONE && !v->menu_line &&
		(v->focus == focus || v->focus == PANE_STAGE) && v->zoom == zoom);
}

void app_execute(struct app *a, const char *line)
{
	enum pane_number focus = a->v.focus;
	bool zoom = a->v.zoom;
	struct buf meant = {0};

	app_end_motion(a);
	a->opened = false;
	a->v.prompt_text = "";
	if (!session_asks(a->session)[0]) /* a manifest needs its indentation */
		line += strspn(line, " ");
	if ((a->v.overlay == OVERLAY_TEXT || a->v.overlay == OVERLAY_HELP) &&
	    command_row_of(bytes_of(line)) != &cmd_find)
		a->v.overlay = OVERLAY_NONE;
	app_put_meant_line(a, line, &meant);
	if (session_asks(a->session)[0] || line[0])
		run_line(a, buf_str(&meant));
	a->v.typing = a->v.typing && stays_open(a, focus, zoom);
	if (!a->animation.p)
		app_settle(a);
	buf_free(&meant);
}

const struct command_row cmd_type = {
    .name = "type",
    KEY_COMMAND,
    .looks = true,
    .usage = "type [text]",
    .summary = "Opens the prompt, with the given text already typed",
    .example = "type goto",
    .arguments = "TEXT",
    .on_screen = do_type,
};

const struct command_row cmd_leave = {
    .name = "leave",
    KEY_COMMAND,
    .looks = true,
    .usage = "leave [always | unused]",
    .summary = "Closes the prompt",
    .description =
	"`leave unused` closes the prompt only if nothing has been typed since it was opened.",
    .example = "leave",
    .arguments = "always|unused",
    .on_screen = do_leave,
};
