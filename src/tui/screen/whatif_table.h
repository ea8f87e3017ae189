/* The table of `whatif`, which replaces the panes from the moment it is made until the player moves. */
#ifndef TUI_SCREEN_WHATIF_TABLE_H
#define TUI_SCREEN_WHATIF_TABLE_H

#include "session/player/whatif.h"
#include "tui/layout/scene.h"

/* Returns the player's table, or NULL if there is none or the view shows the panes instead. */
const struct whatif *shown_whatif(const struct player *p, const struct view *v);
/* Returns the selected cell of the player's table, which must exist.  Until the user selects one,
 * that is the first cell with the most severe tone. */
struct whatif_place whatif_place_of(const struct player *p, const struct view *v);
/* Draws the header, the shown table and the selected cell's story, down to the prompt. */
void draw_whatif(const struct scene *s, struct canvas *c);

#endif
