/* What the selection marks in the panes, and where a click selects something.  Until the user selects,
 * the marked things are those that the step changed. */
#ifndef TUI_LAYOUT_MARKS_H
#define TUI_LAYOUT_MARKS_H

#include "tui/layout/scene.h"

/* The number of the selected entry, member, watcher or lease; 0 if the selection is of another kind. */
static inline int64_t scene_selected(const struct scene *s, enum selection_kind kind)
{
	return s->selection.kind == kind ? s->selection.id : 0;
}

bool marks_member(const struct scene *s, unsigned member);
bool marks_watcher(const struct scene *s, const struct watch_client *k);
bool marks_lease(const struct scene *s, int64_t id);
bool marks_key(const struct scene *s, struct bytes key);
/* Any of these. */
bool marks_thing(const struct scene *s, struct selection thing);
/* An event that a watcher has received. */
bool marks_event(const struct scene *s, const struct watch_client *k, const struct got_event *e);

/* Makes the rectangle select that thing when it is clicked. */
void select_on_click(const struct scene *s, struct rect r, struct selection thing);
/* The same for the rows of a thing, which get the cursor in their first column if it is selected. */
void draw_selectable(const struct scene *s, struct canvas *c, struct rect r,
		     struct selection thing);
/* The style of a thing's name: selected, marked, or else `usual`. */
enum style name_style(const struct scene *s, struct selection thing, enum style usual);

/* A row that names the things that have no row of their own: "… w3, lease 2, 4 more". */
struct rest_row {
	const struct scene *s;
	struct canvas *c;
	int x, y;
	size_t left; /* things that are not named yet */
	bool has_name;
};

struct rest_row rest_begin(const struct scene *s, struct canvas *c, int y, size_t things);
/* Returns false, and draws nothing, if the name does not fit. */
bool rest_name(struct rest_row *row, struct selection thing, struct bytes name);
/* Counts the rest.  A click on that zooms the pane. */
void rest_end(const struct rest_row *row, const char *pane_name);

/* The position of a key in the key index of the store that is shown, or of the next key after it. */
uint64_t scene_key_rank(const struct scene *s, struct bytes key);
/* The newest row of the key at that position; NULL if there is none. */
const struct row *scene_key_at(const struct scene *s, uint64_t rank);

#endif
