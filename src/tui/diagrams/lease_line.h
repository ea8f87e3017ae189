/* A lease as a line along the clock, with the seconds that were left at each tick.
 *
 *     0 s            3 s            now
 *     5────4────3────5────4────3────2 s left  ends 8 s
 *     ▲ grant        ▲ keep-alive: no log entry
 */
#ifndef TUI_DIAGRAMS_LEASE_LINE_H
#define TUI_DIAGRAMS_LEASE_LINE_H

#include "tui/layout/scene.h"
#include "tui/model/lease_life.h"

/* Maps times to columns.  All leases in a pane share one. */
struct lease_axis {
	int x, end; /* its first column, and the column after its last */
	int pitch;  /* columns from tick to tick */
	int64_t start_ms, tick_ms, now_ms;
};

/* Returns an axis within the columns of r that covers the recent history of n leases, up to now.  n
 * must be positive. */
struct lease_axis lease_axis_for(struct rect r, const struct lease_life *lives, int n);
/* Draws the axis's time labels and "now" in row y. */
void draw_lease_axis(struct canvas *c, int y, const struct lease_axis *axis);
/* Draws the lease's line in row y, with the seconds that are left now in the style `now`.  Returns
 * true if it shaded a period without a leader. */
bool draw_lease_line(struct canvas *c, int y, const struct lease_axis *axis,
		     const struct lease_life *life, enum style now);
/* Draws the seconds left at each time as a bar chart, in `rows` rows from y on. */
void draw_lease_level(struct canvas *c, int y, int rows, const struct lease_axis *axis,
		      const struct lease_life *life, enum style st);
/* Labels the grant, keep-alives, leader changes, checkpoints and the revoke.  `newest` is the
 * style of the last of them. */
void draw_lease_changes(struct canvas *c, int y, const struct lease_axis *axis,
			const struct lease_life *life, enum style newest);

#endif
