/* The user's keys and names in text that only people read. */
#ifndef SHELL_OUTPUT_NAME_H
#define SHELL_OUTPUT_NAME_H

#include "base/buf.h"

/* Like text_word, but a word of printable characters outside ASCII needs no quotes or escapes. */
void print_name(struct buf *out, struct bytes name);

#endif
