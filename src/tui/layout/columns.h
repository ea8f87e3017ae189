/* Tables: each column is described once, and the table fits the columns to the width.
 *
 * Add the rows with table_add, call table_fit, draw, then call table_free.  A cell that is too long
 * may use the space that the next cells of its row leave empty.  If table_fit comes first, the widths
 * do not depend on the cells, so a list can scroll.
 */
#ifndef TUI_LAYOUT_COLUMNS_H
#define TUI_LAYOUT_COLUMNS_H

#include "base/vec.h"
#include "tui/canvas/canvas.h"

enum { TABLE_COLUMNS_MAX = 12 };

struct table_cell {
	struct buf *text; /* append any bytes; they are escaped when drawn */
	enum style style; /* starts as the row's style */
	bool is_key;	  /* starts as the column's */
};

struct column {
	const char *heading;
	const char *short_heading; /* used if the table is cramped; NULL: there is none */
	int width; /* a fixed width in screen columns; 0 if it depends on the cells */
	/* The column shrinks to this width, and its cells are cut.  0: cells are never cut. */
	int least;
	/* 0: always shown.  Otherwise columns are omitted in ascending order until the rest fit. */
	int priority;
	int share;   /* the column's weight when spare width is distributed */
	bool right;  /* aligned to the right */
	bool is_key; /* a cut cell keeps its end */
	/* The column is omitted if all its cells are empty.  One with a share stays in a table that
	 * has no rows. */
	bool optional;
	void (*put)(struct table_cell *cell, const void *item);
};

struct stored_cell {
	size_t start, length; /* in the table's text */
	int width;
	enum style style;
	bool is_key;
};

struct table {
	const struct column *columns;
	int ncolumns;
	struct buf text;
	VEC(struct stored_cell) cells;
	int widest[TABLE_COLUMNS_MAX];
	/* Set by table_fit; width 0: the column is omitted. */
	int x[TABLE_COLUMNS_MAX], width[TABLE_COLUMNS_MAX];
	bool short_headings;
};

/* Initializes an empty table of at most TABLE_COLUMNS_MAX columns, which must outlive it. */
void table_init(struct table *t, const struct column *columns, int ncolumns);
/* Appends a row: passes `item` to each column's function.  The canvas only measures the text. */
void table_add(struct table *t, const struct canvas *c, enum style style, const void *item);
/* Places the columns within `width` screen columns from x. */
void table_fit(struct table *t, int x, int width);
/* Returns a column's heading, in its short form if table_fit has chosen that. */
const char *table_heading(const struct table *t, int column);
void table_draw_headings(const struct table *t, struct canvas *c, int y);
/* Draws a row, counted from 0 in the order of table_add. */
void table_draw_row(const struct table *t, struct canvas *c, int y, int row);
void table_free(struct table *t);

#endif
