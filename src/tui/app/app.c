/* The simulator's screen: what it draws, and what it does in the event loop (event_loop.h). */
#include "tui/app/app.h"

#include <inttypes.h>
#include <errno.h>
#include <locale.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/os/message.h"
#include "base/os/monotonic.h"
#include "base/split.h"
#include "base/text.h"
#include "shell/interpreter/table.h"
#include "tui/screen/export.h"
#include "base/os/signals.h"
#include "session/player/long_runs.h"
#include "session/player/whatif.h"
#include "tui/app/common.h"
#include "tui/model/observation.h"
#include "tui/screen/free_play_claims.h"
#include "tui/screen/screen.h"

/* ---- drawing ---- */

/* A password. */
static void put_stars(struct buf *out, size_t n)
{
	while (n--)
		buf_putc(out, '*');
}

/* The line under edit as the view has it: text, cursor, question, hint, candidates. */
static void look_at_line(struct app *a)
{
	struct line_view l = line_look(a->loop.line);
	struct buf before = {0};

	buf_clear(&a->prompt);
	buf_clear(&a->hint);
	if (session_asks_secret(a->session)) {
		put_stars(&a->prompt, l.length);
		put_stars(&before, l.cursor);
	} else {
		ui_put_wide(&a->prompt, l.text, l.length);
		ui_put_wide(&before, l.text, l.cursor);
	}
	a->v.prompt_text = buf_str(&a->prompt);
	a->v.prompt_cursor = canvas_width(&a->canvas, buf_bytes(&before));
	a->v.candidates = l.candidates;
	a->v.prompt = l.prompt[0] ? a->question : session_asks(a->session);
	if (l.prompt[0])
		snprintf(a->question, sizeof a->question, "%ls", l.prompt);
	else if (!a->v.prompt[0] && l.length && l.cursor == l.length)
		command_hint(buf_bytes(&a->prompt), &a->hint);
	a->v.hint = buf_str(&a->hint);
	buf_free(&before);
}

/* The demo that the start screen or the choice of demos shows. */
static void run_example(struct app *a)
{
	const struct demo *demos;
	bool first = !a->v.example;

	a->v.welcome = a->v.welcome && app_is_unused(a);
	if (a->v.overlay == OVERLAY_MENU) {
		a->v.example = &a->example;
		if (a->v.over.selected < session_menu(a->session, &demos) &&
		    !demos[a->v.over.selected].exercise)
			example_run(&a->example, &demos[a->v.over.selected]);
	} else if (a->v.welcome) {
		a->v.example = &a->example;
		if (example_load_opening(&a->example))
			app_play_opening(a, first);
	}
}

static void render(struct app *a)
{
	struct scene s;
	int columns, rows;

	app_look_at_clients(a);
	run_example(a);

	tty_size(a->loop.tty, &columns, &rows);
	canvas_reset(&a->canvas, columns, rows);
	if (a->animation.p &&
	    (columns != a->animation.moving.columns || rows != a->animation.moving.layout.rows))
		app_end_motion(a);
	if (a->animation.p) {
		animation_draw(&a->animation, a->p, a->session, &a->canvas);
		return;
	}
	app_update_view(a);
	scene_init(&s, a->p, &a->v, a->session);
	scene_draw(&s, &a->canvas);
	hold_rows(&a->v.held, &s);
}

/* Typing changes the line, and no pane: these are drawn once and kept meanwhile. */
static void render_line(struct app *a)
{
	struct scene s;
	int columns, rows;

	tty_size(a->loop.tty, &columns, &rows);
	scene_init(&s, a->p, &a->v, a->session);
	if (a->panes != PANES_KEPT || columns != a->stage.columns || rows != a->stage.rows) {
		canvas_reset(&a->stage, columns, rows);
		scene_draw_stage(&s, &a->stage);
		a->stage_layout = s.l;
		a->panes = PANES_KEPT;
	}
	canvas_copy(&a->canvas, &a->stage);
	s.l = a->stage_layout;
	scene_draw_line(&s, &a->canvas);
}

