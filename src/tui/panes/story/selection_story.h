/* What STORY says of the user's selection: where it came from, who was told, and what became of it.
 * It tells only the past of the present position, so it gives away no later step. */
#ifndef TUI_PANES_STORY_SELECTION_STORY_H
#define TUI_PANES_STORY_SELECTION_STORY_H

#include "tui/layout/scene.h"

/* Appends sentences that are safe for a terminal.  The scene must have a selection. */
void selection_put_story(struct buf *out, const struct scene *s);

#endif
