/* Keys, characters, pasted text and the mouse, as ncurses hands them over.
 *
 * Characters are put together here: ncurses' own get_wch() loses bytes that come late, and a
 * hundred more after one that belongs to no character.
 */
#include <string.h>
#include <unistd.h>

#include "base/os/signals.h"
#include "tui/editor/line.h"
#include "tui/terminal/curses_private.h"

enum { CTRL_C = 3, CTRL_Z = 26, ESCAPE = 27 };

/* How long the rest is waited for: of a key, of pasted text. */
enum { KEY_WAIT_MS = 20, PASTE_WAIT_MS = 500 };

/* ---- what is read ---- */

/* A byte, or above 255 a key; ERR: nothing came in time. */
static int next_code(int wait_ms)
{
	timeout(wait_ms);
	return getch();
}

static bool is_byte(int code)
{
	return code >= 0 && code <= 0xff;
}

/* Adds a byte to the character under way.  True: *c is whole, or 0 for bytes that are none.  Other
 * character sets than UTF-8 have a letter a byte, so there the next byte, if any, is there at once.
 */
static bool add_byte(struct tty *t, int code, wchar_t *c)
{
	uint32_t character = 0;

	t->partial[t->npartial++] = (char)code;
	size_t used = charset_decode(&t->charset, t->partial, t->npartial, &character);
	if (!used && t->charset.kind == CHARSET_OTHER && t->npartial == 1) {
		int next = next_code(KEY_WAIT_MS);
		if (next != ERR)
			ungetch(next);
		else
			character = charset_byte(&t->charset, t->partial[0]), used = 1;
	}
	if (!used)
		return false;
	while (t->npartial > used) /* they begin the next one */
		ungetch((unsigned char)t->partial[--t->npartial]);
	t->npartial = 0;
	*c = (wchar_t)character;
	return true;
}

/* Something else came: what is there of a character may be a letter by itself. */
static wchar_t end_character(struct tty *t)
{
	uint32_t c = t->npartial == 1 ? charset_byte(&t->charset, t->partial[0]) : 0;

	t->npartial = 0;
	return (wchar_t)c;
}

/* ---- pasted text ---- */

/* Everything up to the end of the paste, which a terminal may forget: then the text ends when
 * nothing more comes. */
static void read_paste(struct tty *t)
{
	int code;
	wchar_t c;

	t->pasted.n = 0;
	while ((code = next_code(PASTE_WAIT_MS)) != ERR && code != CODE_PASTE_END) {
		if (code == CTRL_C) {
			t->pasted.n = 0;
			break;
		}
		if (is_byte(code) && add_byte(t, code, &c) && c && t->pasted.n <= LINE_PASTE_MAX)
			vec_push(&t->pasted, c);
	}
	if (t->npartial && (c = end_character(t)))
		vec_push(&t->pasted, c);
}

const wchar_t *tty_pasted(const struct tty *t, size_t *n)
{
	*n = t->pasted.n;
	return t->pasted.n ? t->pasted.v : L"";
}

static uint32_t special_key(int c)
{
	static const struct {
		int curses;
		uint32_t key;
	} map[] = {
	    {KEY_UP, K_UP},
	    {KEY_DOWN, K_DOWN},
	    {KEY_LEFT, K_LEFT},
	    {KEY_RIGHT, K_RIGHT},
	    {KEY_HOME, K_HOME},
	    {KEY_END, K_END},
	    {KEY_PPAGE, K_PAGE_UP},
	    {KEY_NPAGE, K_PAGE_DOWN},
	    {KEY_DC, K_DELETE},
	    {KEY_BTAB, K_BACK_TAB},
	    {KEY_BACKSPACE, K_BACKSPACE},
	    {KEY_ENTER, K_ENTER},
	    {KEY_SUSPEND, CTRL_Z}, /* with TERM=linux, whose entry has kspd=^Z */
	    {CODE_WORD_LEFT, K_WORD_LEFT},
	    {CODE_WORD_RIGHT, K_WORD_RIGHT},
	};

	if (c >= KEY_F(1) && c <= KEY_F(12))
		return K_F1 + (uint32_t)(c - KEY_F(1));
	for (size_t i = 0; i < sizeof map / sizeof *map; i++)
		if (map[i].curses == c)
			return map[i].key;
	return 0;
}

