/* What STORY says while the user goes through a command event by event. */
#ifndef TUI_PANES_STORY_EVENT_STORY_H
#define TUI_PANES_STORY_EVENT_STORY_H

#include "session/player/view.h"

/* Appends the caption of the newest event, after the time if that has changed since the last stop. */
void event_story_write(struct buf *out, const struct player *p);
/* Returns true if the command has passed a stop before its newest event. */
bool event_story_has_passed_stop(const struct player *p);

#endif
