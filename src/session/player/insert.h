/* Inserts a line as an input at the current position, between two others, and runs it.  If a later
 * input has already run, the line begins a branch (but see player_keep_unplayed). */
#ifndef SESSION_PLAYER_INSERT_H
#define SESSION_PLAYER_INSERT_H

#include "session/player/branches.h"

/* Where a line comes from. */
enum source {
	FROM_SETUP,  /* begins no step */
	FROM_SCRIPT, /* a line of a script that is read line by line */
	FROM_KEY,    /* a step of time at the end of free play */
	FROM_PERSON  /* forgotten if it rejects its arguments */
};

/* Inserts and runs the line; for FROM_PERSON its output is appended to `out`.  If it is
 * interrupted, the caller must call player_write_interrupt.  Returns SHELL_OK, or SHELL_MALFORMED
 * with the reason in `err`. */
enum shell_result player_insert(struct player *p, const struct command_line *l, enum source source,
				struct buf *out, struct buf *err);
/* Parses `text` and calls player_insert, discarding the output. */
enum shell_result player_insert_text(struct player *p, struct bytes text, enum source source,
				     struct buf *err);
/* Returns a copy of the shell that accepts a line even inside a command.  It never writes to the
 * trace, and can read it only if `looks` is set.  The caller frees it. */
struct shell *player_copy_aside(const struct player *p, bool looks);
/* Tries a line on such a copy.  Returns true if it would change the simulation, and so must still
 * be run.  Otherwise appends its output. */
bool player_try_aside(struct player *p, const struct command_line *l, struct buf *out);
/* Appends a script's items as inputs.  Without questions, a step begins after the previous command,
 * so that what explains a command belongs to its step. */
void branch_add_script(struct branch *b, const struct scope *s);
/* Returns true if typing this command leaves the lesson for free play.  Settings do not. */
bool player_leaves_lesson(const struct player *p, const struct command_row *row);

#endif
