/* Short forms of keys, ids and numbers, shared by panes and diagrams. */
#ifndef TUI_LAYOUT_LABELS_H
#define TUI_LAYOUT_LABELS_H

#include "tui/canvas/canvas.h"

/* The two halves of a key: "/a/b/" and "c" of "/a/b/c"; "/a/" and "b/" of "/a/b/". */
struct bytes key_prefix(struct bytes key);
struct bytes key_last_part(struct bytes key);
/* Appends a lease id in at most six columns: "1f", "…3a07", or "-" for none. */
void put_lease_id(struct buf *out, int64_t id);
int decimal_digits(uint64_t number);
/* "▲", or "^" in ASCII, where the triangle's twin is the leader's letter. */
const char *arrow_up(const struct canvas *c);

#endif
