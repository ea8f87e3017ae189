/* Chooses the keys that the screen's last row lists.  It lists only keys that every terminal passes
 * on. */
#ifndef TUI_SCREEN_KEY_BAR_H
#define TUI_SCREEN_KEY_BAR_H

#include "tui/layout/scene.h"

enum { ITEM_KEYS_MAX = 4 };

struct bar_item {
	const char *key, *word; /* static texts: the key's name and its action */
	/* The key codes that clicks send, one for each word of `key`.  The last one that is not 0 also
	 * applies to the rest of the item. */
	uint32_t press[ITEM_KEYS_MAX];
};

enum { BAR_ITEMS_MAX = 16 };

/* On a narrow screen items are left out from the end, except for the last two. */
struct key_bar {
	struct bar_item items[BAR_ITEMS_MAX];
	size_t n;
};

/* Returns the items for the scene's mode: prompt, overlay, `whatif`, selection or main view.
 * has_more_pages adds the keys that scroll an overlay of text. */
struct key_bar key_bar_of(const struct scene *s, bool has_more_pages);

#endif
