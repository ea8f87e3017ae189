/* Parses the words of one filter, such as `head -1` or `grep -v TEXT`. */
#ifndef SHELL_INTERPRETER_SYNTAX_FILTER_WORDS_H
#define SHELL_INTERPRETER_SYNTAX_FILTER_WORDS_H

#include "shell/interpreter/syntax/words.h"

/* Appends the filter that the n words name to l->pipes; it may point into those words.  Returns false,
 * with a message in err, if it is invalid or the line has too many. */
bool filter_words_read(struct words *l, const struct bytes *w, size_t n, struct buf *err);

#endif
