/* The page's buttons: when each is shown, and what it does. */
#include <string.h>

#include "modes/web/parts.h"
#include "modes/web/state.h"
#include "modes/web/web.h"
#include "session/attempt/rows.h"
#include "session/interactive/course.h"
#include "session/player/whatif.h"
#include "tui/screen/keys.h"
#include "tui/screen/menu.h"
#include "tui/screen/screen.h"
#include "tui/screen/whatif_table.h"

/* ---- when they are shown ---- */

/* The table of whatif, with no overlay above it. */
static bool shows_table(const struct app *a)
{
	return shown_whatif(a->p, &a->v) && a->v.overlay == OVERLAY_NONE;
}

static bool shows_table_of_step(const struct app *a)
{
	return shows_table(a) && player_whatif_is_step(a->p);
}

/* Closing the prompt erases its text, which must not be an answer.  Next fills in "submit ". */
static bool can_leave_prompt(const struct app *a)
{
	const char *typed = a->v.typing ? line_page_text(a->loop.line) : "";

	return !player_exercise(a->p) || !typed[0] || strcmp(typed, "submit ") == 0;
}

static bool can_close(const struct app *a)
{
	return a->v.typing ? a->v.overlay != OVERLAY_NONE || can_leave_prompt(a) : web_scrolls();
}

static bool has_left_lesson(const struct app *a)
{
	return player_left_script(a->p) || player_missing_steps(a->p) ||
	       player_replays_whatif_run(a->p) || player_submission(a->p).is_counterexample;
}

static bool has_failed_prediction(const struct app *a)
{
	const struct attempt *attempt = player_attempt(a->p);

	return attempt->exercise && attempt->exercise->kind == EXERCISE_PREDICT &&
	       attempt->state != ATTEMPT_OPEN && attempt->state != ATTEMPT_SOLVED;
}

static bool has_next_lesson(const struct app *a)
{
	const struct exercise *e = player_exercise(a->p);

	if (e)
		return (player_has_solved(a->p) || has_failed_prediction(a)) &&
		       (session_next_demo(a->session) || menu_next_exercise(a->session, e));
	return a->v.overlay == OVERLAY_NONE && player_end_text(a->p)[0] &&
	       session_next_demo(a->session);
}

static bool has_answer(const struct app *a)
{
	const struct exercise *e = player_exercise(a->p);

	if (e)
		return e->hints.n > 0;
	return (!web_scrolls() || shows_table_of_step(a)) && player_next_answer(a->p)[0];
}

static bool can_show_answer(const struct app *a)
{
	return player_exercise(a->p) || app_shows_next_question(a);
}

static bool needs_submit(const struct app *a)
{
	const struct exercise *e = player_exercise(a->p);

	return e && (e->kind == EXERCISE_SAFE || e->kind == EXERCISE_PREDICT);
}

static bool can_submit(const struct app *a)
{
	const struct attempt *attempt = player_attempt(a->p);
	bool is_prediction = attempt->exercise && attempt->exercise->kind == EXERCISE_PREDICT;

	return needs_submit(a) && (!is_prediction || attempt->state == ATTEMPT_OPEN);
}

/* ---- commands for the cluster ---- */

/* 0: no member is in that condition. */
static unsigned first_member(const struct world *w, enum member_condition condition)
{
	for (unsigned i = 1; i <= w->nmembers; i++)
		if (world_member(w, i)->condition == condition)
			return i;
	return 0;
}

static void put_fault(struct buf *out, const char *name, const struct world *w)
{
	unsigned member = 0;

	if (strcmp(name, "restart") == 0)
		member = first_member(w, MEMBER_DOWN);
	else
		member = world_leader(w) ? world_leader(w) : first_member(w, MEMBER_UP);
	if (member && !w->sole_endpoint)
		buf_printf(out, "%s S%u", name, member);
}

