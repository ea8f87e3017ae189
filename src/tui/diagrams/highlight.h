/* Chooses the event that the timeline highlights, which is the one that the step tells.
 *
 *      the user moves by events        the newest event, which STORY describes
 *      a script pauses in a command    a crash, else the entries or snapshot sent, else the last major event
 *      a step about Raft has finished  its outcome: a new leader, else a reply, a fault or dropped entries;
 *                                      without an outcome, as in a pause
 *      a stepped command has finished  its outcome, else its last event
 *
 * Other steps, and a selection, have their highlight in another pane.
 */
#ifndef TUI_DIAGRAMS_HIGHLIGHT_H
#define TUI_DIAGRAMS_HIGHLIGHT_H

#include "tui/diagrams/moments.h"

/* Returns true if the user moves by events, and not by commands or by a script's steps. */
bool scene_tells_one_event(const struct scene *s);
/* Sets is_highlighted in the moments of the event that the scene's step tells, if there are any. */
void moments_highlight(struct moments *moments, const struct scene *s);

#endif
