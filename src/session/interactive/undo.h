/* What `undo` does besides the move of `back`. */
#ifndef SESSION_INTERACTIVE_UNDO_H
#define SESSION_INTERACTIVE_UNDO_H

#include "session/interactive/session_state.h"

/* Where an `undo` began. */
struct undo_start {
	struct player_position at;
	size_t inputs_begun;
};

/* At a terminal, `undo` without arguments takes back nothing before the last typed line.  Returns true,
 * with a message, if `l` is such an `undo` and that line was no command.  The player must then not move. */
bool undo_other_line(struct session *s, const struct command_line *l, struct buf *message);
/* Call it after `l` has succeeded.  If that was an `undo`, takes the commands out of the branch.  If a
 * script's later steps would go with them, a pipe has only gone back; at a terminal, the player returns to
 * `start`, and the result is SESSION_ERROR with a message in err. */
enum session_result undo_finish(struct session *s, const struct command_line *l,
				struct undo_start start, struct buf *err);

#endif
