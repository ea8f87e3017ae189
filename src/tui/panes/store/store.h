/* What the two forms of the store's pane share: the main view (overview.c), and the tree of keys
 * where it is open (tree.c, table.c). */
#ifndef PANES_STORE_H
#define PANES_STORE_H

#include "tui/layout/scene.h"

static inline const struct mvcc *store_of(const struct scene *s)
{
	return &scene_store_member(s)->store;
}

/* Was the row written in this step?  row may be NULL. */
bool store_is_new(const struct scene *s, const struct row *row);
/* With Kubernetes: is it a key that the demo names, or if it names none, no heartbeat or Event? */
bool store_key_is_shown(const struct scene *s, struct bytes key);
/* "revision 4   keys 1   rows 3", as much as w columns hold; a quiz hides the numbers. */
void store_put_summary(const struct scene *s, struct buf *b, const struct mvcc *m, int w);

/* Where the columns of the key index are; of a narrow pane there is only one, the text itself. */
struct store_table {
	bool wide;
	int x, end;
	int generations, create_of_key, version_of_key;
};

/* Lays the columns out for keys of this width, or less where there is no room. */
struct store_table store_table_of(struct rect r, int key_w);
void store_draw_key_heads(struct canvas *c, const struct store_table *t, int y);
void store_draw_key(const struct scene *s, struct canvas *c, const struct store_table *t, int y,
		    const struct key_index_view *k);

/* The keys over the revisions, and the bbolt rows, with the title. */
void store_draw_overview(const struct scene *s, struct canvas *c, const struct pane *pane,
			 struct rect r);
/* All keys in their folders, around the chosen one. */
void store_draw_tree(const struct scene *s, struct canvas *c, struct rect r);
/* The pane's `lines`, `move` and `open` (pane.h). */
size_t store_lines(const struct scene *s, struct rect body);
void store_move(const struct scene *s, struct view *v, long down, int right);
bool store_open(const struct scene *s, struct view *v, struct buf *title, struct buf *text);

#endif
