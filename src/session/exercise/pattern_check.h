/* Finds the slips that keep a pattern of an exercise from ever matching.  They invalidate a file, but
 * no stored copy (exercise_slip). */
#ifndef SESSION_EXERCISE_PATTERN_CHECK_H
#define SESSION_EXERCISE_PATTERN_CHECK_H

#include "session/attempt/exercise.h"

/* Returns true if the pattern, which has no `as NAME`, can match the spelling of a command
 * (shell/interpreter/spelling.h).  With `name_suffices`, a command's name alone does.  Otherwise
 * replaces `err` with what is wrong. */
bool pattern_check_command(struct bytes pattern, bool name_suffices, struct buf *err);
/* Returns false, and invalidates the exercise, if the pattern fits no trace line's place, kind and
 * shape. */
bool pattern_check_trace(struct exercise *e, struct bytes pattern, size_t line);
/* Returns false, and invalidates the exercise, if the pattern has the word `#`, and neither the task
 * nor a command that has been read has that character. */
bool pattern_check_comment(struct exercise *e, struct bytes pattern, size_t line);
/* Returns false, and invalidates the exercise, if the pattern has a comparison other than >=N, or a
 * second condition. */
bool pattern_check_operators(struct exercise *e, struct bytes pattern, size_t line);
/* Returns false, and invalidates the exercise, if a word of the text has a typographic dash, quote
 * or space.  A word may have one if it is an arrow, occurs in the set-up or begins with `\`. */
bool pattern_check_typography(struct exercise *e, struct bytes text, size_t line);

#endif
