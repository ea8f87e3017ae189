/* The rows of WATCH and LEASES.  Each watcher and lease has one, in a fixed order; spare rows enlarge
 * them.  If the rows are too few, those that the selection marks come first. */
#ifndef TUI_PANES_WATCH_OVERVIEW_H
#define TUI_PANES_WATCH_OVERVIEW_H

#include "tui/layout/scene.h"

/* Draws the watchers and leases in r.  Returns the number left out, for the title; 0 if the last
 * row already names or counts them. */
size_t draw_watch_overview(const struct scene *s, struct canvas *c, struct rect r);
/* Returns the pane's heights: `least` for the marked items, `useful` for one row per item, and
 * `most` for their largest drawings. */
struct row_claim watch_overview_claim(const struct scene *s);

typedef VEC(struct selection) selection_list;
/* Appends the pane's watchers and then its leases, including those that do not fit.  The caller
 * frees the list. */
void watch_overview_list(selection_list *list, const struct scene *s);

#endif
