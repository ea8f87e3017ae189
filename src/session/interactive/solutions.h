/* The solutions that the user has found: one script for each exercise, in
 * $XDG_DATA_HOME/etcdscope/solutions.  The web page has its own store (modes/web/files.c). */
#ifndef SESSION_INTERACTIVE_SOLUTIONS_H
#define SESSION_INTERACTIVE_SOLUTIONS_H

#include "base/buf.h"

/* Appends the solution of the named exercise.  False: there is none. */
bool solutions_read(const char *name, struct buf *text);
/* Replaces it atomically, and appends to `message` where it is now, or why that has failed. */
void solutions_write(const char *name, struct bytes text, struct buf *message);

#endif
