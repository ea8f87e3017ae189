/* A drawn canvas as plain text, as text with colours, or as SVG. */
#ifndef SCREEN_EXPORT_CANVAS_H
#define SCREEN_EXPORT_CANVAS_H

#include "tui/canvas/canvas.h"
#include "tui/canvas/theme.h"

/* Appends the canvas in the format "txt", "ans" (ANSI colours) or "svg".  Returns false for any
 * other format. */
bool export_canvas(const struct canvas *c, const struct theme *t, const char *form,
		   struct buf *out);

/* Appends one row with ANSI colours, without a newline. */
void export_ansi_row(const struct canvas *c, const struct theme *t, int y, struct buf *out);

/* Appends the opening <svg> tag and the background for a canvas of that size.  The caller closes
 * the tag. */
void svg_put_head(struct buf *out, int columns, int rows, const struct theme *t);
/* Appends as SVG the run of cells from (x, y) on that have the same colours and attributes.
 * Returns the column after it. */
int svg_put_run(struct buf *out, const struct canvas *c, const struct theme *t, int x, int y);

#endif