/* Appends nothing if no member suits the command. */
static void put_cluster_command(struct buf *out, const char *name, const struct world *w)
{
	if (strcmp(name, "compact") == 0)
		buf_printf(out, "compact %lld",
			   (long long)world_member(w, world_counters_member(w))->store.current_rev);
	else if (strcmp(name, "wait") == 0)
		buf_puts(out, "wait 3");
	else if (strcmp(name, "heal") == 0)
		buf_puts(out, "heal");
	else
		put_fault(out, name, w);
}

/* ---- the table: any other name is that of a command for the cluster ---- */

static const struct button {
	const char *name, *label, *label_in_exercise, *command;
	uint32_t scroll_key; /* replaces the command in an overlay and in whatif's table */
	bool (*is_shown)(const struct app *a);	 /* NULL: always */
	bool (*is_enabled)(const struct app *a); /* NULL: always */
} buttons[] = {
    {.name = "back", .label = "Back", .command = "previous", .scroll_key = K_LEFT},
    {.name = "next", .label = "Next", .command = "next", .scroll_key = K_RIGHT},
    {.name = "event", .label = "Event", .command = "next event", .scroll_key = K_DOWN},
    {.name = "play", .label = "Play", .command = "play toggle"},
    {.name = "type", .label = "Type", .command = "type"},
    {.name = "menu",
     .label = "Demos",
     .label_in_exercise = "Exercises",
     .command = "demos",
     .is_enabled = can_leave_prompt},
    {.name = "to-lesson",
     .label = "To demo",
     .label_in_exercise = "To program",
     .command = "lesson",
     .is_shown = has_left_lesson,
     .is_enabled = can_leave_prompt},
    {.name = "next-lesson",
     .label = "Next lesson",
     .command = "demos next",
     .is_shown = has_next_lesson},
    {.name = "answer",
     .label = "Answer",
     .label_in_exercise = "Hint",
     .command = "reveal",
     .is_shown = has_answer,
     .is_enabled = can_show_answer},
    {.name = "help", .label = "Help", .command = "keys", .is_enabled = can_leave_prompt},
    {.name = "close", .label = "Close", .command = "stage", .is_enabled = can_close},
    {.name = "submit", .label = "Submit", .command = "submit", .is_shown = can_submit},
    {.name = "rewind",
     .label = "Start again",
     .command = "rewind",
     .is_shown = has_failed_prediction},
    {.name = "hand-in", .label = "Hand in", .command = "save --solutions"},
};

static const struct button *button_named(const char *name)
{
	for (size_t i = 0; i < sizeof buttons / sizeof *buttons; i++)
		if (strcmp(buttons[i].name, name) == 0)
			return &buttons[i];
	return NULL;
}

static const char *label_of(const struct button *b, const struct app *a)
{
	if (a->v.playing && strcmp(b->name, "play") == 0)
		return "Pause";
	if (player_replays_whatif_run(a->p) && strcmp(b->name, "to-lesson") == 0)
		return "Leave run";
	if (player_left_whatif_run(a->p) && strcmp(b->name, "to-lesson") == 0)
		return "To run";
	return b->label_in_exercise && player_exercise(a->p) ? b->label_in_exercise : b->label;
}

const char *web_button(void)
{
	const struct app *a = &page.app;
	const char *name = buf_str(&page.room);
	const struct button *b = button_named(name);

	buf_clear(&page.answer);
	if (b && (!b->is_shown || b->is_shown(a))) {
		buf_printf(&page.answer, "%s\t%s", label_of(b, a),
			   !b->is_enabled || b->is_enabled(a) ? b->command : "");
	} else if (!b && !needs_submit(a)) {
		buf_printf(&page.answer, "%s\t", name);
		if (!session_asks(a->session)[0])
			put_cluster_command(&page.answer, name, player_world(a->p));
	}
	return buf_str(&page.answer);
}

/* ---- pressing them ---- */

