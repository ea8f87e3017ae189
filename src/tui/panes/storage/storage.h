/* The views that replace the store pane in the layouts `disk` and `latency`. */
#ifndef TUI_PANES_STORAGE_H
#define TUI_PANES_STORAGE_H

#include "tui/layout/scene.h"

/* Draws one member's WAL, memory and database file in r, with a column for each entry.  Each view
 * draws its title above r, if the layout has a row for it. */
void draw_durability(const struct scene *s, struct canvas *c, struct rect r);
/* Draws fsync and commit latency, watch lag, and recent writes by client and key prefix in r. */
void draw_latency(const struct scene *s, struct canvas *c, struct rect r);

#endif
