/* Lists the prefix that the browser wants, a page at a time.  If a page ends inside a child prefix,
 * that child is counted and skipped.  Both requests read the mirror's revision, and the mirror waits
 * for them, so that each change is counted once. */
#ifndef CONNECT_PREFIXES_H
#define CONNECT_PREFIXES_H

#include "modes/connect/observe/mirror.h"

/* Begins zeroed, and must not move.  End it with remote_call_cancel(&call). */
struct prefix_lister {
	struct bytes path;
	struct request request;
	struct remote_call call;
	int64_t retry_ms;
};

/* Call before mirror_turn.  Returns true while it waits for a response; do not call mirror_turn then. */
bool prefix_lister_turn(struct prefix_lister *l, struct mirror *m, struct key_browser *b);

#endif
