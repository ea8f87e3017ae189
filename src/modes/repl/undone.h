/* Tells which commands a move back has undone.  The screen needs no such text, because its CLIENT pane
 * shows the commands that remain. */
#ifndef MODES_REPL_UNDONE_H
#define MODES_REPL_UNDONE_H

#include "session/player/player.h"

/* Where the player was before a line.  Loading a script makes it invalid. */
struct departure {
	struct player_position at;
	size_t inputs_begun;
	char branch[24];
};

/* Returns the player's present place. */
struct departure departure_of(const struct player *p);
/* If the player has gone back in the same branch, appends a line for each undone command and returns
 * true.  The newest comes first, and no password is shown.  The text is not escaped, and has no final
 * newline. */
bool undone_put(struct buf *out, const struct player *p, const struct departure *before);

#endif
