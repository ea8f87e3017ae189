/* A grid of cells that panes draw on.  It knows no terminal; it prints as text, so panes are tested
 * as text.
 *
 * Drawing never leaves the clip: what does not fit is cut at a character.  A cell is a character
 * with at most two combining marks, a style and extra attributes; a wide character owns the cell to
 * its right, whose code is 0. With `ascii` every glyph outside 0x20..0x7e is written as its twin.
 */
#ifndef PAINT_CANVAS_H
#define PAINT_CANVAS_H

#include <stdint.h>

#include "base/buf.h"
#include "tui/canvas/style.h"

enum { CANVAS_MARKS = 2 };
enum { GLYPH_RULE = 0x2500, GLYPH_DOUBLE_RULE = 0x2550, GLYPH_SHADE = 0x2591 };

enum attr { ATTR_BOLD = 1, ATTR_DIM = 2, ATTR_UNDERLINE = 4, ATTR_REVERSE = 8 };

struct cell {
	uint32_t code; /* 0: right half of a wide character */
	uint16_t mark[CANVAS_MARKS];
	uint8_t style, attr;
};

struct rect {
	int x, y, w, h;
};

struct canvas {
	int columns, rows;
	int stride; /* cells from one row to the next: more than `columns` in a window */
	bool ascii;
	bool letters; /* with ascii: what has no twin is drawn as it is, not as its number */
	struct rect clip;
	int cursor_x, cursor_y; /* -1: no cursor */
	struct cell *cells;
};

void canvas_init(struct canvas *c, int columns, int rows, bool ascii);
void canvas_free(struct canvas *c);
/* Blank and of the given size; keeps memory where it can. */
void canvas_reset(struct canvas *c, int columns, int rows);

/* Do two canvases of the same size show the same in row y? */
bool canvas_same_row(const struct canvas *a, const struct canvas *b, int y);
/* Gives dst the size and cells of src. */
void canvas_copy(struct canvas *dst, const struct canvas *src);

static inline struct cell *canvas_at(const struct canvas *c, int x, int y)
{
	return c->cells + (long)y * c->stride + x;
}

/* A canvas for drawing in columns x .. x + w - 1 of c, which must lie inside c.  It shares c's cells
 * and rows, and is neither reset, copied nor freed. */
struct canvas canvas_window(const struct canvas *c, int x, int w);

/* Limits drawing to a part of the screen; returns the clip before, for putting it back. */
struct rect canvas_clip(struct canvas *c, struct rect r);

/* Draws safe UTF-8 text at (x, y) and returns the column after it.  A negative x cuts its left. */
int canvas_text(struct canvas *c, int x, int y, enum style s, unsigned attr, struct bytes text);
int canvas_puts(struct canvas *c, int x, int y, enum style s, const char *text);
int canvas_printf(struct canvas *c, int x, int y, enum style s, const char *fmt, ...)
    __attribute__((format(printf, 5, 6)));
/* The same ending at column x (exclusive); returns the column where it begins. */
int canvas_puts_right(struct canvas *c, int x, int y, enum style s, const char *text);
/* Gives cells that are there another style and more attributes. */
void canvas_restyle(struct canvas *c, struct rect r, enum style s, unsigned attr);
/* More attributes alone. */
void canvas_restyle_attr(struct canvas *c, struct rect r, unsigned attr);
void canvas_fill(struct canvas *c, struct rect r, enum style s, uint32_t code);
/* Returns true if cell (x, y) exists and has that glyph, or with `ascii` its twin. */
bool canvas_has_glyph(const struct canvas *c, int x, int y, uint32_t code);

/* Columns that a text takes on this canvas. */
int canvas_width(const struct canvas *c, struct bytes text);
/* Text shortened to at most w columns: `keep_end` keeps the end behind "…", else the start before
 * "…".  Appended. */
void canvas_shorten(const struct canvas *c, struct buf *out, struct bytes text, int w,
		    bool keep_end);

/* The canvas as lines of text without blanks at their ends. */
void canvas_print(const struct canvas *c, struct buf *out);

#endif
