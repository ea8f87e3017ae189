/* Tells which commands a move back has passed.  The screen needs no such text, because its CLIENT pane
 * shows the commands that remain. */
#ifndef MODES_REPL_UNDONE_H
#define MODES_REPL_UNDONE_H

#include "session/interactive/session.h"

/* Where the player was before a command.  Loading a script makes it invalid. */
struct departure {
	struct player_position at;
	size_t inputs_begun;
	char branch[24];
};

/* Collects "Undone: COMMAND" and "Stepped back: COMMAND" lines: unescaped, without passwords or a final newline.
 * The log is updated after each command of a typed line, because the next command may replace the
 * undone ones. */
struct undone_log {
	struct session *session;
	unsigned loads;
	struct departure before;
	struct buf lines;
	bool ends_back; /* the last move went back; still valid after undone_log_end */
};

/* Starts collecting.  The log must stay at its address until undone_log_end. */
void undone_log_begin(struct undone_log *log, struct session *s);
/* Appends the collected lines to `out`, and frees them.  Does nothing for a zeroed log. */
void undone_log_end(struct undone_log *log, struct buf *out);

#endif
