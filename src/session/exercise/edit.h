/* The commands that change a safe exercise's program. */
#ifndef SESSION_EXERCISE_EDIT_H
#define SESSION_EXERCISE_EDIT_H

#include "shell/interpreter/table.h"

/* Whether it is `edit`, `insert` or `remove`; the row may be NULL.  These check their new line
 * themselves, so they do not pass attempt_accepts. */
bool command_edits_program(const struct command_row *row);
/* Tries such a command on a cluster of its own.  False: err says why the stage would refuse it. */
bool edit_is_valid(const struct stage *d, const struct command_line *l, struct buf *err);

#endif
