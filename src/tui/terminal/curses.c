/* The terminal by ncurses (tty.h).
 *
 * The rows of a canvas that have changed go to curses, which sends the cells that differ.  Nothing is
 * sent and no timer runs while nothing happens.
 */
#include "tui/terminal/curses_private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <term.h>
#undef columns /* term.h makes each capability a macro */
#undef lines

#include "base/die.h"
#include "base/os/signals.h"

enum charset_kind tty_charset(const struct tty *t)
{
	/* A system without any UTF-8 locale knows no character's width. */
	return t->charset.kind == CHARSET_UTF8 && MB_CUR_MAX == 1 ? CHARSET_UNKNOWN
								  : t->charset.kind;
}

/* ---- start and end ---- */

static void add_capability(struct buf *out, const char *s)
{
	while (s && *s) {
		const char *end = s[0] == '$' && s[1] == '<' ? strchr(s, '>') : NULL;
		if (end)
			s = end + 1; /* padding */
		else
			buf_putc(out, *s++);
	}
}

/* Prepares the bytes that a crash handler writes, since a handler cannot call curses. */
static void prepare_restore(struct tty *t)
{
	static const char *const names[] = {"rmkx", "cnorm", "op", "sgr0", "rmcup"};
	struct buf b = {0};

	if (t->mouse)
		buf_puts(&b, "\033[?1006l\033[?1000l");
	if (t->paste_mode)
		buf_puts(&b, "\033[?2004l");
	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		add_capability(&b, curses_capability(names[i]));
	signals_set_restore(buf_str(&b), b.n, &t->modes);
	buf_free(&b);
}

static void set_paste_mode(struct tty *t, bool on)
{
	if (t->paste_mode)
		(void)!write(STDOUT_FILENO, on ? "\033[?2004h" : "\033[?2004l", 8);
}

/* What terminals send whatever their terminfo entry says: arrows of both modes, editing keys,
 * pasted text. */
static void define_keys(void)
{
	static const struct {
		const char *sequence;
		int code;
	} keys[] = {
	    {"\033[200~", CODE_PASTE},
	    {"\033[201~", CODE_PASTE_END},
	    {"\033[A", KEY_UP},
	    {"\033[B", KEY_DOWN},
	    {"\033[C", KEY_RIGHT},
	    {"\033[D", KEY_LEFT},
	    {"\033OA", KEY_UP},
	    {"\033OB", KEY_DOWN},
	    {"\033OC", KEY_RIGHT},
	    {"\033OD", KEY_LEFT},
	    {"\033[H", KEY_HOME},
	    {"\033[F", KEY_END},
	    {"\033OH", KEY_HOME},
	    {"\033OF", KEY_END},
	    {"\033[1~", KEY_HOME},
	    {"\033[4~", KEY_END},
	    {"\033[3~", KEY_DC},
	    {"\033[5~", KEY_PPAGE},
	    {"\033[6~", KEY_NPAGE},
	    {"\033[Z", KEY_BTAB},
	    {"\033[24~", KEY_F(12)},
	    {"\033[1;5D", CODE_WORD_LEFT},
	    {"\033[1;5C", CODE_WORD_RIGHT},
	    {"\033[1;3D", CODE_WORD_LEFT},
	    {"\033[1;3C", CODE_WORD_RIGHT},
	};

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
		int known = key_defined(keys[i].sequence);

		if (known > KEY_MAX &&
		    keys[i].code > KEY_MAX) /* an extension of terminfo, as kLFT5 */
			define_key(NULL, known);
		define_key(keys[i].sequence, keys[i].code);
	}
}

/* keypad() puts the numeric keypad into application mode, in which some terminals send ESC O and a letter. */
static void define_keypad(void)
{
	static const char letters[] = "pqrstuvwxyjklmnoXM", typed[] = "0123456789*+,-./=\r";

	for (size_t i = 0; letters[i]; i++)
		define_key((const char[]){'\033', 'O', letters[i], 0}, typed[i]);
}

