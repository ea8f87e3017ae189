/* How many rows each part of the screen claims (layout.h). */
#ifndef TUI_SCREEN_CLAIMS_H
#define TUI_SCREEN_CLAIMS_H

#include "tui/layout/scene.h"

/* Returns the heights that the scene's parts claim on a screen of that size.  A demo's claims
 * follow from its outline, so its panes keep their places from step to step. */
struct layout_wants claims_of(const struct scene *s, int columns, int rows);

#endif
