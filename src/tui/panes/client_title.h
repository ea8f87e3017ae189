/* The title of CLIENT: who asks whom, and how the request has ended. */
#ifndef TUI_PANES_CLIENT_TITLE_H
#define TUI_PANES_CLIENT_TITLE_H

#include "tui/layout/pane.h"

/* What the title needs to know of the reply below it. */
struct client_reply {
	bool has_failed; /* the title shows the exit status */
	bool is_cut;	 /* it names the keys that zoom */
};

/* Draws the title of `pane`, whose body is r. */
void draw_client_title(const struct scene *s, struct canvas *c, const struct pane *pane,
		       struct rect r, struct client_reply reply);

#endif
