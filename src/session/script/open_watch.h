/* Where a `watch -i` without the line `end` ends.
 *
 * A transcript never has that line.  Its watch ends before the next command with a prompt or the word
 * etcdctl, unless an `end` follows before another block begins.  It also ends before a recorded line,
 * and at the end of the input if it has a prompt or that word itself.
 */
#ifndef SESSION_SCRIPT_OPEN_WATCH_H
#define SESSION_SCRIPT_OPEN_WATCH_H

#include "base/buf.h"
#include "session/script/extent.h"

/* Returns true if the command is a watch -i that ends before this line, provided it has no
 * `end`. */
bool open_watch_may_end(const struct extent *e, struct bytes line);
/* Returns true if the search for that `end` stops at this line. */
bool open_watch_search_stops(const struct extent *e, struct bytes line);
/* Returns true if the watch -i with this text so far is complete.  following: the next line, and,
 * if it may end there, all lines up to the one at which the search stops. */
bool open_watch_ends(struct extent *e, struct bytes text, struct bytes following);
/* Returns true if the text is a watch -i that lacks its `end`. */
bool is_open_watch(struct bytes text);
/* Appends such a text with its `end`, in the place of the empty lines and comments that it ends with. */
void open_watch_put_closed(struct buf *out, struct bytes text);

#endif
