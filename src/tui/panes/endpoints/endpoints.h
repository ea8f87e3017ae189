/* How the panes draw proxies, the etcd for Events, and kine. */
#ifndef PANES_ENDPOINTS_H
#define PANES_ENDPOINTS_H

#include "tui/layout/scene.h"
#include "tui/layout/pane.h"

/* These return the screen rows that MEMBERS needs above the members for proxies, and below them for
 * the etcd for Events. */
int endpoint_rows_above(const struct world *w);
int endpoint_rows_below(const struct world *w);
/* Draws the proxies, kine and the etcd for Events into the rows that the layout has given them in
 * r, the pane's body. */
void draw_endpoint_lanes(const struct scene *s, struct canvas *c, struct rect r);
/* Draws the STORE pane of a world with kine, including its title. */
void draw_kine_table(const struct scene *s, struct canvas *c, struct pane pane, struct rect r);

#endif
