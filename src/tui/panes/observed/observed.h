/* The panes' content for a real cluster.  They draw only a scene whose world has an observation. */
#ifndef PANES_OBSERVED_H
#define PANES_OBSERVED_H

#include "tui/layout/scene.h"
#include "tui/model/observation.h"

/* The table of panes that pane_use_rows installs for a real cluster. */
extern const struct pane *const observed_panes[PANE_COUNT];
extern const struct pane observed_members_pane, observed_watch_pane, observed_store_pane;

/* Draws the health verdict, the time and the access mode in row y, unless y is negative. */
void observed_draw_header(const struct observation *o, struct canvas *c, int y);
/* Draws the endpoint, leader, term, revision and etcd version at (x, y), unless y is negative. */
void observed_draw_summary(const struct observation *o, struct canvas *c, int x, int y);

/* Returns STYLE_CHANGED for an MVCC row written since the previous sample, or else STYLE_NORMAL. */
static inline enum style observed_row_style(const struct observation *o, const struct row *row)
{
	return row->main > o->previous_revision ? STYLE_CHANGED : STYLE_NORMAL;
}

/* Draws untrusted text in a row of r, if r has that row. */
static inline void observed_draw_row(struct canvas *c, struct rect r, int row, enum style style,
				     const char *text)
{
	if (row < r.h)
		draw_bytes(c, r.x + 1, r.y + row, r.w - 2, style, bytes_of(text), false);
}

#endif
