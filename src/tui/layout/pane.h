/* One row a pane.
 *
 * Layout, keys, focus, zoom, `show`, completion and help read these rows and keep no list of their
 * own.  A new pane is a file with its row in it and a line in PANES.
 */
#ifndef SCENE_PANE_H
#define SCENE_PANE_H

#include <stddef.h>

#include "base/buf.h"
#include "tui/canvas/canvas.h"

/* clang-format off */
/* The panes in the order of TAB; the first has the key 1. */
#define PANES(pane) \
	pane(PANE_CLIENT, client_pane) \
	pane(PANE_MEMBERS, members_pane) \
	pane(PANE_WATCH, watch_pane) \
	pane(PANE_STORE, store_pane) \
	pane(PANE_STORY, story_pane) \
	pane(PANE_TRACE, trace_pane)
/* clang-format on */

#define PANE_NUMBER(number, row) number,
enum pane_number {
	PANE_STAGE /* all panes together: none has the focus */,
	PANES(PANE_NUMBER) PANE_COUNT
};
#undef PANE_NUMBER

/* A picture of a list of lines has no edge; it is as wide as its longest line, up to this. */
enum { PICTURE_COLUMNS = 400, PICTURE_ROWS = 200 };

struct scene;
struct view;
struct world;

/* What the arrows do in a pane that has the focus. */
enum pane_moves {
	MOVES_TEXT,	 /* they scroll it */
	MOVES_SELECTION, /* they move the selection (tui/model/selection.h) */
	MOVES_LIST	 /* they choose a line of a long list, of which / shows what matches */
};

struct pane {
	enum pane_number number;
	const char *name;  /* in commands: "members" */
	const char *alias; /* "leases"; NULL */
	const char *title; /* "MEMBERS" */

	/* Draws inside r; titled: its title has a row of its own above r. */
	void (*draw)(const struct scene *s, struct canvas *c, struct rect r, int titled);

	enum pane_moves moves;
	/* Lines that can be moved over in a body of that size; NULL with MOVES_SELECTION. */
	size_t (*lines)(const struct scene *s, struct rect body);
	bool newest_last; /* a list that begins at its end */
	/* A tree, whose lines are not its places, moves by itself: so many lines down, or to the right
	 * (negative: up, left).  Its small form has no places, so moving gives it the screen. */
	void (*move)(const struct scene *s, struct view *v, long down, int right);
	/* ENTER where it has the screen.  True: title and text are a page to be shown. */
	bool (*open)(const struct scene *s, struct view *v, struct buf *title, struct buf *text);
	/* The text that / searches; NULL: it has none. */
	void (*text)(const struct scene *s, struct buf *out);
	bool text_is_wrapped; /* each line of that text is one row of the pane */
};

#define PANE_DECLARATION(number, row) extern const struct pane row;
PANES(PANE_DECLARATION)
#undef PANE_DECLARATION

#endif
