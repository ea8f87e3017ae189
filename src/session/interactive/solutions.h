/* The solutions that the user has found: one script for each exercise, in
 * $XDG_DATA_HOME/etcdscope/solutions.  The web page has its own store (modes/web/files.c). */
#ifndef SESSION_INTERACTIVE_SOLUTIONS_H
#define SESSION_INTERACTIVE_SOLUTIONS_H

#include "base/buf.h"

/* What the user types or presses to hand in all solutions, for messages. */
extern const char solutions_hand_in_action[];

/* Appends the solution of the named exercise, migrated if it names no release.  Returns false if there is none. */
bool solutions_read(const char *name, struct buf *text);
/* Replaces that solution atomically.  On failure returns false, with the reason in `err`. */
bool solutions_write(const char *name, struct bytes text, struct buf *err);
/* Keeps in memory a copy of a solution that could not be written.  The other functions use it
 * instead of its file, until the program ends or solutions_write succeeds.  The web page's store
 * keeps nothing, and returns false. */
bool solutions_hold(const char *name, struct bytes text);
/* Appends the name of each exercise that has a solution, followed by a NUL byte. */
void solutions_put_names(struct buf *out);

#endif
