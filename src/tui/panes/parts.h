/* Parts of panes that other panes and the screen ask for. */
#ifndef PANES_PARTS_H
#define PANES_PARTS_H

#include "tui/layout/scene.h"

/* Fills an empty buffer with the first line of why the last command failed, if it did. */
void client_put_explanation(const struct scene *s, struct buf *out);
/* Rows that the response needs on a screen of that width. */
int client_response_rows(const struct scene *s, int columns);
/* The one line that says how the last command went. */
void client_reply_line(const struct scene *s, struct buf *out);
const struct call *client_pane_call(const struct scene *s);
/* Keeps in the view where the picture of time begins now (view.h). */
void members_keep_page(const struct scene *s, struct view *v);
/* "○S2 follower", filled in the role's colour, in w columns from x + 1 on. */
void draw_badge(struct canvas *c, int x, int y, int w, const struct member *m);
/* ", cut S1-S2, links: 2 slow"; nothing if all links are healthy. */
void put_links(struct buf *out, const struct world *w);
/* "dies at fsync", shortened to fit the columns; how much its clock is wrong.  Nothing if all is well. */
void put_member_end(struct buf *out, const struct member *m, int columns);
void put_member_skew(struct buf *out, const char *before, const struct member *m);
void draw_member_details(const struct scene *s, struct canvas *c, struct rect r, unsigned number);
/* "▤full": what is the matter with its disk, in eleven columns at most; nothing if all is well. */
void put_disk_word(struct buf *out, const struct member *m);
/* A line a member: its WAL and its database file. */
void draw_disks(const struct scene *s, struct canvas *c, struct rect r);

/* A narrow web page has no keys for hints to name: a tap opens a pane in full. */
static inline bool scene_is_phone(const struct scene *s)
{
	return s->v->page && s->l.columns < COLUMNS_STANDARD;
}

#endif
