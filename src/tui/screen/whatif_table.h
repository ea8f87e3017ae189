/* The table of `whatif`, which replaces the panes from the moment it is made until the player moves. */
#ifndef TUI_SCREEN_WHATIF_TABLE_H
#define TUI_SCREEN_WHATIF_TABLE_H

#include "session/player/whatif.h"
#include "tui/layout/scene.h"

/* The table that the screen shows; NULL if it shows the panes. */
const struct whatif *shown_whatif(const struct player *p, const struct view *v);
/* The view's place in the player's table, which must exist.  At first it is the most notable cell. */
struct whatif_place whatif_place_of(const struct player *p, const struct view *v);
/* Draws the header, the shown table and the selected cell's story, down to the prompt. */
void draw_whatif(const struct scene *s, struct canvas *c);

#endif
