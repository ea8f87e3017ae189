/* The screen of `open` in the event loop: it keeps reading the files while no key comes. */
#include "modes/open/loop.h"

#include "base/os/monotonic.h"
#include "base/os/signals.h"
#include "modes/open/screen/browse.h"
#include "session/interactive/settings.h"
#include "tui/app/event_loop.h"
#include "tui/app/common.h"

enum { CTRL_L = 12, CTRL_Z = 26 };

struct screen {
	struct browser b;
	struct event_loop loop;
	struct canvas canvas;
	struct theme theme;
	bool in_paste; /* no key was pressed since the last line ran */
};

static void look_at_line(struct screen *s)
{
	struct line_view l = line_look(s->loop.line);
	struct buf *text = &s->b.line;

	buf_clear(text);
	ui_put_wide(text, l.prompt, wcslen(l.prompt));
	ui_put_wide(text, l.text, l.cursor);
	s->b.cursor = canvas_width(&s->canvas, buf_bytes(text));
	ui_put_wide(text, l.text + l.cursor, l.length - l.cursor);
	s->b.candidates = l.candidates;
}

static void draw(void *arg)
{
	struct screen *s = arg;
	int columns, rows;

	if (s->b.typing)
		look_at_line(s);
	tty_size(s->loop.tty, &columns, &rows);
	canvas_reset(&s->canvas, columns, rows);
	browser_draw(&s->b, &s->canvas);
	event_loop_show(&s->loop, &s->canvas);
}

static void notice(void *arg, const char *text)
{
	struct screen *s = arg;

	buf_clear(&s->b.notice);
	buf_puts(&s->b.notice, text);
}

/* ---- keys ---- */

static uint32_t wait_for_key(void *arg, int timeout_ms)
{
	enum { PROGRESS_FRAME_MS = 80 };
	struct screen *s = arg;
	int64_t end = monotonic_ms() + (timeout_ms < 0 ? PROGRESS_FRAME_MS : timeout_ms);
	uint32_t key = tty_key(s->loop.tty, s->b.ready ? timeout_ms : 0);

	while (!key && !s->b.ready && monotonic_ms() < end) {
		browser_work(&s->b);
		key = tty_key(s->loop.tty, 0);
	}
	return key;
}

static void browse(struct screen *s, uint32_t key)
{
	int x, y;

	tty_work(s->loop.tty);
	if (key == K_CLICK) {
		tty_mouse_at(s->loop.tty, &x, &y);
		browser_click(&s->b, x, y);
	} else if (!browser_key(&s->b, key) && s->loop.line) {
		s->b.typing = true;
		if (key != ':')
			event_loop_edit(&s->loop, key);
	}
	s->loop.quit = s->b.quit;
}

static void handle_key(void *arg, uint32_t key)
{
	struct screen *s = arg;

	s->in_paste = false;
	if (key & KEY_ALT) { /* ESC, and a key typed fast */
		handle_key(s, K_ESC);
		handle_key(s, key & ~(uint32_t)KEY_ALT);
	} else if (key == CTRL_L) {
		tty_redraw(s->loop.tty);
	} else if (key == CTRL_Z) {
		tty_suspend(s->loop.tty);
	} else if (key == K_PASTE && s->loop.line) {
		event_loop_paste(&s->loop);
	} else if (s->b.typing && key == K_ESC && !line_wants_escape(s->loop.line)) {
		line_set(s->loop.line, "");
		s->b.typing = false;
	} else if (s->b.typing) {
		event_loop_edit(&s->loop, key);
	} else if (key) {
		browse(s, key);
	}
}

/* ---- the line ---- */

static void complete(void *arg, struct bytes line, size_t cursor, size_t *start, struct buf *out)
{
	struct screen *s = arg;

	browser_complete(&s->b, line, cursor, start, out);
}

static void paste_continues(void *arg)
{
	struct screen *s = arg;

	s->b.typing = true;
}

static void handle_line(void *arg, enum line_result result, const char *text)
{
	struct screen *s = arg;

	s->b.typing = false;
	if (result == LINE_TOO_LONG)
		notice(s, text);
	if (result != LINE_READ || !text[0])
		return;
	line_history_add(s->loop.line, text);
	tty_work(s->loop.tty);
	(s->in_paste ? browser_run_more : browser_run)(&s->b, bytes_of(text));
	s->in_paste = true;
	s->loop.quit = s->b.quit;
}

/* ---- start and end ---- */

static void take_settings(struct screen *s, const struct ui_options *o,
			  const struct settings *settings)
{
	const char *mouse = settings_get(settings, "mouse");

	ui_load_theme(&s->theme, o->theme, settings_get(settings, "theme"), &s->b.notice);
	tty_set_theme(s->loop.tty, &s->theme);
	tty_mouse(s->loop.tty, !mouse || strcmp(mouse, "off") != 0);
	canvas_init(&s->canvas, 1, 1, o->ascii || tty_charset(s->loop.tty) != CHARSET_UTF8);
	s->canvas.letters = !o->ascii && tty_charset(s->loop.tty) == CHARSET_UNKNOWN;
}

int open_screen_run(struct inspector *in, const struct ui_options *o)
{
	enum { BEFORE_FIRST_FRAME_MS = 3 }; /* enough for a small file */
	struct screen s = {0};
	static const struct event_ops ops = {
	    .draw = draw,
	    .wait = wait_for_key,
	    .key = handle_key,
	    .paste_continues = paste_continues,
	    .line = handle_line,
	    .notice = notice,
	    .complete = complete,
	};

	struct settings settings = {0};
	struct buf warning = {0};

	settings_load(&settings, &warning);
	bool is_open = event_loop_open(
	    &s.loop, &ops, &s, ui_colors(o->color, o->theme, settings_get(&settings, "theme")));

	if (is_open) {
		browser_init(&s.b, in);
		s.b.interrupt = signals_interrupt();
		buf_put_bytes(&s.b.notice, buf_bytes(&warning));
		take_settings(&s, o, &settings);
	}
	settings_free(&settings);
	buf_free(&warning);
	if (!is_open)
		return -1;
	for (int64_t end = monotonic_ms() + BEFORE_FIRST_FRAME_MS;
	     !s.b.ready && monotonic_ms() < end;)
		browser_work(&s.b);
	int status = event_loop_run(&s.loop);
	canvas_free(&s.canvas);
	browser_free(&s.b);
	return status;
}
