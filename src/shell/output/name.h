/* Formats the user's keys and names for text that is never parsed. */
#ifndef SHELL_OUTPUT_NAME_H
#define SHELL_OUTPUT_NAME_H

#include "base/buf.h"

/* Appends a name, quoted and escaped only if it could be misread.  Unlike text_word, it leaves
 * printable non-ASCII characters alone. */
void print_name(struct buf *out, struct bytes name);

#endif
