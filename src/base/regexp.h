/* GNU grep's regular expressions, without back-references, for UTF-8 text.  A search takes time in
 * proportion to the line's length, which the C libraries' regexec does not guarantee.  Letter case and
 * character classes follow LC_CTYPE. */
#ifndef BASE_REGEXP_H
#define BASE_REGEXP_H

#include "base/buf.h"

enum regexp_syntax { REGEXP_BASIC, REGEXP_EXTENDED, REGEXP_FIXED };

/* Returns an expression to free with regexp_free, or NULL with the reason appended to err. */
struct regexp *regexp_new(struct bytes pattern, enum regexp_syntax syntax, bool ignores_case,
			  struct buf *err);
void regexp_free(struct regexp *re);
/* Returns true if a part of the line matches.  Unless `lengths` is NULL, it has line.n + 1 zeros, and
 * lengths[i] gets the size of the longest match that begins at byte i. */
bool regexp_search(struct regexp *re, struct bytes line, size_t *lengths);

#endif
