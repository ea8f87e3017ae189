/* The heights of the panes in free play.  The screen's size chooses them, and not the last command: a
 * pane grows when a new thing needs a row and then keeps it, and the timeline shrinks to make room.  The
 * timeline goes only while a long reply or the marked things need its last rows. */
#ifndef TUI_SCREEN_FREE_PLAY_CLAIMS_H
#define TUI_SCREEN_FREE_PLAY_CLAIMS_H

#include "tui/layout/scene.h"

/* Replaces the panes' claims in w with those for free play.  `columns` is the width inside the
 * frame, and `rows` the screen's height. */
void claim_for_free_play(struct layout_wants *w, const struct scene *s, int columns, int rows);
/* Saves the height of WATCH in an arranged scene, for the next scene to keep.  Does nothing if the
 * layout is temporary, as during a zoom, a selection or stepping. */
void hold_rows(struct held_rows *held, const struct scene *s);
/* Returns how many commands the step has run before its newest one, up to six. */
int earlier_commands_of_step(const struct player *p);

#endif
