/* Shortens the names of real members so that they can be told apart.  Such names may differ at their
 * start ("etcd-1.prod.example.com"), at their end ("prod-control-plane-1"), or in between. */
#ifndef TUI_LAYOUT_MEMBER_NAME_H
#define TUI_LAYOUT_MEMBER_NAME_H

#include "tui/canvas/canvas.h"

struct member_name {
	struct bytes text; /* untrusted; not owned */
	size_t shared; /* the bytes of the longest prefix that another name has too; 0 at first */
};

/* Updates `shared` for another member's name.  An equal name changes nothing. */
void member_name_distinguish(struct member_name *name, struct bytes other);
/* Appends the escaped name in at most `columns`.  A longer name loses its end, and also its start if
 * the character after the shared prefix would otherwise be hidden. */
void member_name_put(const struct canvas *c, struct buf *out, struct member_name name, int columns);

#endif
