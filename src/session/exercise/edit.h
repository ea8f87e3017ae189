/* The commands that change a safe exercise's program. */
#ifndef SESSION_EXERCISE_EDIT_H
#define SESSION_EXERCISE_EDIT_H

#include "shell/interpreter/table.h"

/* Returns true for `edit`, `insert` and `remove`; `row` may be NULL.  These check their new line
 * themselves, so they bypass attempt_accepts. */
bool command_edits_program(const struct command_row *row);
/* Tries such a command on a separate cluster.  Returns false, with the reason in `err`, if the
 * stage would reject it. */
bool edit_is_valid(const struct stage *d, const struct command_line *l, struct buf *err);

#endif
