/* Undoes what a word processor does to commands. */
#ifndef SESSION_EXERCISE_TYPOGRAPHY_H
#define SESSION_EXERCISE_TYPOGRAPHY_H

#include "base/buf.h"

/* Appends the text with ASCII for typographic quotes, spaces and dashes.  A dash that begins a word of
 * several letters becomes `--`.  Lines keep their numbers. */
void typography_put_plain(struct buf *out, struct bytes text);

#endif
