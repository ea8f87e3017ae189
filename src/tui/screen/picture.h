/* The screen, or one pane of it, as text and without a terminal. */
#ifndef SCREEN_PICTURE_H
#define SCREEN_PICTURE_H

#include "session/player/player.h"

/* Draws what is shown of a player at columns x rows and appends it, a line a row, without blanks at
 * the ends of lines.  what: "screen", a pane, a DRAWN view of views.def, or a member: "S1".
 * "wal S2" is that member's WAL.  False: there is no such picture.
 * columns, rows of 0: 80x24, or for a pane as many rows as it needs.  The player is only looked at.
 */
bool screen_picture(struct player *p, const char *what, int columns, int rows, struct buf *out);

/* screen_picture for shell_hooks.picture; arg is the player. */
bool screen_picture_hook(void *arg, const char *what, int columns, int rows, struct buf *out);
/* The same with ASCII characters only, except for a line of a script, whose output is recorded. */
bool screen_ascii_picture_hook(void *arg, const char *what, int columns, int rows, struct buf *out);

#endif
