/* Bytes of a plain terminal as keys of the editor. */
#include "modes/repl/terminal_private.h"

#include <string.h>
#include <unistd.h>

#include "base/os/signals.h"

enum {
	CTRL_C = 3,
	BELL = 7,
	CTRL_L = 12,
	CTRL_Z = 26,
	ESCAPE = 27,
	ESCAPE_WAIT_MS = 30,
	PASTE_WAIT_MS = 500
};

/* The next byte; -1 if none comes in time (ms < 0: waits), -2 at the end or after a signal that
 * ends the program. */
static int next_byte(struct terminal *t, int ms)
{
	unsigned char c;

	if (t->npending) {
		c = (unsigned char)t->pending[0];
		memmove(t->pending, t->pending + 1, --t->npending);
		return c;
	}
	while (!signals_ending())
		switch (signals_wait(ms)) {
		case NEWS_NONE:
			return -1;
		case NEWS_INPUT:
			return read(STDIN_FILENO, &c, 1) == 1 ? c : -2;
		case NEWS_SIGNAL:
			terminal_draw(t);
		}
	return -2;
}

/* It will be the next byte. */
static void give_back(struct terminal *t, int c)
{
	if (c < 0 || t->npending == sizeof t->pending)
		return;
	memmove(t->pending + 1, t->pending, t->npending++);
	t->pending[0] = (char)c;
}

/* False: it is none, or one of the editor's names for keys (C1 codes). */
static bool read_character(struct terminal *t, int first, wchar_t *c)
{
	char s[4] = {(char)first};
	size_t n = 1, used;
	uint32_t code;
	/* On a slow line the bytes of UTF-8 come one by one. */
	int wait = t->charset.kind == CHARSET_OTHER ? ESCAPE_WAIT_MS : PASTE_WAIT_MS;

	while (!(used = charset_decode(&t->charset, s, n, &code))) {
		int next = next_byte(t, wait);
		if (next < 0) {
			code = n == 1 ? charset_byte(&t->charset, s[0]) : 0;
			used = n;
			break;
		}
		s[n++] = (char)next;
	}
	while (n > used)
		give_back(t, (unsigned char)s[--n]);
	if (!code || (code >= 0x80 && code < 0xa0))
		return false;
	*c = (wchar_t)code;
	return true;
}

/* Bracketed paste: everything up to ESC [ 201 ~.  False: Ctrl-C.  A terminal that forgets the end
 * has 500 ms for each byte. */
static bool collect_paste(struct terminal *t)
{
	static const char end[] = "\033[201~";
	size_t matched = 0;

	t->pasted.n = 0;
	while (matched < sizeof end - 1) {
		int b = next_byte(t, PASTE_WAIT_MS);
		wchar_t w = (wchar_t)b;
		if (b < 0)
			break;
		if (b == CTRL_C)
			return false;
		matched = b == end[matched] ? matched + 1 : b == end[0];
		bool blank = b == '\n' || b == '\r' || b == '\t';
		if (matched || (!blank && (b < 32 || !read_character(t, b, &w))))
			continue;
		if (t->pasted.n <= LINE_PASTE_MAX)
			vec_push(&t->pasted, w);
	}
	return true;
}

static void read_paste(struct terminal *t)
{
	struct buf why = {0};

	if (collect_paste(t) && t->pasted.n && !line_paste(t->line, t->pasted.v, t->pasted.n, &why))
		terminal_refuse(t, buf_str(&why));
	buf_free(&why);
}

