/* Draws the label to the left of a key's value bars: its name, revisions and lease, as in "web-1 {2
 * 3} lease 1". */
#ifndef TUI_PANES_STORE_KEY_LABEL_H
#define TUI_PANES_STORE_KEY_LABEL_H

#include "tui/panes/store/rows.h"

struct key_label {
	const struct row *row;	       /* a version of the key */
	const struct store_rows *keys; /* the pane's keys, including this one */
	int shown;		       /* how many of those are drawn */
	int name_columns;
	bool names_lease; /* the label names the lease, because the value's bar has no room */
};

/* Draws the label in the first row of r.  A long name is cut to a part that distinguishes it from
 * the other keys that are drawn. */
void draw_key_label(const struct scene *s, struct canvas *c, struct rect r,
		    const struct key_label *label);

#endif
