/* A line becomes an input at the present position, between two others, and runs.  Where something
 * behind that position has run already, the line begins a branch. */
#ifndef SESSION_PLAYER_INSERT_H
#define SESSION_PLAYER_INSERT_H

#include "session/player/state.h"

/* Where a line comes from. */
enum source {
	FROM_SETUP,  /* begins no step */
	FROM_SCRIPT, /* a line of a script that is read line by line */
	FROM_KEY,    /* a step of time at the end of free play */
	FROM_PERSON  /* forgotten if it rejects its arguments */
};

/* Runs the line and appends what it prints to out.  If it was interrupted, the caller has that
 * written (player_write_interrupt).  SHELL_MALFORMED: err says why. */
enum shell_result player_insert(struct player *p, const struct command_line *l, enum source source,
				struct buf *out, struct buf *err);
/* The same for a text of the program's own, or one that has been read before. */
enum shell_result player_insert_text(struct player *p, struct bytes text, enum source source,
				     struct buf *err);
/* Returns a copy of the shell that takes a line even inside a command.  The caller frees it. */
struct shell *player_copy_aside(const struct player *p, bool looks);
/* Runs a line where it can do no harm.  True: it changes something, and is still to be run. */
bool player_try_aside(struct player *p, const struct command_line *l, struct buf *out);
/* Appends a script's items as inputs.  Without questions, a step begins after the previous command,
 * so that what explains a command belongs to its step. */
void branch_add_script(struct branch *b, const struct scope *s);
/* Does typing this command leave the lesson?  Settings do not change its subject. */
bool player_leaves_lesson(const struct player *p, const struct command_row *row);
/* Begins a branch with the present one's inputs up to a position between two of them, and makes
 * it the present one. */
void player_fork(struct player *p, struct player_position at);

#endif
