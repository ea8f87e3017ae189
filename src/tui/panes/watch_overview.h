/* The rows of WATCH and LEASES.  Each watcher and lease has one, in a fixed order; spare rows enlarge
 * them.  If the rows are too few, those that the selection marks come first. */
#ifndef TUI_PANES_WATCH_OVERVIEW_H
#define TUI_PANES_WATCH_OVERVIEW_H

#include "tui/layout/scene.h"

/* Draws them in r, and returns the number of those that are neither drawn nor named. */
size_t draw_watch_overview(const struct scene *s, struct canvas *c, struct rect r);
/* The rows for the marked ones, for all of them, and for their largest drawings. */
struct row_claim watch_overview_claim(const struct scene *s);

typedef VEC(struct selection) selection_list;
/* Appends all of them in the order of their rows, drawn or not. */
void watch_overview_list(selection_list *list, const struct scene *s);

#endif
