/* The panes while Kubernetes runs: a lane for each writer (lanes.c), objects in place of the
 * store's rows (objects.c), and nodes below the etcd watches (machines.c). */
#ifndef TUI_PANES_KUBE_KUBERNETES_H
#define TUI_PANES_KUBE_KUBERNETES_H

#include "tui/layout/scene.h"

/* Each draws the pane's body in r, and its title where the layout has one. */
void draw_objects(const struct scene *s, struct canvas *c, const struct pane *pane, struct rect r);
void draw_kube_watches(const struct scene *s, struct canvas *c, const struct pane *pane,
		       struct rect r);
enum { WRITER_LANES_LEAST_ROWS = 3 };
/* A row of revisions, and a lane in each other row of r; nothing if r is too low. */
void draw_writer_lanes(const struct scene *s, struct canvas *c, struct rect r);
/* Are all members up, with the same log and the same revision? */
bool members_agree(const struct world *w);
/* May one row stand for all members?  In a demo the result is the same for all steps. */
bool members_share_a_row(const struct scene *s);
/* That row: every member's role, and the revision and log of the leader. */
void draw_shared_log(const struct scene *s, struct canvas *c, int y);
/* Appends the state of a stored object in a few words, such as "Running on node-2"; nothing for
 * most kinds. */
void put_object_state(struct buf *out, const struct world *w, const struct row *row);
/* This step's last transactions, a row each, if at least half of them fit.  Returns the rows used. */
int draw_transactions(const struct scene *s, struct canvas *c, struct rect r);

/* Draws a stale cache and the reasons for this step's writes at the bottom of r.  Returns the number
 * of rows used. */
int draw_reasons(const struct scene *s, struct canvas *c, struct rect r);

#endif
