/* Moves a player between stops, the positions at which the screen has something to tell: an event
 * with a caption of rank CAPTION_STOP, and the end of a step.  The arrow keys go by stops, whereas
 * typed commands count single events. */
#ifndef TUI_SCREEN_STOPS_H
#define TUI_SCREEN_STOPS_H

#include "session/player/player.h"

/* Goes to the next stop.  If `stepping on` holds the last command, it records one `step N` that leads
 * there.  Returns false, and stays, if there is no later stop. */
bool stop_next(struct player *p);
/* Adds a `wait` of that length and runs it: to its end, or under `stepping on` to its first stop.
 * Requires player_can_wait. */
void stop_wait(struct player *p, int64_t ms);
/* Appends the `step N` that leads from the end of the inputs to the next stop, or to the end of the
 * held command or of the instant. */
void stop_write_step(struct buf *out, const struct player *p);
/* Goes to the previous stop.  Returns false, and stays, at the start. */
bool stop_previous(struct player *p);

#endif
