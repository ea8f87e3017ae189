/* Functions that change the state of the screen, for keys, commands and the loop (app.h).  None of
 * them calls back. */
#include <stdio.h>
#include <string.h>

#include "base/split.h"
#include "base/text.h"
#include "session/player/forecast.h"
#include "session/player/lessons.h"
#include "session/player/live.h"
#include "tui/app/app.h"
#include "tui/panes/pane.h"
#include "tui/screen/screen.h"

int app_play_interval_ms(const struct app *a)
{
	int ms = reading_time_ms(a->p) +
		 (a->animation.p ? (int)a->animation.frames.list.n * FRAME_MS : 0);

	return a->v.speed >= 0 ? ms >> a->v.speed : ms << -a->v.speed;
}

/* ---- what is said ---- */

static void add_safe_line(struct buf *lines, struct bytes line)
{
	if (lines->n && line.n)
		buf_putc(lines, '\n');
	text_safe(lines, line, false);
}

void app_add_notice(struct app *a, const char *text)
{
	add_safe_line(&a->v.notice, (struct bytes){text, strcspn(text, "\n")});
}

void app_notice(struct app *a, const char *text)
{
	buf_clear(&a->v.notice);
	buf_put_bytes(&a->v.notice, buf_bytes(&a->report));
	app_add_notice(a, text);
}

void app_fail(struct app *a, const char *text)
{
	if (!session_add_to_report(a->session, REPORT_ERROR, text))
		app_notice(a, text);
}

static bool covers_half_screen(const struct app *a, const struct buf *text)
{
	int columns, rows;

	tty_size(a->loop.tty, &columns, &rows);
	return text_rows(&a->canvas, buf_str(text), columns - 4) > rows / 2;
}

void app_show_report(struct app *a)
{
	struct buf text = {0}, below = a->v.notice;
	struct bytes line;

	report_put(&text, session_report(a->session));
	if (covers_half_screen(a, &text))
		app_show_text(a, "messages", buf_bytes(&text));
	else
		for (struct bytes rest = buf_bytes(&text); bytes_split(&rest, '\n', &line);)
			add_safe_line(&a->report, line);
	a->v.notice = (struct buf){0};
	app_notice(a, "");
	for (struct bytes rest = buf_bytes(&below); bytes_split(&rest, '\n', &line);)
		add_safe_line(&a->v.notice, line);
	buf_free(&text);
	buf_free(&below);
}

/* Tabs as blanks up to the next of a terminal's stops. */
static void put_without_tabs(struct buf *out, struct bytes text)
{
	const struct canvas measure = {.ascii = false};

	for (size_t i = 0, line = out->n; i < text.n; i++) {
		if (text.p[i] != '\t') {
			buf_putc(out, text.p[i]);
			line = text.p[i] == '\n' ? out->n : line;
			continue;
		}
		int x = canvas_width(&measure, (struct bytes){out->p + line, out->n - line});
		buf_printf(out, "%*s", 8 - x % 8, "");
	}
}

void app_show_text(struct app *a, const char *title, struct bytes text)
{
	struct buf safe = {0};

	a->v.overlay = OVERLAY_TEXT;
	a->v.over = (struct place){0};
	snprintf(a->v.over_title, sizeof a->v.over_title, "%s", title);
	a->v.over_title[strcspn(a->v.over_title, "\n")] = 0;
	buf_clear(&a->v.over_text);
	text_safe(&safe, text, true);
	put_without_tabs(&a->v.over_text, buf_bytes(&safe));
	buf_free(&safe);
}

/* Text of a script, made safe, in a field of the view. */
static void say(char *out, size_t size, const char *text)
{
	struct buf b = {0};

	text_safe(&b, bytes_of(text), false);
	snprintf(out, size, "%s", buf_str(&b));
	buf_free(&b);
}

void app_say(struct app *a, const char *text)
{
	say(a->v.said, sizeof a->v.said, text);
}

void app_ask(struct app *a, const char *text)
{
	say(a->v.asked, sizeof a->v.asked, text);
}

/* ---- the line ---- */

void app_type(struct app *a, const char *text)
{
	if (!a->loop.line) {
		app_notice(a, "No command line: cannot open a pseudo-terminal.");
		return;
	}
	a->v.typing = a->opened = true;
	a->asked = text[0] && strchr(text, ' ');
	a->v.playing = a->v.playing && a->v.clock_runs;
	a->v.menu_line = 0;
	line_set(a->loop.line, text);
}

