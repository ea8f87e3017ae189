/* Tells which commands a move back has undone.  The screen needs no such text, because its CLIENT pane
 * shows the commands that remain. */
#ifndef MODES_REPL_UNDONE_H
#define MODES_REPL_UNDONE_H

#include "session/interactive/session.h"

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

/* Collects those lines for each command of a typed line, because a later one may begin a branch. */
struct undone_log {
	struct session *session;
	unsigned loads;
	struct departure before;
	struct buf lines;
};

/* Starts collecting.  The log must stay at its address until undone_log_end. */
void undone_log_begin(struct undone_log *log, struct session *s);
/* Appends the collected lines to `out`, and frees them. */
void undone_log_end(struct undone_log *log, struct buf *out);

#endif