/* Takes all events that came together.  ncurses 6.4 returns the newest first, and 6.6 the oldest. */
static uint32_t mouse_key(struct tty *t)
{
	MEVENT event, release = {0};
	uint32_t key = 0;

	while (getmouse(&event) == OK && event.bstate) {
		if (event.bstate & BUTTON1_RELEASED) {
			release = event;
		} else if (!key) {
			key = event.bstate & BUTTON1_PRESSED ? K_CLICK
			      : event.bstate & WHEEL_UP	     ? K_WHEEL_UP
			      : event.bstate & WHEEL_DOWN    ? K_WHEEL_DOWN
							     : 0;
			t->mouse_x = event.x;
			t->mouse_y = event.y;
		}
	}
	bool is_drag = release.bstate && (release.x != t->mouse_x || release.y != t->mouse_y);
	if (!key)
		return is_drag ? K_DRAG : 0;
	t->pending = is_drag ? K_DRAG : 0;
	return key;
}

void tty_mouse_at(const struct tty *t, int *x, int *y)
{
	*x = t->mouse_x;
	*y = t->mouse_y;
}

/* ---- keys ---- */

/* After ESC ] or ESC P: is that an answer, which is passed over, or a key typed with Alt? */
static bool was_answer(int kind)
{
	int first = next_code(KEY_WAIT_MS);
	char ignored[1];

	if (line_begins_answer(kind, first)) {
		query_read_response(ignored, sizeof ignored);
		return true;
	}
	if (first != ERR)
		ungetch(first);
	return false;
}

/* A sequence that curses does not know is eaten; a key that comes in its midst is the next one. */
static void pass_over_sequence(struct tty *t)
{
	int code = next_code(KEY_WAIT_MS), first = code;

	while (is_byte(code) && (code < 0x40 || code > 0x7e))
		code = next_code(KEY_WAIT_MS);
	if (first == '?' && code == 'c')
		query_note_identity(t);
	else if (code != ERR && !is_byte(code))
		t->pending = special_key(code);
}

/* After an escape: the rest of a sequence is there at once, or never. */
static uint32_t after_escape(struct tty *t)
{
	int code = next_code(0);

	if (code == '[' || code == 'O') {
		pass_over_sequence(t);
		return 0;
	}
	if ((code == ']' || code == 'P') && was_answer(code))
		return 0;
	if (code == KEY_BACKSPACE || code == 127 || code == 8)
		return KEY_ALT | K_BACKSPACE;
	if (code >= 0 && code < 0x80 && code != ESCAPE)
		return KEY_ALT | (uint32_t)code;
	if (code == ESCAPE)
		t->pending = K_ESC;
	else if (code != ERR)
		ungetch(code);
	return K_ESC;
}

/* C1 codes are the editor's own. */
static uint32_t as_key(wchar_t c)
{
	return c >= 0x80 && c < 0xa0 ? 0 : (uint32_t)c;
}

static uint32_t take_character(struct tty *t, int code)
{
	wchar_t c;

	return add_byte(t, code, &c) ? as_key(c) : 0;
}

/* A key that is there now; 0: none, or (*any) something that means nothing. */
static uint32_t take_key(struct tty *t, bool *any)
{
	uint32_t pending = t->pending;
	int code;

	*any = true;
	t->pending = 0;
	if (pending)
		return pending;
	code = next_code(0);
	*any = code != ERR;
	if (code == ERR)
		return 0;
	if (t->npartial && (!is_byte(code) || code < 0x80)) {
		ungetch(code);
		return as_key(end_character(t));
	}
	if (code == CODE_PASTE)
		return read_paste(t), K_PASTE;
	if (!is_byte(code))
		return code == KEY_MOUSE ? mouse_key(t) : special_key(code);
	if (code == ESCAPE)
		return after_escape(t);
	if (code == '\r')
		return K_ENTER;
	if (code == 127 || code == 8)
		return K_BACKSPACE;
	return take_character(t, code);
}

/* A terminal that has gone away can be read at any time, and has no modes. */
static bool is_gone(void)
{
	struct termios modes;

	return tcgetattr(STDIN_FILENO, &modes) != 0;
}

uint32_t tty_key(struct tty *t, int timeout_ms)
{
	bool any;

	curses_set_working(t, false);
	if (*signals_interrupt()) {
		*signals_interrupt() = 0;
		return CTRL_C;
	}
	for (;;) {
		if (signals_stopping())
			tty_suspend(t);
		if (signals_resized()) {
			curses_resize(t);
			return 0;
		}
		uint32_t key = take_key(t, &any);
		if (key)
			return key;
		if (any)
			continue; /* something that means nothing: look again at once */
		enum signals_news news = signals_wait(timeout_ms);
		query_note_wait(t);
		if (news == NEWS_INPUT)
			t->gone = is_gone();
		if (news == NEWS_NONE || t->gone || signals_ending())
			return 0;
	}
}
