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
/* Draws a row of revisions, and the writers' lanes below it.  Draws nothing if r has fewer than
 * WRITER_LANES_LEAST_ROWS rows. */
void draw_writer_lanes(const struct scene *s, struct canvas *c, struct rect r);
/* Returns true if the cluster is healthy, and all members have the same last log index and applied
 * index.  Healthy means that there is a leader, every member is up without a disk fault, and no
 * link has ever been cut or configured. */
bool members_agree(const struct world *w);
/* Returns true if one screen row can represent all members: there are at most three, and the
 * cluster is healthy.  With several members, it returns false throughout a script that has a fault
 * command with a member's name, such as `kill S2`. */
bool members_share_a_row(const struct scene *s);
/* Draws that row at y: every member's role, and the leader's revision and log. */
void draw_shared_log(const struct scene *s, struct canvas *c, int y);
/* Appends the state of a stored object in a few words, such as "Running on node-2"; nothing for
 * most kinds. */
void put_object_state(struct buf *out, const struct world *w, const struct row *row);
/* Draws the current step's last transactions, one per row, or nothing if fewer than half of them
 * fit.  Returns the number of rows used. */
int draw_transactions(const struct scene *s, struct canvas *c, struct rect r);

/* Draws a stale cache and the reasons for this step's writes at the bottom of r.  Returns the number
 * of rows used. */
int draw_reasons(const struct scene *s, struct canvas *c, struct rect r);

#endif
