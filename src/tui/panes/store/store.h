/* The two views of the MVCC STORE pane: the overview (overview.c), and the tree of keys that a zoom
 * shows if there are more keys than rows (tree.c). */
#ifndef PANES_STORE_H
#define PANES_STORE_H

#include "tui/layout/scene.h"

/* Returns the store of the member that the pane shows. */
static inline const struct mvcc *store_of(const struct scene *s)
{
	return &scene_store_member(s)->store;
}

/* Returns true if the current step wrote the MVCC row; false for NULL. */
static inline bool store_is_new(const struct scene *s, const struct row *row)
{
	return row && row->main > s->mark.rev;
}

/* Returns true if a key passes the filter for Kubernetes: it matches `set keys` or, without that
 * setting, is neither a heartbeat nor an Event.  Every key passes in an unfolded view. */
bool store_key_is_shown(const struct scene *s, struct bytes key);

/* Draws the pane's title, and in r the keys' values across the revisions and the bbolt rows. */
void store_draw_overview(const struct scene *s, struct canvas *c, const struct pane *pane,
			 struct rect r);
/* Returns the overview's heights: `least` for the marked keys, `useful` usually for two keys, and
 * `most` for all. */
struct row_claim store_overview_claim(const struct scene *s);
/* Returns the height at which the main view shows all keys and the whole table. */
int store_overview_rows(const struct scene *s);

/* Returns true if the pane shows the tree, because it is zoomed and its keys do not fit.  Requires
 * scene_arrange. */
bool store_shows_tree(const struct scene *s);
/* Draws the keys grouped by prefix in r, scrolled to the selected one. */
void store_draw_tree(const struct scene *s, struct canvas *c, struct rect r);
/* Returns true if the tree is shown, and the selected key is under a collapsed prefix. */
bool store_tree_is_on_folder(const struct scene *s);
/* Handles `how`, an argument of `scroll` such as "up" or "pagedown"; "left" and "right" collapse
 * and expand a prefix in v.  Returns the newest MVCC row of the key that the caller should select,
 * or NULL. */
const struct row *store_tree_move(const struct scene *s, struct view *v, const char *how);

#endif