void app_leave_line(struct app *a)
{
	a->v.typing = false;
	session_cancel_block(a->session);
	if (a->loop.line)
		line_set(a->loop.line, "");
}

/* ---- layout and theme ---- */

bool app_choose_layout(struct app *a, const char *name)
{
	return name && layout_choose(&a->v, name);
}

void app_show_theme(struct app *a)
{
	tty_set_theme(a->loop.tty, &a->theme);
}

/* ---- time ---- */

bool app_is_unused(const struct app *a)
{
	return player_steps(a->p) == 0 && !player_has_typed(a->p) && !player_exercise(a->p) &&
	       !player_has_left_exercise(a->p);
}

bool app_shows_next_question(const struct app *a)
{
	return player_next_question(a->p)[0] && !player_is_inside_step(a->p) &&
	       (!a->v.quiz || a->v.asks) && !a->v.asked[0];
}

void app_moved(struct app *a)
{
	a->forecast_event = 0;
	a->has_named_lesson = false;
	a->v.welcome = a->v.welcome && app_is_unused(a);
	a->v.reveal = a->v.asks = false;
	selection_keep(&a->v.selected, (struct selection){0});
	a->v.menu_line = 0;
	if (a->v.overlay == OVERLAY_TEXT)
		a->v.overlay = OVERLAY_NONE;
	a->v.place[PANE_CLIENT].top = a->v.place[PANE_CLIENT].selected = 0;
	a->v.said[0] = a->v.asked[0] = a->v.rejected[0] = 0;
	app_notice(a, "");
}

static void update_forecast(struct app *a)
{
	uint64_t event = 1 + player_world(a->p)->events;

	a->v.at_present = !a->v.clients && !a->v.playing && player_can_wait(a->p);
	if (!a->v.at_present || a->forecast_event == event)
		return;
	a->v.next_happening = happening_name(player_forecast(a->p).what);
	a->forecast_event = event;
}

void app_update_view(struct app *a)
{
	if (player_at(a->p).input < a->pictured.input || player_worlds(a->p) != a->pictured.world ||
	    session_loads(a->session) != a->pictured.loads)
		a->v.held = (struct held_rows){0};
	a->pictured.input = player_at(a->p).input;
	a->pictured.world = player_worlds(a->p);
	a->pictured.loads = session_loads(a->session);
	update_forecast(a);
}

static void start(struct app *a, bool (*load)(struct session *, const char *, struct buf *),
		  const char *which)
{
	struct buf err = {0};

	if (load(a->session, which, &err)) {
		a->p = session_player(a->session);
		a->has_left_prompt = false;
		app_moved(a);
	}
	if (err.n)
		app_notice(a, buf_str(&err));
	buf_free(&err);
}

void app_start_demo(struct app *a, const char *which)
{
	start(a, session_load_demo, which);
}

void app_start_in_course(struct app *a, const char *id)
{
	start(a, session_load_in_course, id);
}

void app_start_exercise(struct app *a, const struct exercise *e)
{
	char number[16];

	/* A user's copy may have taken the name of a built-in exercise. */
	snprintf(number, sizeof number, "e%d", e->number);
	start(a, session_load_exercise, e->number ? number : e->name);
}

/* ---- the scene and the focus ---- */

struct scene app_scene(const struct app *a)
{
	struct scene s;
	int columns, rows;

	tty_size(a->loop.tty, &columns, &rows);
	scene_init(&s, a->p, &a->v, a->session);
	s.measure = &a->canvas;
	scene_arrange(&s, columns, rows);
	return s;
}

const struct pane *app_focused(const struct app *a)
{
	return a->v.focus == PANE_STAGE ? NULL : pane_row(a->v.focus);
}

bool app_focus_moves(const struct app *a, enum pane_moves how)
{
	return app_focused(a) && app_focused(a)->moves == how;
}

void app_settle(struct app *a)
{
	if (app_focus_moves(a, MOVES_SELECTION) && !a->v.selected.kind && !a->v.zoom)
		a->v.focus = PANE_STAGE;
	app_follow_exercise(a);
}
