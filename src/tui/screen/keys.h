/* A key is short for a command line.  One table binds them; key bar, help and dispatch read it. */
#ifndef SCREEN_KEYS_H
#define SCREEN_KEYS_H

#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"

/* Keys that are not characters. */
enum key_code {
	KEY_CODE_FIRST = 0x110000,
	K_UP,
	K_DOWN,
	K_LEFT,
	K_RIGHT,
	K_HOME,
	K_END,
	K_PAGE_UP,
	K_PAGE_DOWN,
	K_DELETE,
	K_BACKSPACE,
	K_BACK_TAB,
	K_WORD_LEFT, /* an arrow with Ctrl or Alt */
	K_WORD_RIGHT,
	K_PASTE,
	K_CLICK,
	K_DRAG, /* the button was let go elsewhere than it was pressed */
	K_WHEEL_UP,
	K_WHEEL_DOWN,
	K_F1,
	K_F2,
	K_F3,
	K_F4,
	K_F5,
	K_F10 = K_F1 + 9,
	K_F12 = K_F1 + 11,
	K_ESC = 27,
	K_ENTER = '\n',
	K_TAB = '\t'
};

/* Where a key acts. */
enum where {
	ON_STAGE = 1, /* no pane has the focus */
	IN_PANE = 2,
	IN_PAGES = 4, /* help, text, branches */
	IN_MENU = 8,
	WHILE_TYPING = 16,
	ON_EMPTY_LINE = 32, /* the command line has the keys and holds nothing */
	ON_SCREEN = ON_STAGE | IN_PANE,
	ANYWHERE = 63
};

enum { KEYS_PER_BINDING = 6, HELP_PAGES = 5 };

struct binding {
	uint32_t key[KEYS_PER_BINDING];
	unsigned where;	     /* enum where, or-ed */
	const char *command; /* what it is short for */
	const char *label;   /* names of the keys, for the help */
	const char *help;    /* NULL: another row tells it */
	bool panes;	     /* the keys of all panes, as their rows say */
	bool terminal;	     /* about the terminal itself: nothing in a page (view.h) */
	const char *web_label, *web_help; /* replace label and help in the web page; may be NULL */
	int page; /* of the help, after the legend's page 0; and in it a column and a heading */
	int column;
	const char *heading; /* NULL: the one above */
};

extern const struct binding key_table[];
size_t key_count(void);
/* What the help says of a row: the names of its keys, and what they do. */
void binding_put_label(struct buf *out, const struct binding *b);
void binding_put_help(struct buf *out, const struct binding *b);
/* The command that a table binds to a key in a place; NULL: none. */
const char *binding_find(const struct binding *table, size_t n, uint32_t key, unsigned where);
/* The command of a key in a place; NULL: it does nothing there. */
const char *key_command(uint32_t key, unsigned where);

#endif