static void set_modes(void)
{
	raw();
	noecho();
	nonl();
	if (!getenv("ESCDELAY"))
		set_escdelay(25);
	keypad(stdscr, TRUE);
	meta(stdscr, TRUE);
	intrflush(stdscr, FALSE);
	leaveok(stdscr, FALSE);
	typeahead(-1); /* the event loop decides which frames to skip */
	define_keys();
	define_keypad();
}

static SCREEN *new_screen(struct tty_colors colors, const char **why)
{
	char entry[64];
	const char *term = curses_entry(colors, entry, sizeof entry);

	use_tioctl(TRUE); /* the window's size counts, not what LINES and COLUMNS have said since it
			     was resized */
	SCREEN *s = term ? newterm(term, stdout, stdin) : NULL;

	if (!s) {
		*why = "unknown terminal type in TERM";
		return NULL;
	}
	if (curses_capability("cup") && curses_capability("clear"))
		return s;
	endwin();
	delscreen(s);
	*why = "this terminal cannot move its cursor";
	return NULL;
}

struct tty *tty_open(struct tty_colors colors, const char **why)
{
	struct termios modes;

	if (!isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO) ||
	    tcgetattr(STDIN_FILENO, &modes) != 0) {
		*why = "there is no terminal";
		return NULL;
	}
	signals_begin(true);
	SCREEN *screen = new_screen(colors, why);
	if (!screen) {
		signals_end();
		return NULL;
	}
	signals_again();
	struct tty *t = xcalloc(1, sizeof *t);

	charset_init(&t->charset);
	t->screen = screen;
	t->modes = modes;
	t->all = true;
	t->depth = curses_depth(colors.depth);
	if (t->depth != DEPTH_MONO) {
		start_color();
		use_default_colors();
	}
	set_modes();
	/* Many an entry does not name the mode (BE); who does not know it, passes over it. */
	t->paste_mode = strncmp(curses_capability("cup"), "\033[", 2) == 0;
	prepare_restore(t);
	set_paste_mode(t, true);
	canvas_init(&t->shown, 1, 1, false);
	query_begin(t, curses_capability("smcup") != NULL);
	return t;
}

void curses_set_working(struct tty *t, bool on)
{
	struct termios m;

	if (t->working == on)
		return;
	t->working = on;
	signals_working(on);
	if (tcgetattr(STDIN_FILENO, &m) != 0)
		return;
	m.c_lflag &= ~(tcflag_t)(ISIG | NOFLSH);
	if (on)
		m.c_lflag |= ISIG | NOFLSH; /* what was typed ahead stays */
	tcsetattr(STDIN_FILENO, TCSANOW, &m);
}

void tty_work(struct tty *t)
{
	curses_set_working(t, true);
}

void tty_close(struct tty *t)
{
	curses_set_working(t, false);
	query_end(t);
	set_paste_mode(t, false);
	tty_mouse(t, false);
	endwin();
	signals_set_restore(NULL, 0, NULL);
	delscreen(t->screen);
	signals_end();
	canvas_free(&t->shown);
	vec_free(&t->pasted);
	free(t->row);
	free(t);
}

void tty_size(const struct tty *t, int *columns, int *rows)
{
	(void)t;
	*columns = COLS;
	*rows = LINES;
}

bool tty_is_gone(const struct tty *t)
{
	return t->gone;
}

/* ---- drawing ---- */

static attr_t curses_attr(unsigned attr)
{
	return (attr & ATTR_BOLD ? A_BOLD : 0) | (attr & ATTR_DIM ? A_DIM : 0) |
	       (attr & ATTR_UNDERLINE ? A_UNDERLINE : 0) | (attr & ATTR_REVERSE ? A_REVERSE : 0);
}

void tty_set_theme(struct tty *t, const struct theme *theme)
{
	for (int s = 0; s < STYLE_COUNT; s++) {
		struct look l = theme_look(theme, (enum style)s, t->depth);
		t->look[s] = curses_attr(l.attr) | (t->depth != DEPTH_MONO ? curses_pair(s, l) : 0);
	}
	t->all = true;
}

