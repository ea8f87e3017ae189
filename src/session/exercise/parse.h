/* The exercise parser's functions for commands and conditions. */
#ifndef SESSION_EXERCISE_PARSE_H
#define SESSION_EXERCISE_PARSE_H

#include "session/attempt/exercise.h"

/* Each function reads the text after a `#!` line's keyword, and returns false after exercise_fail. */

/* Adds a condition to a check.  The text begins with its first word: or, not, probe, ... */
bool parse_condition(struct exercise *e, struct exercise_check *check, struct bytes text,
		     size_t line);
/* Returns true if a `#!` line that begins with this word is a condition. */
bool parse_is_condition(struct bytes word);
bool parse_allow(struct exercise *e, struct bytes text, size_t line);
bool parse_rival(struct exercise *e, struct bytes text, size_t line);
bool parse_set_up(struct exercise *e, struct bytes text, size_t line);
/* Adds a command of the set-up or of a prediction. */
bool parse_command(struct exercise *e, struct bytes text, size_t line);
/* Marks the exercise as invalid unless each `setup` line defines the variables of the rival and the
 * conditions.  Without such lines, a `$` in a condition is text.  Call it after the last line. */
void parse_check_variables(struct exercise *e);
/* Splits a text at the word `->`, or else at the first typographic arrow that an output follows.  Returns
 * false if it has neither.  Commands have quotes, but patterns do not. */
bool parse_split_at_arrow(struct bytes *text, bool has_quotes, struct bytes *output);

#endif
