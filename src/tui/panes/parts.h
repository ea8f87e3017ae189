/* Parts of panes that other panes and the screen ask for. */
#ifndef PANES_PARTS_H
#define PANES_PARTS_H

#include "tui/layout/scene.h"

/* Sets what CLIENT claims in a pane of that width. */
void client_measure(const struct scene *s, int columns, struct layout_wants *w);
/* The one line that says how the last command went. */
void client_reply_line(const struct scene *s, struct buf *out);
const struct call *client_pane_call(const struct scene *s);
/* The rows that STORY's text takes in a pane of that width, without its hints about keys. */
int story_rows(const struct scene *s, int columns);
struct sequence;
/* Reads the sequence diagram as MEMBERS draws it.  Free it with sequence_free. */
void members_read_sequence(const struct scene *s, struct sequence *q);
/* Draws "○S2 follower", or "○S2" if the columns are few, in the role's colour.  Returns the column
 * after them. */
int draw_badge(struct canvas *c, int x, int y, int columns, const struct world *w,
	       const struct member *m);
/* ", cut S1-S2, links: 2 slow"; nothing if all links are healthy. */
void put_links(struct buf *out, const struct world *w);
bool member_has_started(const struct member *m);
/* In the cluster's configuration, whether or not the member runs. */
bool member_is_removed(const struct world *w, const struct member *m);
bool member_is_learner(const struct world *w, const struct member *m);
/* That it has been removed, or a fault of its disk, its process or its clock, in an empty buffer.  Nothing if all is well. */
void put_member_fault(struct buf *out, const struct world *w, const struct member *m, int columns);
/* "fsync 20ms" becomes "20ms" if it is wider than `columns`.  Other faults are unchanged. */
void shorten_delay(struct buf *fault, int columns);
void draw_member_details(const struct scene *s, struct canvas *c, struct rect r, unsigned number);
/* "disk full": what is the matter with its disk; nothing if all is well. */
void put_disk_word(struct buf *out, const struct member *m);
/* A line a member: its WAL and its database file. */
void draw_disks(const struct scene *s, struct canvas *c, struct rect r);

#endif
