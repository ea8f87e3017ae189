/* Short forms of keys, ids and numbers, shared by panes and diagrams. */
#ifndef TUI_LAYOUT_LABELS_H
#define TUI_LAYOUT_LABELS_H

#include "tui/canvas/canvas.h"

/* These split a key after its last slash, ignoring a final one, and return slices of it: "/a/b/"
 * and "c" for "/a/b/c", or "/a/" and "b/" for "/a/b/".  Without such a slash the prefix is
 * empty. */
struct bytes key_prefix(struct bytes key);
struct bytes key_last_part(struct bytes key);
/* Appends a lease id in at most six columns: "1f", "…3a07", or "-" for none. */
void put_lease_id(struct buf *out, int64_t id);
int decimal_digits(uint64_t number);
/* Returns "▲", or "^" on an ASCII canvas, which would turn the triangle into the leader's
 * letter. */
const char *arrow_up(const struct canvas *c);

#endif
