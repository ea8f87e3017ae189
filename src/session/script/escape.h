/* Rewrites a script's control characters and invalid UTF-8 as escapes, so that it is safe to
 * print and its commands keep their meaning. */
#ifndef SESSION_SCRIPT_ESCAPE_H
#define SESSION_SCRIPT_ESCAPE_H

#include "base/buf.h"

/* Appends a command with its block.  Passwords, manifests and valid UTF-8 after `why` have no escapes, and
 * stay as they are. */
void escape_command(struct buf *out, struct bytes text);
/* Returns false, with a message in `err`, if the escaped command still has a NUL or invalid UTF-8. */
bool escape_check(struct bytes text, struct buf *err);
/* Appends narration, questions and answers, with their marks.  An exercise's `#!` lines stay as they
 * are, if they are valid UTF-8. */
void escape_comments(struct buf *out, struct bytes lines);

#endif
