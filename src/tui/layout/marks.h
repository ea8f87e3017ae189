/* Decides which items the panes mark (highlight), and makes items clickable.  The marked items are
 * those related to the user's selection or, without one, those that the current step changed. */
#ifndef TUI_LAYOUT_MARKS_H
#define TUI_LAYOUT_MARKS_H

#include "tui/layout/scene.h"

/* Returns the id of the selected entry, member, watcher or lease, or 0 if nothing of that kind is
 * selected. */
static inline int64_t scene_selected(const struct scene *s, enum selection_kind kind)
{
	return s->selection.kind == kind ? s->selection.id : 0;
}

/* These return true if the item is marked. */
bool marks_watcher(const struct scene *s, const struct watch_client *k);
bool marks_lease(const struct scene *s, int64_t id);
/* Returns true if the member, watcher, lease or key is marked; false for any other kind. */
bool marks_thing(const struct scene *s, struct selection thing);
/* Returns true if the event e, which watcher k has received, is marked. */
bool marks_event(const struct scene *s, const struct watch_client *k, const struct got_event *e);

/* Makes the rectangle select that thing when it is clicked. */
void select_on_click(const struct scene *s, struct rect r, struct selection thing);
/* Calls select_on_click, and draws the cursor in r's top left cell if the item is selected. */
void draw_selectable(const struct scene *s, struct canvas *c, struct rect r,
		     struct selection thing);
/* Returns the style for an item's name: STYLE_SELECTED, STYLE_ACCENT_TEXT if it is marked, or else
 * `usual`.  Outside free play, only a selection marks names. */
enum style name_style(const struct scene *s, struct selection thing, enum style usual);

/* A row that names the things that have no row of their own: "… w3, lease 2, 4 more". */
struct rest_row {
	const struct scene *s;
	struct canvas *c;
	int x, y;
	size_t left;		/* the number of items that are not named yet */
	bool has_name;		/* at least one name has been drawn */
	struct short_text hint; /* the keys that zoom the pane */
};

/* Draws the ellipsis in row y, and returns the state for naming that many items of a pane. */
struct rest_row rest_begin(const struct scene *s, struct canvas *c, int y, size_t things,
			   enum pane_number pane);
/* Draws the next item's clickable name.  Returns false, and draws nothing, if it does not fit. */
bool rest_name(struct rest_row *row, struct selection thing, struct bytes name);
/* Draws "4 more" if any items are left unnamed, and the hint.  A click on them zooms the named pane. */
void rest_end(const struct rest_row *row, const char *pane_name);

/* Returns the number of keys that sort before `key` in the key index of the store that is shown. */
uint64_t scene_key_rank(const struct scene *s, struct bytes key);
/* Returns the newest MVCC row of the key with that rank, or NULL if the rank is past the last
 * key. */
const struct row *scene_key_at(const struct scene *s, uint64_t rank);

#endif
