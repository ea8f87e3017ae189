#include "tui/app/event_loop.h"

#include <stdlib.h>
#include <unistd.h>

#include "base/os/message.h"
#include "base/os/monotonic.h"
#include "base/os/signals.h"

/* ---- input for the editor ---- */

/* 0: the editor has no use for the key. */
static wchar_t editor_key(uint32_t key)
{
	static const struct {
		uint32_t key;
		wchar_t code;
	} map[] = {{K_UP, LINE_UP},
		   {K_DOWN, LINE_DOWN},
		   {K_RIGHT, LINE_RIGHT},
		   {K_LEFT, LINE_LEFT},
		   {K_HOME, LINE_HOME},
		   {K_END, LINE_END},
		   {K_DELETE, LINE_DELETE},
		   {K_BACKSPACE, 127},
		   {3, LINE_CANCEL},
		   {K_WORD_LEFT, LINE_WORD_LEFT},
		   {K_WORD_RIGHT, LINE_WORD_RIGHT}};

	for (size_t i = 0; i < sizeof map / sizeof *map; i++)
		if (map[i].key == key)
			return map[i].code;
	return key < KEY_CODE_FIRST ? (wchar_t)key : 0;
}

void event_loop_edit(struct event_loop *l, uint32_t key)
{
	wchar_t c = editor_key(key & ~(uint32_t)KEY_ALT);

	if (key & KEY_ALT)
		l->queue[l->tail++ % EDITOR_QUEUE] = K_ESC;
	if (c)
		l->queue[l->tail++ % EDITOR_QUEUE] = c;
}

bool event_loop_paste(struct event_loop *l)
{
	size_t n;
	const wchar_t *text = tty_pasted(l->tty, &n);
	scoped(buf) why = {0};
	bool ok = line_paste(l->line, text, n, &why);

	if (!ok) {
		tty_beep(l->tty);
		l->ops->notice(l->arg, buf_str(&why));
	}
	return ok;
}

/* 0: no pasted text is left, or Ctrl-C has dropped it. */
static wchar_t next_pasted(struct event_loop *l)
{
	if (!l->line)
		return 0;
	if (*signals_interrupt())
		line_drop_pasted(l->line);
	wchar_t c = line_pasted_key(l->line);
	if (c)
		l->ops->paste_continues(l->arg);
	return c;
}

/* ---- frames and keys ---- */

void event_loop_show(struct event_loop *l, const struct canvas *frame)
{
	tty_show(l->tty, frame);
	l->drawn_ms = monotonic_ms();
}

/* Milliseconds that keys may still come before the next frame; 0: it is due.  Who holds a key down
 * wants to see where it leads, not every frame on the way: the keys that wait get one frame, and
 * none comes sooner than FRAME_MS after the one before.  While more and more keys wait there is one
 * now and then. */
static int frame_waits_ms(const struct event_loop *l)
{
	enum { FRAME_MS = 16, SELDOM_MS = 100 };
	int64_t since = monotonic_ms() - l->drawn_ms;

	return since >= SELDOM_MS ? 0 : since < FRAME_MS ? (int)(FRAME_MS - since) : 1;
}

static bool is_over(const struct event_loop *l)
{
	return l->quit || signals_ending() || tty_is_gone(l->tty);
}

static void handle_key(struct event_loop *l, uint32_t key)
{
	if (l->test_mode && key == K_F12) {
		l->ops->draw(l->arg);
		tty_barrier(l->tty, ++l->barriers);
		key = 0;
	}
	l->ops->key(l->arg, key);
}

/* ---- the editor's callbacks ---- */

static void apply_prefill(struct event_loop *l)
{
	if (l->prefill[0])
		line_set(l->line, l->prefill);
	l->prefill[0] = 0;
}

static int next_character(void *arg, wchar_t *c)
{
	struct event_loop *l = arg;
	bool after_key = true;

	apply_prefill(l);
	if (l->is_polled && l->head == l->tail) {
		*c = next_pasted(l);
		return *c != 0;
	}
	while (l->head == l->tail) {
		if (is_over(l))
			return 0;
		int delay_ms = after_key ? frame_waits_ms(l) : 0;
		if (!delay_ms)
			l->ops->draw(l->arg);
		else if (l->ops->skip_frame)
			l->ops->skip_frame(l->arg);
		*c = next_pasted(l);
		if (*c)
			return 1;
		uint32_t key = l->ops->wait(l->arg, delay_ms ? delay_ms : -1);
		handle_key(l, key);
		apply_prefill(l);
		after_key = key != 0;
	}
	*c = l->queue[l->head++ % EDITOR_QUEUE];
	return 1;
}

static void complete(void *arg, struct bytes line, size_t cursor, size_t *start, struct buf *out)
{
	struct event_loop *l = arg;

	l->ops->complete(l->arg, line, cursor, start, out);
}

static bool pasted(void *arg, struct bytes text, struct buf *out, struct buf *why)
{
	struct event_loop *l = arg;

	return l->ops->pasted(l->arg, text, out, why);
}

static void line_full(void *arg, bool first)
{
	struct event_loop *l = arg;

	tty_beep(l->tty);
	if (first)
		l->ops->notice(l->arg,
			       "Line too long: the limit is 1000 characters. Use source FILE.");
}

/* ---- start and end ---- */

bool event_loop_open(struct event_loop *l, const struct event_ops *ops, void *arg,
		     struct tty_colors colors)
{
	struct line_calls calls = {.key = next_character,
				   .complete = complete,
				   .full = line_full,
				   .pasted = ops->pasted ? pasted : NULL,
				   .arg = l};
	const char *test = getenv("ETCDSCOPE_TEST"), *why = "";
	struct termios modes;

	*l = (struct event_loop){
	    .ops = ops, .arg = arg, .test_mode = test && strcmp(test, "1") == 0};
	/* libedit and curses share terminfo's current terminal, so curses must set it last. */
	l->line = line_open(&calls, tcgetattr(STDIN_FILENO, &modes) == 0 ? &modes : NULL);
	l->tty = tty_open(colors, &why);
	if (!l->tty) {
		line_close(l->line);
		message_printf("cannot start the screen: %s; using plain mode", why);
	}
	return l->tty != NULL;
}

int event_loop_run(struct event_loop *l)
{
	scoped(buf) text = {0};
	wchar_t ignored;

	while (!l->line && next_character(l, &ignored))
		;
	while (!is_over(l)) {
		enum line_result result = line_read(l->line, &text);
		if (!is_over(l))
			l->ops->line(l->arg, result, buf_str(&text));
	}
	/* A hangup may be noticed before its signal arrives. */
	int signal_number = signals_ending() ? signals_ending() : tty_is_gone(l->tty) ? SIGHUP : 0;
	tty_close(l->tty);
	line_close(l->line);
	return signal_number ? 128 + signal_number : 0;
}

void event_loop_poll(struct event_loop *l)
{
	scoped(buf) text = {0};

	l->is_polled = true;
	enum line_result result = line_read(l->line, &text);

	l->ops->skip_frame(l->arg);
	if (result == LINE_PENDING)
		handle_key(l, l->ops->wait(l->arg, 0));
	else
		l->ops->line(l->arg, result, buf_str(&text));
}