void app_draw(struct app *a)
{
	if (a->loop.line)
		look_at_line(a);
	if (a->panes == PANES_CHANGED || a->animation.p) {
		render(a);
		a->panes = PANES_SHOWN;
	} else {
		render_line(a);
	}
	event_loop_show(&a->loop, &a->canvas);
}

static void draw(void *arg)
{
	app_draw(arg);
}

static void notice(void *arg, const char *text)
{
	app_notice(arg, text);
}

/* What a key means depends on the line under edit, even if no frame has shown it. */
static void look(void *arg)
{
	struct app *a = arg;

	if (a->loop.line)
		look_at_line(a);
}

/* Exports the screen as it was before the export was asked for: without the command line, and without a
 * line that was rejected. */
static bool export_screen(void *arg, const struct export_request *request, struct buf *out)
{
	struct app *a = arg;

	if (observation_of(player_world(a->p))) /* a page of output may hold a Secret */
		a->v.overlay = OVERLAY_NONE;
	buf_clear(&a->v.notice);
	run_example(a);
	struct view v = a->v;
	v.typing = false;
	v.prompt_text = "";
	v.notice = (struct buf){0};
	v.rejected[0] = 0;
	return export_view(&(struct export_source){a->p, &v, a->session, &a->theme, &a->canvas},
			   request, out);
}

/* The panes need a script that is completely loaded. */
static void draw_set_up_progress(struct app *a)
{
	int columns, rows;

	tty_size(a->loop.tty, &columns, &rows);
	canvas_reset(&a->canvas, columns, rows);
	canvas_printf(&a->canvas, 1, rows / 2, STYLE_NORMAL,
		      "Running the set-up: cluster time %" PRId64 " s. Ctrl-C stops it.",
		      player_world(a->p)->now_ms / 1000);
	event_loop_show(&a->loop, &a->canvas);
	a->panes = PANES_CHANGED;
}

void ui_draw_during_command(struct app *a, const char *notice)
{
	bool was_typing = a->v.typing, was_playing = a->v.playing;
	struct buf earlier = a->v.notice;

	a->v.playing = true;
	a->v.typing = a->v.welcome = false;
	a->v.notice = (struct buf){0};
	app_notice(a, notice);
	a->panes = PANES_CHANGED;
	app_draw(a);
	a->panes = PANES_CHANGED;
	buf_free(&a->v.notice);
	a->v.notice = earlier;
	a->v.playing = was_playing;
	a->v.typing = was_typing;
}

/* A command or jump that takes longer than a moment shows where it is, ten times a second. */
static void show_the_way(void *arg, bool first)
{
	struct app *a = arg;

	if (first)
		a->loop.drawn_ms = monotonic_ms();
	if (monotonic_ms() - a->loop.drawn_ms < 100)
		return;
	if (a->v.moving) /* the player is on its way to a frame */
		return;
	if (player_is_in_set_up(a->p)) {
		draw_set_up_progress(a);
		return;
	}
	ui_draw_during_command(a, player_submission(a->p).is_running
				      ? "Searching. Ctrl-C stops."
				      : "Seeking. Ctrl-C stops here.");
	buf_clear(&a->v.notice);
}

static void show_whatif_work(void *arg, bool first)
{
	struct app *a = arg;

	if (first)
		a->loop.drawn_ms = monotonic_ms();
	if (monotonic_ms() - a->loop.drawn_ms >= 100)
		ui_draw_during_command(a, "Trying every fault. Ctrl-C stops.");
}

/* ---- keys ---- */

/* The next step, if the script plays by itself and it is due. */
static void app_play(struct app *a)
{
	if (!a->v.playing) {
		app_stop_clock(a);
		a->v.clock_runs = false;
	}
	if (a->v.clients || !a->v.playing || a->animation.p || monotonic_ms() < a->due_ms ||
	    app_run_clock(a))
		return;
	tty_work(a->loop.tty);
	a->panes = PANES_CHANGED;
	if (!app_play_step(a))
		a->v.playing = false;
	a->due_ms = monotonic_ms() + app_play_interval_ms(a);
}

