/* Rewrites a script's control characters and invalid UTF-8 as escapes, so that it is safe to
 * print and its commands keep their meaning. */
#ifndef SESSION_SCRIPT_ESCAPE_H
#define SESSION_SCRIPT_ESCAPE_H

#include "base/buf.h"

/* Appends a command with its block.  Passwords, manifests and the text of `why` have no escapes, and
 * stay as they are. */
void escape_command(struct buf *out, struct bytes text);
/* Appends narration, questions and answers, with their marks.  An exercise's `#!` lines stay as they
 * are. */
void escape_comments(struct buf *out, struct bytes lines);

#endif
