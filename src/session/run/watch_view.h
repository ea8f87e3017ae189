/* The text of `show watch`.  Recorded scripts compare it, so its format is stable, and it depends
 * neither on the panes nor on the step. */
#ifndef SESSION_RUN_WATCH_VIEW_H
#define SESSION_RUN_WATCH_VIEW_H

#include "session/player/recent.h"
#include "sim/cluster/world.h"

/* Appends the watchers with their events, and the leases.  If they need more than `rows` lines, the
 * least informative lines are left out. */
void print_watch_view(struct buf *out, const struct world *w, const struct recent *recent,
		      int columns, int rows);

#endif