/* Another character stands for one whose width curses sees differently: it would shift its row. */
static wchar_t drawable(uint32_t code, bool wide)
{
	return code < 0x7f || wcwidth((wchar_t)code) == 1 + wide ? (wchar_t)code : L'?';
}

static void to_curses(const struct tty *t, cchar_t *out, const struct cell *cell, bool wide)
{
	wchar_t text[2 + CANVAS_MARKS] = {drawable(cell->code, wide)};
	attr_t a = t->look[cell->style] | curses_attr(cell->attr);

	for (int i = 0; i < CANVAS_MARKS && cell->mark[i]; i++)
		text[i + 1] = (wchar_t)cell->mark[i];
	setcchar(out, text, a & ~A_COLOR, (short)PAIR_NUMBER(a), NULL);
}

static void show_row(struct tty *t, const struct canvas *c, int y)
{
	int n = 0;

	for (int x = 0; x < c->columns; x++) {
		const struct cell *cell = canvas_at(c, x, y);
		bool wide = x + 1 < c->columns && cell[1].code == 0;
		if (cell->code == 0)
			continue;
		to_curses(t, &t->row[n++], cell, wide);
		if (wide && drawable(cell->code, true) == L'?')
			t->row[n] = t->row[n - 1], n++;
	}
	mvadd_wchnstr(y, 0, t->row, n);
}

void tty_show(struct tty *t, const struct canvas *c)
{
	bool all = t->all || t->shown.columns != c->columns || t->shown.rows != c->rows;

	if (all)
		t->row = xrealloc(t->row, (size_t)c->columns * sizeof *t->row);
	for (int y = 0; y < c->rows && y < LINES; y++)
		if (all || !canvas_same_row(c, &t->shown, y))
			show_row(t, c, y);
	canvas_copy(&t->shown, c);
	t->all = false;
	if (c->cursor_x >= 0)
		move(c->cursor_y, c->cursor_x);
	else
		curs_set(0);
	refresh();
	if (c->cursor_x >= 0)
		curs_set(1);
	query_note_frame(t);
}

void tty_redraw(struct tty *t)
{
	t->all = true;
	clearok(curscr, TRUE);
}

void tty_beep(struct tty *t)
{
	(void)t;
	beep();
}

/* The mask includes the unused buttons: after an event outside it, ncurses 6.4 and 6.5 block in getch()
 * despite its timeout.  ALL_MOUSE_EVENTS would merge a quick press and release into one event. */
void tty_mouse(struct tty *t, bool on)
{
	const mmask_t used = BUTTON1_PRESSED | BUTTON1_RELEASED | WHEEL_UP | WHEEL_DOWN;
	const mmask_t unused =
	    BUTTON2_PRESSED | BUTTON2_RELEASED | BUTTON3_PRESSED | BUTTON3_RELEASED;

	if (t->mouse == on)
		return;
	t->mouse = on;
	mousemask(on ? used | unused : 0, NULL);
	mouseinterval(0);
	prepare_restore(t);
}

void tty_barrier(struct tty *t, unsigned n)
{
	char title[32];
	int length = snprintf(title, sizeof title, "\033]2;sync:%u\007", n);

	(void)t;
	(void)!write(STDOUT_FILENO, title, (size_t)length);
}

void tty_suspend(struct tty *t)
{
	curses_set_working(t, false);
	query_end(t);
	def_prog_mode();
	set_paste_mode(t, false);
	endwin();
	signals_set_restore(NULL, 0, NULL);
	signals_stop();
	reset_prog_mode();
	prepare_restore(t);
	set_paste_mode(t, true);
	tty_redraw(t);
	doupdate();
}

/* A terminal may cut, shift or fold what it showed when its size changes, so nothing on it can be
 * relied on: it is erased and drawn anew. */
void curses_resize(struct tty *t)
{
	struct winsize size;

	if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_row > 0 && size.ws_col > 0)
		resize_term(size.ws_row, size.ws_col);
	tty_redraw(t);
}
