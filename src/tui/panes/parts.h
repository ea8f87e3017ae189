/* Functions of individual panes that other panes and the screen also use. */
#ifndef PANES_PARTS_H
#define PANES_PARTS_H

#include "tui/layout/scene.h"

/* Sets in w the heights that CLIENT claims in a pane of that width. */
void client_measure(const struct scene *s, int columns, struct layout_wants *w);
/* Appends the first line of the reply that CLIENT shows, if there is one, followed by
 * reply_put_numbers for s->call. */
void client_reply_line(const struct scene *s, struct buf *out);
/* Returns the call that CLIENT shows.  That is usually the last command's, or an earlier one that
 * is pending or has just ended.  Returns NULL if there is none. */
const struct call *client_pane_call(const struct scene *s);
/* Returns the rows that STORY's text takes in a pane of that width, without its hints about
 * keys and without a question that a quiz has answered. */
int story_rows(const struct scene *s, int columns);
struct sequence;
/* Builds in q the sequence diagram that MEMBERS draws.  Free it with sequence_free. */
void members_read_sequence(const struct scene *s, struct sequence *q);
/* Draws "○S2 follower", or "○S2" if that does not fit in `columns`, in the role's colour.  Returns
 * x + columns. */
int draw_badge(struct canvas *c, int x, int y, int columns, const struct world *w,
	       const struct member *m);
/* Appends the network's faults, such as ", cut S1-S2, links: 2 slow"; nothing if there are none. */
void put_links(struct buf *out, const struct world *w);
/* Returns true if the member has been started, even if it is down now. */
bool member_has_started(const struct member *m);
/* Returns true if the member has stopped after its removal, or is down and no longer in the
 * cluster's configuration. */
bool member_is_removed(const struct world *w, const struct member *m);
/* Returns true if the cluster's configuration lists the member as a learner, even if it is down. */
bool member_is_learner(const struct world *w, const struct member *m);
/* Returns member_role, or ROLE_LEARNER for a learner that has not yet applied its own addition. */
enum role member_role_in_cluster(const struct world *w, const struct member *m);
/* Appends a label for the member's first problem, if it has any: its removal, or a fault of its
 * disk, process or clock.  `columns` is the width available for the label.  A small one selects a
 * shorter wording, which may still be too wide.  `delay_columns` is passed to put_disk_word.  `out`
 * must be empty. */
void put_member_fault(struct buf *out, const struct world *w, const struct member *m, int columns,
		      int delay_columns);
/* Draws the Raft state, store counters and last log entries of member `number` (from 1) in r. */
void draw_member_details(const struct scene *s, struct canvas *c, struct rect r, unsigned number);
/* Returns true if the member's disk is full, wiped, corrupt or slow, or the member has failed. */
bool member_has_disk_fault(const struct member *m);
/* Appends a label for the member's disk fault, such as "disk full" or "fsync 20ms"; nothing if it
 * has none.  A delay's label that is wider than `columns` becomes just "20ms". */
void put_disk_word(struct buf *out, const struct member *m, int columns);
/* Draws a line for each member in r, about its WAL, its database file and its disk faults. */
void draw_disks(const struct scene *s, struct canvas *c, struct rect r);

#endif
