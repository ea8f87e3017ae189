/* Writes frames as one SVG that plays in a loop.  Each piece of a row is written once, with the time
 * for which it is visible.  A viewer without animation shows the last frame. */
#ifndef TUI_SCREEN_MOVING_SVG_H
#define TUI_SCREEN_MOVING_SVG_H

#include "tui/canvas/theme.h"
#include "tui/screen/film.h"

/* Plays the film and appends the SVG document, without the prompt and the rows below it.  f.frame
 * and f.arg are ignored. */
void export_moving_svg(struct film f, const struct theme *t, struct buf *out);

#endif