static void paste_continues(void *arg)
{
	struct app *a = arg;

	a->v.typing = true;
	a->asked = false;
}

static uint32_t read_key(struct app *a, int ms)
{
	uint32_t key = a->next_key;

	a->next_key = 0;
	if (key)
		return key;
	return a->opening ? app_key_while_opening(a, ms, app_draw) : app_wait_for_key(a, ms);
}

static uint32_t wait_for_key(void *arg, int timeout_ms)
{
	struct app *a = arg;
	uint32_t key = read_key(a, timeout_ms < 0 ? app_next_due_ms(a) : timeout_ms);
	int delay_ms = app_key_delay_ms(a, key);
	uint32_t second = delay_ms ? app_wait_for_key(a, delay_ms) : 0;

	if (second && app_begin_word(a, key, second))
		return 0;
	a->next_key = second;
	return key;
}

/* Play and motion move the player without a command. */
static void sync_session(struct app *a)
{
	struct buf warnings = {0};

	session_sync(a->session, &warnings);
	app_add_notice(a, buf_str(&warnings));
	buf_free(&warnings);
}

static void handle_key(void *arg, uint32_t key)
{
	struct app *a = arg;

	if (key)
		app_key(a, key);
	if (player_is_resting(a->p)) /* the web page continues the command later */
		return;
	app_move_on(a);
	app_play(a);
	if (a->animation.p)
		return;
	app_settle(a);
	sync_session(a);
}

static void complete(void *arg, struct bytes line, size_t cursor, size_t *start, struct buf *out)
{
	struct app *a = arg;

	command_complete(player_shell(a->p), line, cursor, start, out);
}

/* ---- lines ---- */

/* Ctrl-C stops the command and the lines that were pasted behind it. */
static void execute(struct app *a, const char *line)
{
	uint64_t before = player_interrupts(a->p);

	tty_work(a->loop.tty);
	a->panes = PANES_CHANGED;
	app_execute(a, line);
	if (session_paste_has_exited(a->session))
		line_drop_pasted(a->loop.line);
	if (player_interrupts(a->p) != before) {
		line_drop_pasted(a->loop.line);
		if (!session_told_of_interrupt(a->session))
			app_notice(a, "Stopped.");
	}
}

static void end_of_input(struct app *a)
{
	if (session_asks(a->session)[0])
		app_end_block(a);
	else
		a->loop.quit = true;
}

static void handle_line(void *arg, enum line_result result, const char *text)
{
	struct app *a = arg;

	if (result == LINE_READ) {
		if (!session_asks_secret(a->session))
			line_history_add(a->loop.line, text);
		execute(a, text);
	} else if (result == LINE_ENDED) {
		end_of_input(a);
	} else {
		const char *cleared =
		    a->v.page ? "The line is cleared. ESC leaves the prompt."
			      : "The line is cleared. quit or Ctrl-D exits; ESC leaves the prompt.";

		app_notice(a, result == LINE_TOO_LONG ? text : cleared);
		session_cancel_block(a->session);
	}
}

/* ---- start and end ---- */

static void choose_theme(struct app *a, const char *name)
{
	struct buf err = {0};

	if (!ui_load_theme(&a->theme, name, session_setting(a->session, "theme"), &err))
		app_notice(a, buf_str(&err));
	app_show_theme(a);
	buf_free(&err);
}

static void init_view(struct app *a)
{
	for (int i = 0; i < PANE_COUNT; i++)
		a->v.place[i].follow = true;
	a->v.welcome = app_is_unused(a) && !session_was_restored(a->session);
	a->v.prompt_text = "";
	a->v.live = true;
	a->v.trace = TRACE_PANE_LADDER;
}

/* The session's notice says what was restored.  It must not replace a demo's narration. */
static void show_start_messages(struct app *a, const char *lines)
{
	for (struct bytes rest = bytes_of(lines), line; bytes_split(&rest, '\n', &line);)
		app_add_notice(a, line.p);
	if (player_is_lesson(a->p))
		app_add_notice(a, session_notice(a->session));
	else if (!a->v.welcome)
		app_say(a, session_notice(a->session));
}

