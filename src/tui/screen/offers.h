/* The selection's menu: its details, the way to its step, and the commands that apply to it.  Each command
 * says in its row of the command table when it does (struct command_offer). */
#ifndef TUI_SCREEN_OFFERS_H
#define TUI_SCREEN_OFFERS_H

#include "tui/layout/scene.h"

enum { OFFERS_MAX = 9 };

struct offers {
	struct offer {
		struct buf
		    line; /* as the user would type it; it ends with a space if a word is missing */
		const char *hint; /* static */
	} v[OFFERS_MAX];
	size_t n;
};

/* An exercise leaves out what it does not allow.  Free the result with offers_free. */
void offers_read(struct offers *o, const struct scene *s);
void offers_free(struct offers *o);

#endif
