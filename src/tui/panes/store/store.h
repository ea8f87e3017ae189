/* What the two forms of the store's pane share: the main view (overview.c), and the tree of keys
 * that a zoom shows if there are more keys than rows (tree.c). */
#ifndef PANES_STORE_H
#define PANES_STORE_H

#include "tui/layout/scene.h"

static inline const struct mvcc *store_of(const struct scene *s)
{
	return &scene_store_member(s)->store;
}

/* Was the row written in this step?  row may be NULL. */
static inline bool store_is_new(const struct scene *s, const struct row *row)
{
	return row && row->main > s->mark.rev;
}

/* With Kubernetes: is it a key that the demo names, or if it names none, no heartbeat or Event? */
bool store_key_is_shown(const struct scene *s, struct bytes key);

/* The keys over the revisions, and the bbolt rows, with the title. */
void store_draw_overview(const struct scene *s, struct canvas *c, const struct pane *pane,
			 struct rect r);
/* The rows for what the selection marks, for two keys, and for all keys. */
struct row_claim store_overview_claim(const struct scene *s);

/* Is the pane zoomed, with more keys than rows?  The scene must be arranged. */
bool store_shows_tree(const struct scene *s);
/* All keys under their prefixes, around the selected one. */
void store_draw_tree(const struct scene *s, struct canvas *c, struct rect r);
/* Is the tree shown, with the selected key under a collapsed prefix? */
bool store_tree_is_on_folder(const struct scene *s);
/* Moves as `scroll` says; left and right collapse and expand.  Returns the newest row of the key to
 * select, or NULL. */
const struct row *store_tree_move(const struct scene *s, struct view *v, const char *how);

#endif
