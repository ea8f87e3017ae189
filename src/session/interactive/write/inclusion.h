/* Decides whether one script can replace another without a loss.  Recorded output and traces, the
 * release line and blank lines do not count, because a script is written without them or with new ones.
 */
#ifndef SESSION_INTERACTIVE_WRITE_INCLUSION_H
#define SESSION_INTERACTIVE_WRITE_INCLUSION_H

#include "base/bytes.h"

/* Returns true if `whole` has all commands and comments of `part`, in order.  A `wait` in milliseconds
 * and a bare `#?` are ignored, because the program makes such lines, and a step back or a rewrite changes
 * them. */
bool script_includes(struct bytes whole, struct bytes part);
/* The same for the content of a file that a user has written, in any encoding of a script.  Every
 * such line counts, but consecutive waits may have been merged in `whole`. */
bool script_includes_authored(struct bytes whole, struct bytes file);

#endif
