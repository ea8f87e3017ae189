/* Fits the narrative of a command (commands/why/story/narrative.h) to the STORY pane. */
#ifndef PANES_STORY_STORY_ROOM_H
#define PANES_STORY_STORY_ROOM_H

#include "tui/layout/scene.h"

/* Whether the key bar offers SPACE to advance the clock. */
bool story_offers_space(const struct scene *s);
/* Whether the pane can show the hint after the text. */
bool story_has_room(const struct scene *s, const char *text, const char *hint);
/* Appends as much of the narrative as fits between the text in `out` and `hint`, which the caller appends
 * afterwards.  A focused pane scrolls, and gets all of it.  Returns false if there is nothing to say. */
bool story_write_narrative(const struct scene *s, struct buf *out, const char *hint);

#endif
