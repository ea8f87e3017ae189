/* One session with its screen, driven by a page (web.h). */
#include "modes/web/web.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory/collector.h"
#include "base/split.h"
#include "base/text.h"
#include "shell/interpreter/table.h"
#include "tui/screen/menu.h"
#include "tui/screen/picture.h"
#include "tui/screen/plain_words.h"
#include "tui/screen/shell_picture.h"
#include "modes/web/css.h"
#include "session/script/rerun.h"
#include "session/interactive/lesson.h"
#include "tui/app/app.h"
#include "modes/web/parts.h"
#include "modes/commands.h"
#include "modes/web/buttons.h"
#include "session/interactive/demos.h"
#include "tui/panes/parts.h"
#include "tui/screen/legend.h"

enum { BREATH_MS = 16, EVENTS_A_LOOK = 32 };

static struct {
	struct app app;
	struct plain listener;
	struct buf room, answer;
	volatile sig_atomic_t interrupt;
	size_t saved_inputs;
	uint64_t interrupts; /* that have been told of */
	int64_t since_ms;    /* when this moment began */
	unsigned events;     /* in it */
} page;

char *web_room(size_t n)
{
	buf_clear(&page.room);
	buf_reserve(&page.room, n);
	page.room.n = n;
	page.room.p[n] = 0;
	return page.room.p;
}

static const char *answer(void)
{
	return buf_str(&page.answer);
}

/* ---- beginning ---- */

/* The player asks after each event: has this moment been long enough? */
static bool rest(void *arg)
{
	(void)arg;
	return ++page.events % EVENTS_A_LOOK == 0 && app_clock_ms() - page.since_ms >= BREATH_MS;
}

static void begin_moment(void)
{
	page.since_ms = app_clock_ms();
	page.events = 0;
}

static void complete(void *arg, struct bytes line, size_t cursor, size_t *start, struct buf *out)
{
	struct app *a = arg;

	command_complete(player_shell(a->p), line, cursor, start, out);
}

static void attend(struct app *a)
{
	a->p = session_player(a->session);
	player_interrupt_on(a->p, &page.interrupt);
	player_rest_when(a->p, rest, NULL);
}

void web_add_demo(void)
{
	struct bytes text = buf_bytes(&page.room), name;

	if (bytes_split(&text, 0, &name))
		files_page_add_demo(name.p, text);
}

void web_add_solution(void)
{
	struct bytes text = buf_bytes(&page.room), name;

	if (bytes_split(&text, 0, &name))
		files_page_add_solution(name.p, text);
}

int web_begin(int dark)
{
	struct session_options o = {
	    .informer = !page.room.n, .keeps_lessons = true, .draw_shell = shell_picture};
	struct ui_options ui = {.theme = dark ? "dark" : "light", .said = "", .motion = "off"};
	struct line_calls calls = {.complete = complete, .arg = &page.app};
	struct buf err = {0};
	struct app *a = &page.app;
	const char *why;

	collector_add_root(&page, sizeof page);
	commands_register();
	config_init(&o.cfg);
	a->session = session_new(&o, &err);
	a->p = session_player(a->session);
	a->loop.line = line_open(&calls, NULL);
	a->loop.tty = tty_open(NULL, &why);
	buf_clear(&err);
	bool ok = !page.room.n || lesson_open(a->session, buf_bytes(&page.room), &err);
	a->v.page = true;
	app_begin(a, &ui);
	attend(a);
	if (!ok)
		app_notice(a, buf_str(&err));
	plain_begin(&page.listener, a->session);
	buf_free(&err);
	return ok;
}

const char *web_lesson(void)
{
	app_end_motion(&page.app);
	app_stop_clock(&page.app);
	page.saved_inputs = player_end(page.app.p).input;
	buf_clear(&page.answer);
	lesson_write(page.app.p, LESSON_ALL_BRANCHES, &page.answer);
	return answer();
}

/* ---- keys ---- */

/* A key by the name that pages give it; 0: none of ours. */
static uint32_t key_named(const char *name)
{
	static const struct {
		const char *name;
		uint32_t key;
	} keys[] = {{"ArrowUp", K_UP},	   {"ArrowDown", K_DOWN},
		    {"ArrowLeft", K_LEFT}, {"ArrowRight", K_RIGHT},
		    {"Home", K_HOME},	   {"End", K_END},
		    {"PageUp", K_PAGE_UP}, {"PageDown", K_PAGE_DOWN},
		    {"Delete", K_DELETE},  {"Backspace", K_BACKSPACE},
		    {"Escape", K_ESC},	   {"Enter", K_ENTER},
		    {"F1", K_F1},	   {"F2", K_F2},
		    {"F3", K_F3},	   {"F4", K_F4}};
	uint32_t code = 0;

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		if (strcmp(keys[i].name, name) == 0)
			return keys[i].key;
	size_t n = strlen(name);
	return n && (size_t)utf8_decode(name, n, &code) == n ? code : 0;
}

