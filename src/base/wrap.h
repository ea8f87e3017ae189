/* Wraps paragraphs for a terminal of 80 columns. */
#ifndef BASE_WRAP_H
#define BASE_WRAP_H

#include "base/buf.h"

/* Appends a text in lines of at most 79 columns; all but the first begin with `indent` blanks. */
void say_wrapped(struct buf *out, const char *text, size_t indent);

#endif
