/* Draws the tokens of an animation over the panes. */
#ifndef TUI_SCREEN_TOKENS_H
#define TUI_SCREEN_TOKENS_H

#include "tui/layout/scene.h"
#include "tui/screen/frames.h"

/* anchors: recorded when the panes were drawn on c in layout l.  A token with an end in a pane that
 * is not shown is not drawn. */
void draw_token(struct canvas *c, const struct layout *l, const struct world *w,
		const struct spots *anchors, const struct token *t);

#endif