int web_means(void)
{
	uint32_t key = key_named(buf_str(&page.room));

	return key && (!page.app.v.typing || app_key_means(&page.app, key));
}

/* A page has no end that a key could bring. */
static void stay(struct app *a)
{
	if (!a->loop.quit)
		return;
	a->loop.quit = false;
	app_notice(a, "You can close the page: it restores your work when reopened.");
}

static void done(struct app *a)
{
	if (a->p != session_player(a->session))
		attend(a);
	a->loop.head = a->loop.tail; /* characters reach the line through web_line_edit */
	a->panes = PANES_CHANGED;
	stay(a);
}

void web_key(void)
{
	uint32_t key = key_named(buf_str(&page.room));

	begin_moment();
	if (key)
		app_key(&page.app, key);
	done(&page.app);
}

int web_can_close(void)
{
	const struct view *v = &page.app.v;

	return v->overlay != OVERLAY_NONE || v->typing || v->focus != PANE_STAGE;
}

int web_has_answer(void)
{
	const struct exercise *e = player_exercise(page.app.p);

	return e ? e->hints.n > 0 : !web_can_close() && player_next_answer(page.app.p)[0];
}

int web_left_lesson(void)
{
	return player_left_script(page.app.p) || player_submission(page.app.p).is_counterexample;
}

int web_has_next_demo(void)
{
	if (web_in_exercise())
		return player_has_solved(page.app.p) &&
		       menu_next_exercise(page.app.session, player_exercise(page.app.p));
	return !web_can_close() && player_end_text(page.app.p)[0] &&
	       session_next_demo(page.app.session);
}

int web_in_exercise(void)
{
	return player_exercise(page.app.p) != NULL;
}

const char *web_button_command(void)
{
	buf_clear(&page.answer);
	if (!session_asks(page.app.session)[0])
		button_put_command(&page.answer, buf_str(&page.room), player_world(page.app.p));
	return answer();
}

void web_execute(void)
{
	begin_moment();
	page.app.v.overlay = OVERLAY_NONE;
	app_execute(&page.app, buf_str(&page.room));
	done(&page.app);
}

void web_click(int x, int y)
{
	struct app *a = &page.app;
	enum pane_number focus = a->v.focus;

	begin_moment();
	tty_page_point(a->loop.tty, x, y);
	app_key(a, K_CLICK);
	struct scene s = app_scene(a);

	if (scene_is_phone(&s) && a->v.focus != focus && !s.selection.kind)
		a->v.zoom = a->v.focus != PANE_STAGE;
	done(a);
}

void web_wheel(int x, int y, int down)
{
	tty_page_point(page.app.loop.tty, x, y);
	app_key(&page.app, down ? K_WHEEL_DOWN : K_WHEEL_UP);
	done(&page.app);
}

/* ---- the line ---- */

int web_line_column(void)
{
	const struct app *a = &page.app;

	return a->v.typing ? a->canvas.cursor_x - a->v.prompt_cursor : -1;
}

int web_line_row(void)
{
	return page.app.canvas.cursor_y;
}

const char *web_line_text(void)
{
	return line_page_text(page.app.loop.line);
}

void web_line_edit(size_t cursor)
{
	app_end_motion(&page.app);
	line_page_edit(page.app.loop.line, buf_str(&page.room), cursor);
	page.app.opened = false;
}

int web_line_complete(void)
{
	return line_page_complete(page.app.loop.line);
}

const char *web_paste(void)
{
	struct buf why = {0};

	buf_clear(&page.answer);
	if (!session_paste(page.app.session, buf_bytes(&page.room), &page.answer, &why)) {
		buf_clear(&page.answer);
		app_notice(&page.app, buf_str(&why));
	}
	buf_free(&why);
	return answer();
}

void web_notice(void)
{
	app_notice(&page.app, buf_str(&page.room));
}

int web_line_is_secret(void)
{
	return session_asks_secret(page.app.session);
}