static void begin(struct app *a, const struct ui_options *o)
{
	const char *mouse = session_setting(a->session, "mouse");

	a->ascii = o->ascii || tty_charset(a->loop.tty) != CHARSET_UTF8;
	a->motion_option = o->motion;
	canvas_init(&a->canvas, 1, 1, a->ascii);
	canvas_init(&a->stage, 1, 1, a->ascii);
	/* Where the locale says nothing the frame is plain, and letters are as they were typed. */
	a->canvas.letters = a->stage.letters =
	    !o->ascii && tty_charset(a->loop.tty) == CHARSET_UNKNOWN;
	choose_theme(a, o->theme);
	init_view(a);
	show_start_messages(a, o->said);
	app_choose_layout(a, session_setting(a->session, "layout"));
	a->mouse = !mouse || strcmp(mouse, "off") != 0;
	tty_mouse(a->loop.tty, a->mouse);
	session_on_export(a->session, export_screen, a);
	session_set_screen(a->session, a);
	app_settle(a);
}

static void end(struct app *a)
{
	if (a->animation.p || player_clock(a->p)) {
		app_end_motion(a);
		app_stop_clock(a);
		sync_session(a);
	}
	player_interrupt_on(a->p, NULL);
	player_on_the_way(a->p, NULL, NULL);
	player_show_whatif(a->p, NULL, NULL);
	session_on_export(a->session, screen_export, a->p);
	canvas_free(&a->canvas);
	canvas_free(&a->stage);
	example_free(&a->example);
	buf_free(&a->prompt);
	buf_free(&a->hint);
	buf_free(&a->report);
	buf_free(&a->v.notice);
	buf_free(&a->v.over_text);
	buf_free(&a->v.selected.key);
	buf_free(&a->letters.selected.key);
}

static bool pasted(void *arg, struct bytes text, struct buf *out, struct buf *why)
{
	struct app *a = arg;

	return session_paste(a->session, text, out, why);
}

/* The plain form reads no script on the side. */
static int finish_opening(const struct ui_options *o)
{
	enum opening_state state = o->opening ? OPENING_GOES_ON : OPENING_DONE;

	while (state == OPENING_GOES_ON)
		state = opening_go_on(o->opening, o->mistake);
	if (state == OPENING_FAILED)
		return 0;
	if (o->opening)
		buf_clear(o->mistake);
	return UI_NO_SCREEN;
}

bool app_open(struct app *a, const struct ui_options *o)
{
	static const struct event_ops ops = {
	    .draw = draw,
	    .skip_frame = look,
	    .wait = wait_for_key,
	    .key = handle_key,
	    .paste_continues = paste_continues,
	    .line = handle_line,
	    .notice = notice,
	    .complete = complete,
	    .pasted = pasted,
	};

	struct tty_colors colors =
	    ui_colors(o->color, o->theme, session_setting(a->session, "theme"));

	if (!event_loop_open(&a->loop, &ops, a, colors))
		return false;
	begin(a, o);
	player_interrupt_on(a->p, signals_interrupt());
	return true;
}

/* The screen has closed before it could show the report. */
static void print_report(const struct app *a)
{
	struct buf text = {0};

	report_put(&text, session_report(a->session));
	if (text.n)
		message_put((struct bytes){text.p, text.n - 1});
	buf_free(&text);
}

int ui_run(struct session *s, const struct ui_options *o)
{
	struct app a = {.session = s, .p = session_player(s)};

	if (!app_open(&a, o))
		return finish_opening(o);
	if (a.loop.line && !o->no_history_file)
		ui_load_history(a.loop.line);
	player_on_the_way(a.p, show_the_way, &a);
	player_show_whatif(a.p, show_whatif_work, &a);
	if (o->screen)
		*o->screen = &a;
	a.opening = o->opening;
	a.mistake = o->mistake;
	a.v.more_steps = o->opening != NULL;
	int status = event_loop_run(&a.loop);
	if (a.has_quit_in_line)
		print_report(&a);
	end(&a);
	return status;
}
