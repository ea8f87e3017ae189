/* Shortens the names of real members so that they can be told apart.  Such names may differ at their
 * start ("etcd-1.prod.example.com"), at their end ("prod-control-plane-1"), or in between. */
#ifndef TUI_LAYOUT_MEMBER_NAME_H
#define TUI_LAYOUT_MEMBER_NAME_H

#include "tui/canvas/canvas.h"

struct member_name {
	struct bytes text; /* untrusted; not owned */
	size_t distinct;   /* the bytes of a prefix that identifies the member; 0 at first */
};

/* Extends the identifying prefix past the first difference from `other`: to the end of that word, but by
 * at most six characters.  An equal name changes nothing. */
void member_name_distinguish(struct member_name *name, struct bytes other);
/* Appends the escaped name in at most `columns`.  A longer name loses its end, and also its start if
 * the end of the identifying prefix would otherwise be hidden. */
void member_name_put(const struct canvas *c, struct buf *out, struct member_name name, int columns);

#endif