/* number: the sequence's last parameter, which for an arrow key is its modifier. */
static bool named_key(struct terminal *t, int number, char final, wchar_t *c)
{
	enum { WITH_ALT = 3, WITH_CTRL = 5 };
	static const struct {
		char final;
		int number;
		enum line_key key;
	} keys[] = {{'A', 0, LINE_UP},	 {'B', 0, LINE_DOWN},	{'C', 0, LINE_RIGHT},
		    {'D', 0, LINE_LEFT}, {'H', 0, LINE_HOME},	{'F', 0, LINE_END},
		    {'~', 1, LINE_HOME}, {'~', 3, LINE_DELETE}, {'~', 4, LINE_END},
		    {'~', 7, LINE_HOME}, {'~', 8, LINE_END}};

	if (final == '~' && number == 200) {
		read_paste(t);
		return false; /* its keys come from line_pasted_key */
	}
	if ((final == 'C' || final == 'D') && (number == WITH_CTRL || number == WITH_ALT)) {
		*c = final == 'D' ? LINE_WORD_LEFT : LINE_WORD_RIGHT;
		return true;
	}
	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		if (keys[i].final == final && (final != '~' || keys[i].number == number)) {
			*c = (wchar_t)keys[i].key;
			return true;
		}
	return false;
}

/* After ESC ] or ESC P: is that a terminal's answer, which ends with BEL or ESC \\ and is passed
 * over? */
static bool was_answer(struct terminal *t, int kind)
{
	int b = next_byte(t, ESCAPE_WAIT_MS);

	if (!line_begins_answer(kind, b)) {
		give_back(t, b);
		return false;
	}
	while (b >= 0 && b != BELL && b != ESCAPE)
		b = next_byte(t, PASTE_WAIT_MS);
	if (b == ESCAPE)
		next_byte(t, ESCAPE_WAIT_MS);
	return true;
}

/* Reads what follows ESC: the rest of a key's sequence, or a character typed with Alt, which the
 * editor gets as it is. */
static bool read_escape(struct terminal *t, wchar_t *c)
{
	int next = next_byte(t, ESCAPE_WAIT_MS), number = 0;

	*c = ESCAPE;
	if ((next == ']' || next == 'P') && was_answer(t, next))
		return false;
	if (next != '[' && next != 'O') {
		give_back(t, next);
		return true;
	}
	int final = next_byte(t, ESCAPE_WAIT_MS);
	while (final >= 0x20 && final < 0x40) {
		number =
		    final >= '0' && final <= '9' && number < 1000 ? number * 10 + final - '0' : 0;
		final = next_byte(t, ESCAPE_WAIT_MS);
	}
	return final >= 0 && named_key(t, number, (char) final, c);
}

void terminal_set_modes(struct terminal *t, bool raw)
{
	static const char paste_on[] = "\033[?2004h", paste_off[] = "\033[?2004l";

	if (t->raw == raw)
		return;
	if (raw)
		signals_set_restore(paste_off, sizeof paste_off - 1, &t->found);
	tcsetattr(STDIN_FILENO, TCSADRAIN, raw ? &t->raw_modes : &t->found);
	if (raw) /* only now, or a quick Ctrl-C at the prompt would be a signal */
		terminal_draw(t);
	buf_puts(&t->row, raw ? paste_on : paste_off);
	terminal_put(t);
	t->raw = raw;
	if (!raw)
		signals_set_restore(NULL, 0, NULL);
}

/* Ctrl-Z: the shell gets its terminal as it was, and we get it back afterwards. */
static void stop_myself(struct terminal *t)
{
	terminal_set_modes(t, false);
	signals_stop();
	terminal_set_modes(t, true);
}

bool terminal_key(struct terminal *t, wchar_t *c)
{
	for (;;) {
		*c = line_pasted_key(t->line);
		if (*c || t->raw)
			terminal_draw(t);
		if (*c)
			return true;
		terminal_set_modes(t, true);
		int b = next_byte(t, -1);
		if (b < 0)
			return false;
		if (b == CTRL_C)
			return *c = LINE_CANCEL, true;
		if (b == CTRL_Z)
			stop_myself(t);
		else if (b == CTRL_L)
			buf_puts(&t->row, "\033[H\033[2J"); /* sent with the redrawn line */
		else if (b == ESCAPE ? read_escape(t, c) : read_character(t, b, c))
			return true;
	}
}
