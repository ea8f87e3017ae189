/* A drawn canvas as plain text, as text with colours, or as SVG. */
#ifndef SCREEN_EXPORT_CANVAS_H
#define SCREEN_EXPORT_CANVAS_H

#include "tui/canvas/canvas.h"
#include "tui/canvas/theme.h"

/* "txt", "ans" or "svg" of a canvas; false: there is no such form. */
bool export_canvas(const struct canvas *c, const struct theme *t, const char *form,
		   struct buf *out);

/* Appends one row with ANSI colours, without a newline. */
void export_ansi_row(const struct canvas *c, const struct theme *t, int y, struct buf *out);

/* The start of an SVG for so many cells, with its background. */
void svg_put_head(struct buf *out, int columns, int rows, const struct theme *t);
/* Appends the cells from (x, y) on that have one look.  Returns the column after them. */
int svg_put_run(struct buf *out, const struct canvas *c, const struct theme *t, int x, int y);

#endif
