/* The items of the selection's menu: `details`, a `goto` to its step, and the commands that apply
 * to it.  A command's definition declares when it applies (struct command_offer). */
#ifndef TUI_SCREEN_OFFERS_H
#define TUI_SCREEN_OFFERS_H

#include "tui/layout/scene.h"

enum { OFFERS_MAX = 9 };

struct offers {
	struct offer {
		/* The command line; it ends with a space if the user must add a word. */
		struct buf line;
		const char *hint; /* a static description */
	} v[OFFERS_MAX];
	size_t n;
};

/* Fills o with the items for the scene's selection; none if nothing is selected.  Commands that an
 * open exercise forbids are left out.  Free the result with offers_free. */
void offers_read(struct offers *o, const struct scene *s);
void offers_free(struct offers *o);

#endif