/* ESC closes one at a time: the prompt, an overlay, a menu, the zoom, the focus, whatif's table.  The
 * table stays if something was above it. */
static void close_all(struct app *a)
{
	enum { LAYERS = 6 };

	for (int i = 0; i < LAYERS && can_close(a); i++) {
		app_key(a, K_ESC);
		if (shows_table(a) && !a->v.typing)
			return;
	}
}

/* Runs the text in place of the prompt's, as ENTER would. */
static void enter_line(struct app *a, const char *prefix, const char *typed)
{
	scoped(buf) text = {0};

	buf_printf(&text, "%s%s", prefix, typed);
	line_set(a->loop.line, "");
	a->loop.ops->line(a->loop.arg, LINE_READ, buf_str(&text));
}

static bool begins_with_submit(const char *typed)
{
	return command_row_of(bytes_of(typed)) == &cmd_submit;
}

static void submit_answer(struct app *a, const char *typed)
{
	if (typed[0])
		enter_line(a, begins_with_submit(typed) ? "" : "submit ", typed);
	else
		app_type(a, "submit ");
}

/* Returns true if the line has changed the program, and none of its commands was rejected. */
static bool enter_program_line(struct app *a, const char *typed)
{
	size_t typed_before = player_typed(a->p);

	enter_line(a, "", typed);
	return player_typed(a->p) > typed_before && !session_report(a->session)->errors.n &&
	       attempt_takes_program(player_attempt(a->p));
}

/* `submit` is pasted, so that it waits for a line that is still running. */
static void submit_program(struct app *a, const char *typed)
{
	bool has_line = typed[strspn(typed, " \t")] || session_asks(a->session)[0];

	if (!has_line || enter_program_line(a, typed))
		tty_page_add_paste(a->loop.tty, BYTES("submit\n"));
}

static void submit(struct app *a)
{
	if (player_exercise(a->p)->kind == EXERCISE_PREDICT)
		submit_answer(a, line_page_text(a->loop.line));
	else
		submit_program(a, line_page_text(a->loop.line));
}

static void run_cluster_command(struct app *a, const char *name)
{
	scoped(buf) command = {0};

	put_cluster_command(&command, name, player_world(a->p));
	a->v.overlay = OVERLAY_NONE;
	app_execute(a, buf_str(&command));
}

/* A text that fits needs no scrolling.  In a table, Next continues as SPACE does if a step or a lesson of the course follows.  Back leaves
 * a lesson's table, except on a phone, which needs it for the hidden columns. */
static bool scrolls(const struct button *b, const struct app *a)
{
	if (!b->scroll_key || a->v.typing)
		return false;
	struct scene s = app_scene(a);

	if (a->v.overlay != OVERLAY_NONE)
		return !overlay_is_whole(&s, &a->canvas);
	bool has_next =
	    player_step_number(a->p) < player_steps(a->p) || session_is_at_lesson_end(a->session);
	bool goes_on = b->scroll_key == K_RIGHT && has_next;
	bool goes_back = b->scroll_key == K_LEFT && shows_table_of_step(a) && !scene_is_phone(&s);

	return a->v.focus == PANE_STAGE && web_scrolls() && !goes_on && !goes_back;
}

void web_press(void)
{
	struct app *a = &page.app;
	const char *name = buf_str(&page.room);
	const struct button *b = button_named(name);

	page_begin_moment();
	app_end_motion(a);
	buf_clear(&a->report);
	buf_clear(&a->v.notice);
	if (!b)
		run_cluster_command(a, name);
	else if (scrolls(b, a))
		app_key(a, b->scroll_key);
	else if (strcmp(name, "close") == 0)
		close_all(a);
	else if (strcmp(name, "submit") == 0)
		submit(a);
	else
		app_run_binding(a, b->command);
	a->panes = PANES_CHANGED;
	if (!player_is_resting(a->p))
		web_go_on();
}