void web_line_enter(void)
{
	struct app *a = &page.app;
	struct buf line = {0};

	begin_moment();
	buf_puts(&line, line_page_text(a->loop.line));
	line_set(a->loop.line, "");
	app_execute(a, buf_str(&line));
	buf_free(&line);
	done(a);
}

/* ---- what takes long ---- */

int web_is_busy(void)
{
	return player_is_resting(page.app.p);
}

int web_is_moving(void)
{
	/* Saving ends a stretch of the running clock, so it waits for the next command. */
	bool is_saved =
	    player_clock(page.app.p) && player_at(page.app.p).input == page.saved_inputs;

	return page.app.animation.p || page.app.opening_plays || is_saved;
}

int web_is_playing(void)
{
	return page.app.v.playing;
}

void web_motion(int on)
{
	page.app.motion_option = on ? NULL : "off";
}

void web_stop(void)
{
	if (web_is_busy())
		page.interrupt = 1;
	page.app.v.playing = false;
}

/* WebAssembly's local variables cannot be scanned, so the page collects only where there are none. */
static void collect_between_calls(void)
{
	if (collector_is_due)
		collector_run();
}

int web_go_on(void)
{
	struct app *a = &page.app;
	struct buf how = {0};

	collect_between_calls();
	begin_moment();
	if (!web_is_busy())
		return 0;
	bool is_search = player_submission(a->p).is_running, more = player_go_on(a->p);
	if (is_search && !more) { /* as if it had ended at once */
		a->v.typing = a->v.typing && !player_submission(a->p).result;
		session_sync(a->session, &how);
	}
	if (more && is_search)
		buf_puts(&how, "Searching. ESC stops it.");
	else if (more)
		buf_printf(&how, "Still running: %lld s of cluster time so far. ESC stops it.",
			   (long long)(player_world(a->p)->now_ms / 1000));
	else if (player_interrupts(a->p) != page.interrupts)
		buf_puts(&how, "Stopped.");
	page.interrupts = player_interrupts(a->p);
	app_notice(a, buf_str(&how));
	buf_free(&how);
	a->panes = PANES_CHANGED;
	return more;
}

int web_due(void)
{
	return web_is_busy() ? -1 : app_next_due_ms(&page.app);
}

void web_play(void)
{
	begin_moment();
	app_move_on(&page.app);
	app_play(&page.app);
	done(&page.app);
}

/* ---- what is shown ---- */

const void *web_draw(int columns, int rows)
{
	collect_between_calls();
	tty_page_resize(page.app.loop.tty, columns, rows);
	app_draw(&page.app);
	return page.app.canvas.cells;
}

const char *web_styles(void)
{
	buf_clear(&page.answer);
	css_put_theme(&page.answer, &page.app.theme);
	return answer();
}

const char *web_legend(void)
{
	buf_clear(&page.answer);
	for (int i = 0; i < legend_count; i++)
		buf_printf(&page.answer, "%d\t%s\t%s\n", legend[i].style, legend[i].sign,
			   legend[i].text);
	return answer();
}

/* The system has changed between day and night; a theme of another name was chosen, and stays. */
void web_dark(int dark)
{
	struct app *a = &page.app;

	if (strcmp(a->theme.name, dark ? "light" : "dark") != 0)
		return;
	theme_builtin(&a->theme, dark ? "dark" : "light");
	app_show_theme(a);
}

const char *web_words(void)
{
	buf_clear(&page.answer);
	buf_clear(&page.listener.out);
	if (!web_is_busy() && !web_is_moving())
		plain_news(&page.listener);
	buf_put_bytes(&page.answer, buf_bytes(&page.listener.out));
	if (page.app.v.notice.n)
		buf_printf(&page.answer, "%s\n", buf_str(&page.app.v.notice));
	return answer();
}

/* ---- files ---- */

void web_page(void)
{
	files_page_set(buf_bytes(&page.room));
}

const char *web_file_name(void)
{
	return files_page_name();
}

const char *web_file(void)
{
	return files_page_text().p;
}

size_t web_file_size(void)
{
	return files_page_text().n;
}

void web_file_taken(void)
{
	files_page_next();
}

/* ---- tests ---- */

const char *web_run(int all)
{
	struct run_options o = {
	    .format = "simple", .mode = RUN_VERIFY, .verify_all = all, .picture = screen_picture};
	struct buf err = {0};

	commands_register();
	config_init(&o.cfg);
	buf_clear(&page.answer);
	rerun(&o, "script", buf_bytes(&page.room), &page.answer, NULL, &err);
	buf_put_bytes(&page.answer, buf_bytes(&err));
	buf_free(&err);
	return answer();
}
