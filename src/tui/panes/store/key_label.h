/* What stands left of a key's bars: "web-1 {2 3} lease 1". */
#ifndef TUI_PANES_STORE_KEY_LABEL_H
#define TUI_PANES_STORE_KEY_LABEL_H

#include "tui/panes/store/rows.h"

struct key_label {
	const struct row *row;
	const struct store_rows *keys; /* it is one of the first `shown` of these */
	int shown;
	int name_columns;
	bool names_lease; /* because the bar of its current value has no room for that */
};

/* A name that is too long is shortened to a part that tells it from the other keys. */
void draw_key_label(const struct scene *s, struct canvas *c, struct rect r,
		    const struct key_label *label);

#endif
