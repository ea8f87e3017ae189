/* Keys, clicks and pasted text go through the terminal's event loop, which the page turns by hand. */
#include <string.h>

#include "base/os/monotonic.h"
#include "base/os/signals.h"
#include "base/text.h"
#include "modes/web/parts.h"
#include "modes/web/state.h"
#include "modes/web/web.h"
#include "tui/panes/parts.h"
#include "tui/screen/keys.h"
#include "tui/screen/whatif_table.h"

enum { CTRL_C = 3, CTRL_D = 4 };

static int64_t last_key_ms;

/* ---- the loop ---- */

/* Milliseconds for which a lone letter still waits for a second one, as in app_key_delay_ms. */
static int letter_waits_ms(void)
{
	uint32_t key = 0;

	if (page.app.next_key || tty_page_keys(page.app.loop.tty, &key) != 1)
		return 0;
	int64_t left = last_key_ms + app_key_delay_ms(&page.app, key) - monotonic_ms();
	return left > 0 ? (int)left : 0;
}

static bool has_input(void)
{
	const struct event_loop *l = &page.app.loop;
	uint32_t key;

	return l->head != l->tail || l->prefill[0] || line_page_is_pasting(l->line) ||
	       page.app.next_key || (tty_page_keys(l->tty, &key) && !letter_waits_ms());
}

/* It stops after a new lesson, which the page's script may replace by stored work. */
static void run_loop(void)
{
	struct app *a = &page.app;
	unsigned loads = session_loads(a->session);

	if (player_is_resting(a->p) || letter_waits_ms())
		return;
	page_begin_moment();
	do
		event_loop_poll(&a->loop);
	while (has_input() && !player_is_resting(a->p) && session_loads(a->session) == loads &&
	       !page_moment_is_over());
	if (a->loop.quit)
		app_notice(a, "To quit, close the page.");
	a->loop.quit = false;
}

static void continue_command(struct app *a)
{
	uint64_t interrupts = player_interrupts(a->p);
	bool is_search = player_submission(a->p).is_running;
	scoped(buf) progress = {0};

	page_begin_moment();
	if (!player_go_on(a->p)) {
		app_settle(a);
		if (player_interrupts(a->p) != interrupts)
			buf_puts(&progress, "Stopped.");
		session_sync(a->session, &progress);
	} else if (is_search) {
		buf_puts(&progress, "Searching. ESC stops it.");
	} else {
		buf_printf(&progress, "Still running: %lld s of cluster time so far. ESC stops it.",
			   (long long)(player_world(a->p)->now_ms / 1000));
	}
	app_notice(a, buf_str(&progress));
	a->panes = PANES_CHANGED;
}

int web_is_busy(void)
{
	return player_is_resting(page.app.p) || has_input();
}

int web_due(void)
{
	if (web_is_busy())
		return 0;
	return letter_waits_ms() ? letter_waits_ms() : app_next_due_ms(&page.app);
}

void web_go_on(void)
{
	page_collect_garbage();
	if (player_is_resting(page.app.p))
		continue_command(&page.app);
	else
		run_loop();
}

void web_stop(void)
{
	*signals_interrupt() = player_is_resting(page.app.p);
	line_drop_pasted(page.app.loop.line);
	tty_page_drop_keys(page.app.loop.tty);
	page.app.v.playing = false;
	app_notice(&page.app, "Stopped.");
	while (player_is_resting(page.app.p))
		web_go_on();
}

/* ---- keys ---- */

/* 0: the program has no such key. */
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
		    {"F3", K_F3},	   {"F4", K_F4},
		    {"Tab", K_TAB},	   {"Ctrl-c", CTRL_C},
		    {"Ctrl-d", CTRL_D}};
	uint32_t code = 0;

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		if (strcmp(keys[i].name, name) == 0)
			return keys[i].key;
	size_t n = strlen(name);
	return n && (size_t)utf8_decode(name, n, &code) == n ? code : 0;
}

int web_takes_key(void)
{
	const struct app *a = &page.app;
	uint32_t key = key_named(buf_str(&page.room));

	if (key == CTRL_D)
		return session_asks(a->session)[0] != 0;
	if (!key || !a->v.typing || web_is_busy() || app_key_means(a, key))
		return key != 0;
	return key == K_ENTER || key == K_TAB || key == K_UP || key == K_DOWN || key == CTRL_C;
}

static void add_key(uint32_t key, int x, int y)
{
	last_key_ms = monotonic_ms();
	tty_page_add_key(page.app.loop.tty, key, x, y);
	run_loop();
}

void web_key(void)
{
	uint32_t key = key_named(buf_str(&page.room));

	if (key)
		add_key(key, 0, 0);
}

void web_paste(void)
{
	tty_page_add_paste(page.app.loop.tty, buf_bytes(&page.room));
	run_loop();
}

/* A phone's pane is too small to read unless it is zoomed. */
void web_click(int x, int y)
{
	struct app *a = &page.app;
	enum pane_number focus = a->v.focus;

	add_key(K_CLICK, x, y);
	struct scene s = app_scene(a);

	if (scene_is_phone(&s) && a->v.focus != focus && a->selecting_click.x < 0)
		a->v.zoom = a->v.focus != PANE_STAGE;
}

/* Overlays and whatif's table move line by line, so that a swipe can follow the finger. */
void web_wheel(int x, int y, int down)
{
	const struct app *a = &page.app;

	if (!a->v.typing && web_scrolls())
		add_key(down ? K_DOWN : K_UP, 0, 0);
	else
		add_key(down ? K_WHEEL_DOWN : K_WHEEL_UP, x, y);
}

int web_is_covered(void)
{
	const struct view *v = &page.app.v;

	return v->overlay != OVERLAY_NONE || v->zoom || v->focus == PANE_TRACE ||
	       shown_whatif(page.app.p, v);
}

int web_scrolls(void)
{
	return web_is_covered() || page.app.v.focus != PANE_STAGE;
}

/* ---- the input field ---- */

int web_line_column(void)
{
	const struct app *a = &page.app;

	return a->v.typing ? max_int(a->canvas.cursor_x - a->v.prompt_cursor, 0) : -1;
}

int web_line_row(void)
{
	return page.app.canvas.cursor_y;
}

const char *web_line_text(void)
{
	return line_page_text(page.app.loop.line);
}

size_t web_line_cursor(void)
{
	return line_page_cursor(page.app.loop.line);
}

void web_line_edit(size_t cursor)
{
	app_end_motion(&page.app);
	if (strcmp(web_line_text(), buf_str(&page.room)) != 0)
		page.app.opened = false;
	line_page_edit(page.app.loop.line, buf_str(&page.room), cursor);
}

void web_add_history(void)
{
	line_page_remember(page.app.loop.line, buf_str(&page.room));
}
