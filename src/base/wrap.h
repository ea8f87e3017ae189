/* Wraps paragraphs for a terminal of 80 columns. */
#ifndef BASE_WRAP_H
#define BASE_WRAP_H

#include "base/buf.h"

/* Appends `text` and a newline, wrapped at spaces to 79 columns.  Later lines are indented by
 * `indent` spaces; the caller has already filled that many columns of the first. */
void say_wrapped(struct buf *out, const char *text, size_t indent);

#endif
