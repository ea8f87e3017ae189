/* The terminal as the files curses*.c share it. */
#ifndef UI_CURSES_PRIVATE_H
#define UI_CURSES_PRIVATE_H

#include <termios.h>

#include <curses.h>

#include "base/buf.h"
#include "base/os/charset.h"
#include "base/vec.h"
#include "tui/terminal/tty.h"

/* Codes of our own, for define_key(): ncurses numbers a terminal's own keys upwards from KEY_MAX,
 * and keeps no code above 0xffff. */
enum { CODE_PASTE = 0xe000, CODE_PASTE_END, CODE_WORD_LEFT, CODE_WORD_RIGHT };

/* Version 1 of the mouse's interface has no fifth button. */
#if NCURSES_MOUSE_VERSION > 1
enum { WHEEL_UP = BUTTON4_PRESSED, WHEEL_DOWN = BUTTON5_PRESSED };
#else
enum { WHEEL_UP = BUTTON4_PRESSED, WHEEL_DOWN = 0 };
#endif

/* The measurement of the link to the terminal (curses_query.c). */
struct link {
	enum { LINK_DONE, LINK_GREETED, LINK_RESPONDS, LINK_MEASURING } state;
	int64_t first_frame_ms; /* when it was sent; 0: not yet */
	bool is_slow;
};

struct tty {
	SCREEN *screen;
	enum depth depth;
	struct termios modes; /* as they were found */
	bool paste_mode, mouse, gone, working;
	int mouse_x, mouse_y;
	struct canvas shown; /* what is on the screen */
	bool all;	     /* nothing of it can be relied on */
	attr_t look[STYLE_COUNT];
	struct link link;
	cchar_t *row; /* has room for a row of `shown` */
	VEC(wchar_t) pasted;
	struct charset charset;
	char partial[4]; /* of a character whose bytes have not all come */
	size_t npartial;
	uint32_t pending; /* a key that came with an escape before it */
};

/* Between on and off Ctrl-C is a signal. */
void curses_set_working(struct tty *t, bool on);
/* Takes the size of the window, and draws everything anew. */
void curses_resize(struct tty *t);

/* The string of a terminfo capability; NULL: the terminal has none. */
const char *curses_capability(const char *name);

/* Reads the rest of a terminal's response, up to BEL or ESC \\, and stores as much as fits. */
void query_read_response(char *text, size_t size);
/* Sends the first queries.  If the background is light, it sets COLORFGBG. */
void query_begin(struct tty *t, bool has_alternate_screen);
/* A frame was sent; a wait for input has ended; the terminal has sent its identity. */
void query_note_frame(struct tty *t);
void query_note_wait(struct tty *t);
void query_note_identity(struct tty *t);
/* Consumes a response that is still due, so that the shell does not read it. */
void query_end(struct tty *t);

/* The terminfo entry for this terminal, with the colours that were asked for if there is one.  It is
 * TERM, a constant or `out`; NULL: the terminal is unknown. */
const char *curses_entry(struct tty_colors colors, char *out, size_t size);
/* Colours of the entry in use, at most those asked for. */
enum depth curses_depth(const char *color);
/* The pair of a style, and the attribute that stands for it; 0: the terminal's own colours. */
attr_t curses_pair(int style, struct look l);

#endif
