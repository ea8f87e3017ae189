/* The patterns of exercises.  Pattern and text are split into words at white space.
 *
 *   *          any number of words
 *   >=N        a decimal number that is at least N
 *   $ANSWER    the student's word, in any letter case; "zero" to "ten" are numbers too
 *   otherwise  one word, as in fnmatch(3)
 */
#ifndef SESSION_ATTEMPT_PATTERN_H
#define SESSION_ATTEMPT_PATTERN_H

#include "base/buf.h"

struct spelling;

/* Returns true if the pattern matches the whole text.  `answer` is the value of $ANSWER. */
bool pattern_matches(struct bytes pattern, struct bytes text, struct bytes answer);
/* Returns true if the pattern matches a form of the command's spelling, as it is written or with its
 * literal words in their normal forms. */
bool pattern_matches_command(struct bytes pattern, const struct spelling *s, struct bytes answer);
/* Returns true if $ANSWER reads the word as a number, as it does "3", "3." and "three". */
bool pattern_answer_is_number(struct bytes answer);
/* Returns true if the pattern has no wildcard and no >=N, and so reads as the text that it
 * matches. */
bool pattern_is_literal(struct bytes pattern);
/* Removes the first word from *text and returns it.  The result is empty if there is none. */
struct bytes pattern_next_word(struct bytes *text);
/* Returns the word up to its first `=`. */
struct bytes pattern_flag_name(struct bytes word);
/* Returns the word up to its first wildcard or variable. */
struct bytes pattern_literal_start(struct bytes word);
/* Appends the start of a text as one line that is safe to show, with one space between its words. */
void pattern_put_words(struct buf *out, struct bytes text);

#endif
