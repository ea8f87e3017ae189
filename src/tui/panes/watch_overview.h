/* WATCH and LEASES in the main view: the watchers and leases that matter most in this step. */
#ifndef TUI_PANES_WATCH_OVERVIEW_H
#define TUI_PANES_WATCH_OVERVIEW_H

#include "tui/layout/scene.h"

/* Fills r.  Returns the number of watchers and leases that did not fit. */
size_t draw_watch_overview(const struct scene *s, struct canvas *c, struct rect r);
/* Does any step of the lesson show a watcher? */
bool lesson_needs_watchers(const struct scene *s);
/* The rows in which the overview hides nothing, or as many as it ever shows. */
int watch_overview_min_rows(const struct scene *s);

#endif
