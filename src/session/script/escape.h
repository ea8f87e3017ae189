/* Rewrites a command's control characters and invalid UTF-8 as escapes, so that a script is safe to
 * print and the command keeps its meaning. */
#ifndef SESSION_SCRIPT_ESCAPE_H
#define SESSION_SCRIPT_ESCAPE_H

#include "base/buf.h"

/* Appends a command with its block.  Passwords, manifests and the text of `why` have no escapes, and
 * stay as they are. */
void escape_command(struct buf *out, struct bytes text);

#endif
