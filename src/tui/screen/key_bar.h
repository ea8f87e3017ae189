/* The keys that the last row names.  It names only keys that every terminal passes on. */
#ifndef TUI_SCREEN_KEY_BAR_H
#define TUI_SCREEN_KEY_BAR_H

#include "tui/layout/scene.h"

struct bar_item {
	const char *key, *word; /* static */
	uint32_t press[2]; /* what a click presses; of two keys, the first is the left half's */
};

enum { BAR_ITEMS_MAX = 16 };

/* On a narrow screen items are left out from the end, except for the last two. */
struct key_bar {
	struct bar_item items[BAR_ITEMS_MAX];
	size_t n;
};

/* has_more_pages: an overlay of text does not fit the screen. */
struct key_bar key_bar_of(const struct scene *s, bool has_more_pages);

#endif
